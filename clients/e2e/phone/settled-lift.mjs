// A lift that is voted, signed and paid, in an estate of its own.
import { makeEstate } from '../office/tasks.mjs'
import * as made from './renewal-world.mjs'
import { ask, office } from './world.mjs'

/** passedLift costs 400,000 yuan, of which three homes bear 300,000. Its vote has passed, and nobody has signed. */
export async function passedLift(terms = {}) {
  const { units, homes } = await makeEstate(await office(), '结算')
  const shares = [6_000_000, 9_000_000, 15_000_000, 0, 0, 0]
  const plan = await made.asClerk('POST', '/lift-plans', {
    unit_id: units[0].id,
    title: '约定金额',
    cost_fen: 40_000_000,
    subsidy: { mode: 'fixed', amount_fen: 10_000_000 },
    sharing: { mode: 'fixed' },
    households: shares.map((fen, i) => ({ property_id: homes[i].id, joins: fen > 0, fixed_fen: fen })),
    ...terms,
  })
  const { id } = await made.asClerk('POST', '/motions', {
    scope: { type: 'unit', id: units[0].id },
    kind: 'special',
    subject: 'lift',
    title: '加装电梯',
    text: '是否同意？',
    opens_at: new Date(Date.now() - 60_000),
    closes_at: new Date(Date.now() + 86_400_000),
  })
  await made.asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: id })
  await made.asClerk('POST', `/motions/${id}/publish`)
  const payers = []
  for (const [i, share] of shares.entries()) {
    const owner = await made.residentOf(homes[i].id)
    const [{ voter_id }] = (await ask('GET', '/motions/' + id, undefined, owner.token)).my_ballots
    await ask('PUT', `/motions/${id}/ballots/${voter_id}`, { choice: 'agree' }, owner.token)
    if (share) payers.push({ ...owner, share })
  }
  await made.asClerk('POST', `/motions/${id}/close`, { reason: '全部投完' })
  return { plan, payers }
}

/** paidLift is a passedLift whose shares are paid and spent; the subsidy has not come. */
export async function paidLift() {
  const { plan, payers } = await passedLift()
  for (const payer of payers) {
    await made.sign(plan, payer)
    payer.pledge = (await ask('GET', '/pledges', undefined, payer.token)).items[0].id
    await made.receive(payer.pledge, payer.share)
  }
  const purpose = { type: 'lift', id: plan.id }
  await made.spend(purpose, '工程进度款', 30_000_000)
  return { plan, purpose, payers }
}

/** askedToTopUp is an owner whom a settlement asks for more than was signed. */
export async function askedToTopUp() {
  const { plan, payers } = await paidLift()
  const path = `/lift-plans/${plan.id}/settlements`
  const { id } = await made.asClerk('POST', path, { reason: '补贴未到，先垫付', unpaid_fen: 10_000_077 })
  await ask('POST', `/staff${path}/${id}/confirm`, {}, await office('community'))
  return payers[0]
}
