// Twelve homes that advance their lift's subsidy: the payments, a permit's steps and the refunds, all on its page.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as made from '../phone/renewal-world.mjs'
import { ask, office } from '../phone/world.mjs'
import { BOOK, takeCash, typeDoor } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { download, fill, inspect, makeEstate, openPicture, PICTURE, today } from './tasks.mjs'

const { asClerk, dayAhead } = made
const at = deskOf('street', 'community')
const asColleague = async (method, path, body) => ask(method, '/staff' + path, body, await office('community'))
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const regionOf = (page, name) => page.getByRole('region', { name, exact: true })
const rowOf = (page, name) => regionOf(page, '各户').getByRole('row', { name })
let plan, address

async function recordOutside(kind, more) {
  const { id } = await asClerk('POST', '/outside-records', {
    kind,
    scope: { type: 'unit', id: plan.unit_id },
    lift_plan_id: plan.id,
    began_on: dayAhead(-30),
    ended_on: dayAhead(-15),
    organiser: '临江社区居民委员会',
    file_ids: [await made.uploadPicture()],
    ...more,
  })
  await asColleague('POST', `/endings/${id}/confirm`)
}

/** Ten homes owe 59,000 yuan each, of which 20,000 are the subsidy. The upper seven have paid, one of them too much. */
async function makeLift() {
  const { units, homes } = await makeEstate(await office(), '垫付', { rooms: ROOMS })
  plan = await asClerk('POST', '/lift-plans', {
    unit_id: units[0].id,
    title: '方案一',
    cost_fen: 580_000_00,
    compensation_fen: 10_000_00,
    subsidy: { mode: 'fixed', amount_fen: 200_000_00 },
    advanced_by: 'homes',
    sharing: { mode: 'equal' },
    households: [10_000_00, 0].map((fen, i) => ({ property_id: homes[i].id, coefficient: 0, compensation_fen: fen })),
  })
  address = `/lifts/${plan.unit_id}?plan=${plan.id}`
  const all = { heads: 12, area_m2: 960 }
  await recordOutside('lift', { roll: all, participating: all, agree: all })
  for (const [i, home] of homes.slice(2, 12).entries()) {
    const owner = await made.residentOf(home.id)
    await made.sign(plan, owner)
    if (i < 3) continue
    const [{ id }] = (await ask('GET', '/pledges', undefined, owner.token)).items
    const receipt = { amount_fen: i === 4 ? 59_072_00 : 59_000_00, received_on: today, above_share: i === 4 }
    await asColleague('POST', `/receipts/${(await asClerk('POST', `/pledges/${id}/receipts`, receipt)).id}/check`)
  }
  await recordOutside('publicity')
  const account = { account: made.ACCOUNT, due_on: dayAhead(20) }
  const { waiting } = await asClerk('PUT', `/ledger/account?purpose_type=lift&purpose_id=${plan.id}`, account)
  await asColleague('POST', `/ledger/accounts/${waiting.id}/confirm`)
  await made.spend({ type: 'lift', id: plan.id }, '设计费', 18_000_00)
}

async function book(count) {
  const { page, click } = await at('community', address)
  await page.getByText(`已选 ${count} 笔`).waitFor()
  await inspect(page, 'lift-money-check')
  await click(BOOK)
  await page.getByRole('button', { name: BOOK }).waitFor({ state: 'detached' })
}

test('payments are typed in the next step, and a refund in its home’s row', async () => {
  await makeLift()
  const { page, seen, click, send } = await at('street', address)
  await page.setViewportSize({ width: 1366, height: 768 })
  await regionOf(page, '下一步').getByText('还有 3 户').waitFor()
  await page.getByText('应出里含先垫的补贴').waitFor()
  await click('报批')
  await typeDoor(page, '301')
  await seen.settled()
  await inspect(page, 'lift-money')
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), 'it fits the screen')
  assert.match(
    await regionOf(page, '资金').innerText(),
    /还差 177,000.*7\/10 户交齐.*590,000.*413,072.*多交\s+72.*结余\s+395,072.*先垫的补贴 200,000/s,
  )
  await page.keyboard.press('Enter')
  await page.getByText('下一步：复核 1 张凭证').waitFor()
  for (const room of ['201', '202']) await takeCash(page, room)
  await click('退还：1栋1单元401')
  await send('登记')
  await rowOf(page, '401').getByText('退还待复核').waitFor()
  // The same two people own every home, so an equal sum may be the same payment.
  const other = page.getByRole('button', { name: '是另一笔，都要记' })
  for (await seen.settled(); await other.count(); await seen.settled()) await other.first().click()
  await book(4)
})

test('an official step takes its day and its paper in its row', async () => {
  const { page } = await at('street', address)
  const steps = regionOf(page, '报批的手续')
  await fill(steps, { 方案评估的办结日期: today })
  await steps.getByRole('button', { name: '保存' }).click()
  await steps.getByRole('alert').getByText('尚未上传').waitFor()
  await inspect(page, 'lift-money-step')
  await steps.getByLabel('上传文件').first().setInputFiles(PICTURE)
  await page.getByRole('button', { name: '已办 1/3 项' }).waitFor()
  await openPicture(page, steps.getByRole('button', { name: '查看材料' }))
  await page.getByRole('button', { name: /公示/ }).first().click()
  await regionOf(page, '公示的手续').waitFor()
  assert.equal(await regionOf(page, '公示的手续').locator('input').count(), 0, 'the records prove these')
})

test('the subsidy’s arrival leads to each home’s refund', async () => {
  const { page, dialog, click, send } = await at('street', address)
  await click('登记补贴到账')
  await fill(dialog, { 依据: '公共基础设施' })
  await inspect(page, 'lift-money-subsidy')
  await click('下一步')
  await page.getByRole('dialog', { name: /^登记到账/ }).waitFor()
  await send('登记')
  await book(1)
  await at('street', address)
  await regionOf(page, '下一步').getByRole('link', { name: '办理结算' }).click()
  await click('提交复核')
  await page.getByText('另一位同事复核后生效').waitFor()
  const colleague = await at('community', address)
  await colleague.click('确认结算')
  await colleague.send('确认结算')
  await at('street', address)
  await rowOf(page, /602.*39,000.*应退 20,000/)
    .getByRole('button', { name: '退还' })
    .waitFor()
  await inspect(page, 'lift-money-refunds')
})

test('the addresses of a lift’s ledger open its page', async () => {
  const { page, dialog, click } = await at('street', '/funds/lift/' + plan.id)
  await page.getByRole('row', { name: /设计费/ }).waitFor()
  assert.ok(page.url().endsWith(address))
  await inspect(page, 'lift-money-entries')
  assert.doesNotMatch(await page.locator('main').textContent(), /认缴/)
  await openMenu(page, '打印')
  assert.match(await download(page, '打印收支明细'), /设计费/)
  await choose(page, '更多', '提醒交款')
  await dialog.getByText('没有到期未缴').waitFor()
  await click('关闭')
  await at('street', `/funds/lift/${plan.id}?do=pay_refunds`)
  await page.getByRole('dialog', { name: '登记退还' }).waitFor()
  await at('street', `/funds/lift/${plan.id}/balances`)
  await page.getByLabel('1栋1单元201 账面余额').waitFor()
})
