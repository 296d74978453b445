// People, lifts and papers for the pages of the renewal, made through the office's calls.
import { readFileSync } from 'node:fs'
import { dayAhead } from '../dates.mjs'
import { makeEstate } from '../office/tasks.mjs'
import { api, ask, bind, freeVoter, makePerson, office, openMotion, ownerBound } from './world.mjs'

export { dayAhead }
export const asClerk = async (method, path, body) => ask(method, '/staff' + path, body, await office())
const listOf = async (path) => (await asClerk('GET', path)).items

/** uploadPicture stores a picture as the resident with that token or, without one, as the clerk. */
export async function uploadPicture(token) {
  const body = new FormData()
  const picture = readFileSync(new URL('../../resident/src/static/share-card.png', import.meta.url))
  body.set('file', new Blob([picture]), 'picture.png')
  const headers = { Authorization: 'Bearer ' + (token ?? (await office())) }
  const answer = await fetch(api + (token ? '/files' : '/staff/files'), { method: 'POST', headers, body })
  if (!answer.ok) throw new Error(`upload: ${answer.status} ${await answer.text()}`)
  return (await answer.json()).id
}

/** stairwell is the nth of an estate, with its homes from the ground floor up. Each test file takes its own. */
export async function stairwell(estateName, nth) {
  const estate = (await listOf('/estates')).find((e) => e.name === estateName)
  const unit = (await listOf(`/estates/${estate.id}/units`)).filter((u) => u.homes).at(nth)
  const query = new URLSearchParams({ estate_id: estate.id, building: unit.building, unit: unit.unit, page_size: 200 })
  return { estate, unit, homes: await listOf('/properties?' + query) }
}

export async function residentOf(home, relation = 'owner') {
  const openid = makePerson()
  return { openid, token: await bind(openid, home, relation), home }
}

/** liftPlan is a plan whose shares have fen. The first home pays nothing and is occupied. */
export async function liftPlan({ unit, homes }) {
  return asClerk('POST', '/lift-plans', {
    unit_id: unit.id,
    title: '各户均摊',
    cost_fen: 45_000_077,
    compensation_fen: 200_050,
    sharing: { mode: 'equal' },
    works: { place: '单元门外东侧' },
    drawing_ids: [await uploadPicture()],
    households: [{ property_id: homes[0].id, coefficient: 0, occupied: true, compensation_fen: 200_050 }],
  })
}

/** payerOf is a new owner of the nth home from the top that pays. */
export async function payerOf(plan, nth) {
  const share = plan.shares.filter((s) => s.share_fen).at(-1 - nth)
  return { ...(await residentOf(share.property_id)), share: share.share_fen }
}

export const sign = (plan, { home, token }) =>
  ask('PUT', `/lift-plans/${plan.id}/agreement/${home}`, { accept: true, agreement_version: 1 }, token)

export function pledge(plan, { home, token, share }) {
  const body = { plan_version: 1, sources: [{ source: 'cash', amount_fen: share }] }
  return ask('PUT', `/lift-plans/${plan.id}/pledges/${home}`, body, token)
}

const book = async (voucher) => ask('POST', `/staff/receipts/${voucher.id}/check`, undefined, await office('community'))

export function enterReceipt(pledgeId, fen) {
  const entry = { amount_fen: fen, received_on: dayAhead(0), reference: makePerson() }
  return asClerk('POST', `/pledges/${pledgeId}/receipts`, entry)
}

export const receive = async (pledgeId, fen) => book(await enterReceipt(pledgeId, fen))

export const ACCOUNT = {
  holder: '测试小区1栋1单元加装电梯共管户',
  bank: '某某银行金沙支行',
  number: '6200-0000-0000-0000-019',
}

/** liftWithAccount is a new estate's lift of six equal shares, to be paid into ACCOUNT in 20 days. */
export async function liftWithAccount() {
  const { units, homes } = await makeEstate(await office(), '转账')
  const terms = { title: '均摊', cost_fen: 30_000_000, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', { unit_id: units[0].id, ...terms })
  const ledger = `/ledger/account?purpose_type=lift&purpose_id=${plan.id}`
  const { waiting } = await asClerk('PUT', ledger, { account: ACCOUNT, due_on: dayAhead(20) })
  await ask('POST', `/staff/ledger/accounts/${waiting.id}/confirm`, undefined, await office('community'))
  return { plan, homes }
}

/** billedForLift is an owner who has signed for such a lift, her confirmed son, and the page of her bill. */
export async function billedForLift() {
  const { plan, homes } = await liftWithAccount()
  const owner = await residentOf(homes[0].id)
  await sign(plan, owner)
  const [signed] = (await ask('GET', '/pledges', undefined, owner.token)).items
  return { owner, son: await residentOf(homes[0].id, 'family'), pledge: signed, page: 'lift/pay?id=' + signed.id }
}

export async function spend(purpose, note, fen) {
  const entry = { purpose, source: 'cash', amount_fen: fen, paid_on: dayAhead(0), reference: makePerson(), note }
  return book(await asClerk('POST', '/expenses', entry))
}

/** askedToContribute is an owner whom a new collection asks for 800.50 yuan. */
export async function askedToContribute() {
  const estate = await makeEstate(await office(), '出资')
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 80_050, due_on: dayAhead(30) }
  const { id } = await asClerk('POST', '/collections', { scope: { type: 'estate', id: estate.id }, ...terms })
  await asClerk('POST', `/collections/${id}/publish`)
  return { ...(await residentOf(estate.homes[0].id)), page: 'renewal/collection?id=' + id }
}

/** announceOutage publishes an outage in a stairwell that has begun and lasts an hour more. */
export async function announceOutage(unit) {
  const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString()
  const draft = { kind: 'outage', title: '换水管，停水', body: '请先存好水。', from: inHours(-0.1), until: inHours(1) }
  const notice = await asClerk('POST', '/notices', { ...draft, audience: { type: 'unit', id: unit.id } })
  return asClerk('POST', `/notices/${notice.id}/publish`)
}

/** scrutineer is an owner who checks the papers of the running vote, of which one more has just been entered. */
export async function scrutineer() {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const [binding] = (await ask('GET', '/me', undefined, owner.token)).bindings
  await asClerk('POST', `/motions/${motion.id}/scrutineers`, { binding_id: binding.id })
  const voter = await freeVoter(motion.id)
  const paper = { channel: 'paper', choice: 'oppose', signed_on: dayAhead(0), reason: '重新填写' }
  await asClerk('PUT', `/motions/${motion.id}/ballots/${voter.voter_id}`, {
    ...paper,
    scan_file_ids: [await uploadPicture()],
  })
  const papers = async () => (await ask('GET', `/motions/${motion.id}/papers`, undefined, owner.token)).items
  return { ...owner, motion, papers }
}

/** caseWithPictures is a report with the resident's picture, answered with the office's. */
export async function caseWithPictures(token) {
  const [{ estate_id }] = (await ask('GET', '/me', undefined, token)).bindings
  const report = { text: '楼道的灯坏了', estate_id, file_ids: [await uploadPicture(token)] }
  const { id } = await ask('POST', '/complaints', report, token)
  for (const step of ['accept', 'assign', 'take']) await asClerk('POST', `/complaints/${id}/${step}`, { text: '收到' })
  await asClerk('POST', `/complaints/${id}/answer`, { text: '灯换好了', file_ids: [await uploadPicture()] })
  return id
}

export const schemeOf = async (estateId, token) =>
  (await ask('GET', `/estates/${estateId}/schemes`, undefined, token)).items[0]

/** Returns a running publicity of an estate's scheme, which takes suggestions. The demo's own is over. */
export async function publiciseScheme(estateId, token) {
  const { id } = await schemeOf(estateId, token)
  const { items } = await ask('GET', '/notices?page_size=200', undefined, token)
  const running = items.find((n) => n.about?.id === id && n.status === 'published')
  if (running) return running
  const { publicity, version } = await asClerk('GET', `/schemes/${id}`)
  const notice = await asClerk('POST', '/notices', {
    kind: 'publicity',
    subject: 'renovation_scheme',
    audience: { type: 'estate', id: estateId },
    title: publicity.title,
    body: publicity.text,
    about: { type: 'scheme', id, version },
  })
  await asClerk('POST', `/notices/${notice.id}/publish`, {})
  return notice
}
