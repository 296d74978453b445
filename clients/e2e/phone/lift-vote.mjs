// A lift's vote for journeys that begin after it.
import { dayAhead } from '../dates.mjs'

/** passLiftVote passes a plan with the papers of two thirds of its stairwell, from the ground floor up. */
export async function passLiftVote(asClerk, plan) {
  const { id } = await asClerk('POST', '/motions', {
    scope: { type: 'unit', id: plan.unit_id },
    kind: 'special',
    subject: 'lift',
    title: '加装电梯',
    text: '是否同意？',
    paper_check: 'single',
    opens_at: new Date(Date.now() - 60_000),
    closes_at: new Date(Date.now() + 86_400_000),
  })
  await asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: id })
  await asClerk('POST', `/motions/${id}/publish`)
  const { items } = await asClerk('GET', `/motions/${id}/voters`)
  const paper = { channel: 'paper', choice: 'agree', signed_on: dayAhead(0) }
  for (const voter of items.slice(0, Math.ceil((items.length * 2) / 3)))
    await asClerk('PUT', `/motions/${id}/ballots/${voter.voter_id}`, paper)
  await asClerk('POST', `/motions/${id}/close`, { reason: '收齐了' })
}
