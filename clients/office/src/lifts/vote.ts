import { api, want } from '../api/client'
import type { RecordEdit } from '../drafts/useEdit'
import { newDraft, setMatter } from '../motions/draft'
import { CODES, yuan } from '../words'
import { describeAdvance, describeWorks } from './publicity'
import type { Plan } from './terms'

/** Drafts the stairwell's vote on a variant's present version, links the two, and returns the draft's address. */
export async function draftVote(edit: RecordEdit<Plan>): Promise<string> {
  const plan = edit.record
  const params = { path: { id: plan.id! } }
  const body = newDraft()
  setMatter(body, 'lift', plan.unit.slice(-80))
  Object.assign(body, { scope: { type: 'unit', id: plan.unit_id }, text: describeVote(plan) })
  const motion = await want(api.POST('/api/v1/staff/motions', { body }))
  try {
    await want(edit.PUT('/api/v1/staff/lift-plans/{id}/motion', { params, body: { motion_id: motion.id } }))
  } catch (refusal) {
    await want(api.DELETE('/api/v1/staff/motions/{id}', { params: { path: { id: motion.id } } }))
    throw refusal
  }
  return `/motions/${motion.id}/draft`
}

function describeVote(plan: Plan) {
  const subsidy = plan.subsidy_fen ? `，预计补贴 ${yuan(plan.subsidy_fen)} 元` : ''
  const sentences = [
    `按“${plan.title}”（第 ${plan.version} 版）加装电梯，总价 ${yuan(plan.cost_fen)} 元${subsidy}`,
    ...describeAdvance(plan),
    `分摊方式：${CODES.share_mode[plan.sharing.mode]}`,
    ...describeWorks(plan),
  ]
  return sentences.join('。') + '。'
}
