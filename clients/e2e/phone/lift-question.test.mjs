// A lift asks an owner one question before its vote, and asks nobody else.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import * as made from './renewal-world.mjs'
import { paidLift } from './settled-lift.mjs'
import { ask, office, phone } from './world.mjs'

const TERMS = { title: '均摊', cost_fen: 30_000_006, sharing: { mode: 'equal' } }
const WILLING = /^\s*愿意\s*$/
const shownText = (p) => p.page.locator('.phone:visible').innerText()
const makeStairwell = async () => makeEstate(await office(), '一问')
const makePlan = ({ units }) => made.asClerk('POST', '/lift-plans', { unit_id: units[0].id, ...TERMS })
const listStatuses = async ({ token }) => (await ask('GET', '/pledges', undefined, token)).items.map((p) => p.status)

async function follow(t, { openid }, ...buttons) {
  const p = await phone(t, openid)
  await p.go('home/index')
  for (const button of buttons) await p.tap(button)
  return p
}

async function publishVote({ units }, plan) {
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
  return id
}

test('from the plan to the signature an owner says yes three times: to her share, in the vote, and by signing', async (t) => {
  const place = await makeStairwell()
  const plan = await makePlan(place)
  const owners = await Promise.all(place.homes.slice(0, 6).map((home) => made.residentOf(home.id)))
  const p = await follow(t, owners[0], '去说愿不愿意')
  await p.sees('您家愿意出吗？')
  assert.doesNotMatch(await shownText(p), /公积金/)
  await p.button(WILLING).dblclick()
  await p.sees('记下了，您家愿意出50,000.01元')
  assert.deepEqual(await listStatuses(owners[0]), ['pledged'])
  for (const page of ['home/index', ...['steps', 'share', 'pay'].map((name) => `lift/${name}?id=${plan.id}`)]) {
    await p.revisit(page)
    await p.settled()
    assert.equal(await p.button(/签|去说愿不愿意/).count(), 0, page)
  }

  const vote = await publishVote(place, plan)
  await p.revisit('home/index')
  await p.tap('去投票')
  await p.choose(/^\s*同意/)
  await p.tap('提交：同意')
  await p.closePanel()
  await p.sees('投好了')
  for (const { token } of owners.slice(1)) {
    const [{ voter_id }] = (await ask('GET', '/motions/' + vote, undefined, token)).my_ballots
    await ask('PUT', `/motions/${vote}/ballots/${voter_id}`, { choice: 'agree' }, token)
  }
  await made.asClerk('POST', `/motions/${vote}/close`, { reason: '全部投完' })
  await p.revisit('home/index')
  for (const words of ['去签字', '我签字', '确定签字']) await p.tap(words)
  await p.sees('签好了')
  assert.deepEqual(await listStatuses(owners[0]), ['confirmed'])
})

test('an owner names a condition, changes to no, and is asked again when her share changes', async (t) => {
  const place = await makeStairwell()
  const plan = await makePlan(place)
  const owner = await made.residentOf(place.homes[0].id)
  const p = await follow(t, owner, '去说愿不愿意', '有条件地愿意')
  await p.page.locator('input:visible').first().fill('6万')
  for (const words of ['−', '告诉社区']) await p.tap(words)
  await p.sees('至少5户一起出。您家最多出60,000元。')
  for (const words of ['想改一改', /^\s*不愿意/]) await p.tap(words)
  await p.sees('记下了，您家不愿意出')
  assert.deepEqual(await listStatuses(owner), ['withdrawn'])

  await p.tap('想改一改')
  await p.settled()
  await made.asClerk('PUT', '/lift-plans/' + plan.id, { ...TERMS, cost_fen: 24_000_000, reason: '报价降低' })
  await p.tap(WILLING)
  await p.sees('方案已有新版本')
  await p.sees('40,000元')
  await p.tap(WILLING)
  await p.sees('记下了，您家愿意出40,000元')
})

test('a tenant is not asked, and what an older phone sent for one is not the landlord’s word', async (t) => {
  const place = await makeStairwell()
  const tenant = await made.residentOf(place.homes[0].id, 'tenant')
  const his = await follow(t, tenant)
  await his.sees('今天没有要办的事')
  assert.equal(await his.button('电梯').count(), 0)
  const plan = await makePlan(place)
  await his.revisit('lift/wish?id=' + place.units[0].id)
  await his.sees('装电梯的事，只问房主')

  await made.pledge(plan, { ...tenant, share: 5_000_001 })
  const hers = await follow(t, await made.residentOf(place.homes[0].id), '我们单元的电梯')
  await hers.sees('您家愿意出50,000.01元吗？')
  await hers.tap('方案、投票和协议')
  await hers.sees('替您家答应出50,000.01元')
  assert.doesNotMatch(await shownText(hers), /您家已经答应|记下了/)
})

test('the lift’s page and its row say that it is paid for and not begun', async (t) => {
  const { payers } = await paidLift()
  const p = await follow(t, payers[0], /我们单元的电梯\s*电梯的钱已经付出去[\d,.]+万?元，还没登记开工/)
  await p.sees('电梯的钱花在哪里')
  assert.match(await shownText(p), /还没登记开工[^]*方案、投票和协议\s+电梯的钱花在哪里\s+有意见/)
  assert.doesNotMatch(await shownText(p), /现在：施工|不用做什么|手续/)
})
