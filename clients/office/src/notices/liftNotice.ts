import { api, want } from '../api/client'
import { describeAdvance, describeWorks } from '../lifts/publicity'
import { CODES, yuan } from '../words'
import type { NoticeDraft } from './kinds'

/** The publicity notice of a lift plan's present version, which the official steps ask for. */
export async function liftNotice(id: string): Promise<Partial<NoticeDraft>> {
  const plan = await want(api.GET('/api/v1/staff/lift-plans/{id}', { params: { path: { id } } }))
  const amounts = {
    总价: plan.cost_fen,
    补贴: plan.subsidy_fen,
    其他资金: plan.other_fen,
    低层补偿: plan.compensation_fen,
    各户共出: plan.to_share_fen,
  }
  const lines = [
    `现将${plan.unit}加装电梯方案（${plan.title}，第 ${plan.version} 版）予以公示。`,
    ...describeWorks(plan),
    ...Object.entries(amounts).flatMap(([name, fen]) => (fen ? [`${name}：${yuan(fen)} 元`] : [])),
    ...describeAdvance(plan),
    `每年运行维护费：${plan.running ? `${yuan(plan.running.yearly_fen)} 元` : '未估算'}`,
    `分摊方式：${CODES.share_mode[plan.sharing.mode]}`,
  ]
  return {
    kind: 'publicity',
    subject: 'lift_scheme',
    about: { type: 'lift_plan', id, version: plan.version },
    audience: { type: 'unit', id: plan.unit_id, label: plan.unit },
    title: plan.unit.slice(-90) + '加装电梯方案公示',
    body: lines.join('\n\n'),
  }
}
