// The lift's page for twelve homes whose list had no floors, in every stage.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asClerk, receive, residentOf, sign, spend } from '../phone/renewal-world.mjs'
import { ask, office, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { inDays, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const SCREEN = { width: 1366, height: 768 }

function measure() {
  const shown = (selector) => [...document.querySelectorAll('main ' + selector)].filter((e) => e.checkVisibility())
  return {
    excess: Math.max(0, document.documentElement.scrollHeight - innerHeight),
    ladders: shown('[aria-label=阶段], .steps, .checks').length,
    green: shown('.go').length,
    empty: shown('.card').filter((card) => card.children.length < 2 && !card.matches('.next-step')).length,
    floors: shown('tbody th').map((cell) => cell.textContent),
  }
}

/** Opens the page, which must fit the screen, and returns the desk. */
async function look(unitId, name, { ladders = 1, mark = '', hasFloors = true } = {}) {
  const desk = await at('street', '/lifts/' + unitId)
  await desk.page.setViewportSize(SCREEN)
  await desk.page.getByRole('region', { name: '各户', exact: true }).waitFor()
  await desk.seen.settled()
  await inspect(desk.page, 'lift-page-' + name)
  const floors = hasFloors ? [6, 5, 4, 3, 2, 1].map((floor) => `${floor} 层${mark}`) : []
  assert.deepEqual(await desk.page.evaluate(measure), { excess: 0, ladders, green: 1, empty: 0, floors }, name)
  return desk
}
const readRow = (page, name) => page.getByRole('row', { name }).innerText()

test('the page fits the screen in every stage, and no home stands on floor 0', async () => {
  const estate = await makeEstate(await office(), '一屏', { floors: false, rooms: ROOMS })
  const unit = estate.units[0].id
  const homes = estate.homes.slice(0, 12)
  const owners = []
  for (const home of homes) owners.push(await residentOf(home.id))
  const wish = { stance: 'against', will_pay: 'unsure', concerns: ['daylight'] }
  await ask('PUT', `/units/${unit}/lift-intents/${homes[0].id}`, wish, owners[0].token)
  const { page, click, send } = await look(unit, 'wishes', { ladders: 0, mark: '？' })
  assert.match(await readRow(page, /101/), /不想装.*担心采光/s)

  const plan = await asClerk('POST', '/lift-plans', {
    unit_id: unit,
    title: '方案一',
    cost_fen: 50_000_010,
    subsidy: { mode: 'fixed', amount_fen: 12_000_000 },
    sharing: { mode: 'equal' },
    households: homes.slice(0, 2).map(({ id }) => ({ property_id: id, coefficient: 0 })),
  })
  const share = 3_800_001
  const pledge = { plan_version: 1, sources: [{ source: 'cash', amount_fen: share }] }
  const pledgeAt = (i) => `/lift-plans/${plan.id}/pledges/${homes[i].id}`
  await ask('PUT', pledgeAt(11), pledge, owners[11].token)
  await ask('PUT', pledgeAt(10), { ...pledge, only_if: { min_homes: 10 } }, owners[10].token)
  await look(unit, 'plan', { mark: '？' })
  assert.match(await readRow(page, /601/), /38,000\.01.*有条件.*至少 10 户/s)
  assert.match(await readRow(page, /合计/), /愿意 1 · 有条件 1 · 不愿意 0 · 没回答 8/)
  assert.match(await readRow(page, /101/), /不出资.*不用回答.*曾说.*担心采光/s)
  assert.match(await readRow(page, /102/), /不出资.*不用回答/s)
  assert.equal((await asClerk('GET', '/properties/' + homes[11].id)).floor, null)
  await click('按房号补全楼层')
  await send('确认并写入名册')

  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const vote = {
    scope: { type: 'unit', id: unit },
    kind: 'special',
    subject: 'lift',
    title: '电梯',
    text: '是否同意？',
  }
  const { id } = await asClerk('POST', '/motions', { ...vote, ...time })
  await asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: id })
  await asClerk('POST', `/motions/${id}/publish`)
  await look(unit, 'vote')
  for (const { token } of owners) {
    const [{ voter_id }] = (await ask('GET', '/motions/' + id, undefined, token)).my_ballots
    await ask('PUT', `/motions/${id}/ballots/${voter_id}`, { choice: 'agree' }, token)
  }
  await asClerk('POST', `/motions/${id}/close`, { reason: '全部投完' })
  const payers = owners.slice(2)
  for (const payer of payers.slice(2)) await sign(plan, payer)
  await look(unit, 'signing')
  assert.equal(await page.getByRole('region', { name: '异议和意见' }).count(), 0)
  for (const payer of payers.slice(0, 2)) await sign(plan, payer)
  await look(unit, 'publicity')

  for (const payer of payers.slice(2))
    await receive((await ask('GET', '/pledges', undefined, payer.token)).items[0].id, share)
  const text = '电梯井正对我家卧室的窗户，担心白天挡光，夜里有噪声。请往东挪一米。'
  await ask('POST', '/complaints', { text, lift_plan_id: plan.id, property_id: homes[1].id }, owners[1].token)
  await spend({ type: 'lift', id: plan.id }, '预付款', 26_000_000)
  await look(unit, 'payment', { hasFloors: false })
  assert.match(await readRow(page, /201/), /38,000\.01.*已签.*—.*38,000\.01/s)
  assert.match(
    await page.getByRole('region', { name: '资金' }).innerText(),
    /还差 76,000\.02.*8\/10 户交齐.*304,000\.08.*已付款，未登记开工.*260,000 元/s,
  )
  await page.getByRole('region', { name: '异议和意见' }).getByText('1 件未处理').waitFor()
  let steps = 0
  for (const stage of await page.getByRole('list', { name: '阶段' }).getByRole('button').all()) {
    await stage.click()
    steps += await page.getByRole('button', { name: /^登记：/ }).count()
  }
  assert.equal(steps, 15)
  await page.getByRole('button', { name: /^报批/ }).click()
  await inspect(page, 'lift-page-steps')
  await click('方案详情')
  await inspect(page, 'lift-page-terms')

  const path = `/lift-plans/${plan.id}/settlements`
  const settlement = await asClerk('POST', path, { reason: '竣工结算', unpaid_fen: 0 })
  await ask('POST', `/staff${path}/${settlement.id}/confirm`, {}, await office('community'))
  await look(unit, 'settlement', { hasFloors: false })
  assert.match(await readRow(page, /602/), /26,000\.00.*38,000\.01.*应退 12,000\.01/s)
  // More has come than the parts add up to, but two homes have paid nothing.
  assert.match(await page.getByRole('region', { name: '资金' }).innerText(), /还差 52,000.*8\/10 户交齐/s)
  await at('street', '/lifts')
  assert.match(await readRow(page, estate.name), /已收 304,000\.08 元.*还差 52,000/s)
})

test('the phone lists homes without a floor by their doors', async (t) => {
  const { units, homes } = await makeEstate(await office(), '无层', { floors: false })
  const terms = { title: '均摊', cost_fen: 30_000_000, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', { unit_id: units[0].id, ...terms })
  const p = await phone(t, (await residentOf(homes[5].id)).openid)
  await p.go('lift/share?id=' + plan.id)
  const lines = p.page.locator('.floors')
  await lines.waitFor({ state: 'attached' })
  assert.match(await lines.textContent(), /^\s*101\s*50,000元\s*102/)
})
