// A lift's final account, on the console and the phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { receive, spend } from '../phone/renewal-world.mjs'
import { paidLift } from '../phone/settled-lift.mjs'
import { phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { bookOnly, findEntry } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { download, fill, inspect, PICTURE } from './tasks.mjs'

const at = deskOf('street', 'community')
const rowOf = (page, room) => page.locator('#settlement').getByRole('row', { name: '1单元' + room })
const openSettlement = (page) =>
  page.getByRole('region', { name: '资金' }).getByRole('button', { name: '结算' }).click()

async function settle(address, button, values, expected) {
  const { page, click } = await at('street', address)
  if (address.startsWith('/lifts')) await openSettlement(page)
  await click(button)
  await fill(page.locator('#settlement'), values)
  await rowOf(page, 101).getByText(expected, { exact: true }).waitFor()
  await inspect(page, 'settlement-preview')
  await click('提交复核')
  await page.getByText('另一位同事复核后生效').waitFor()
  assert.equal(await page.getByRole('button', { name: '确认结算' }).count(), 0)
  const second = await at('community', '/today')
  await second.page.getByRole('link', { name: '去办理：加装电梯结算待复核' }).click()
  await second.click('确认结算')
  await second.send('确认结算')
}

async function book(address, ...references) {
  const { page } = await at('community', address)
  await bookOnly(page, ...references)
  return page
}

test('a paid lift goes through a late subsidy to an account of zero', async (t) => {
  const { plan, purpose, payers } = await paidLift()
  const [lift, ledger] = ['/lifts/' + plan.unit_id, `/funds/lift/${plan.id}?do=settlement`]
  await settle(lift, '办理结算', { 结算事由: '补贴未到，先垫付' }, '20,000.00')

  const p = await phone(t, payers[0].openid)
  await p.go('home/index')
  await p.sees('您家同意多出20,000元吗')
  await p.tap('看电梯的账')
  await p.sees('您家同意了才算数')
  for (const words of [/^\s*同意/, '确定']) await p.tap(words)
  await p.sees('不要转给个人')

  const { page, dialog, click, send } = await at('street', ledger)
  await rowOf(page, 102).getByRole('button', { name: '登记同意' }).click()
  await fill(dialog, { 签字件: PICTURE })
  await send('保存')
  await rowOf(page, 102).getByRole('button', { name: '查看材料' }).waitFor()
  await inspect(page, 'settlement-requests')
  await rowOf(page, 101).getByRole('link', { name: '登记补缴' }).click()
  await findEntry(page).getByText('还差 20,000 元').waitFor()
  await fill(findEntry(page), { 收据号: '补缴' })
  await page.keyboard.press('Enter')
  await findEntry(page).getByText('已登记 ').waitFor()
  await receive(payers[1].pledge, 3_000_000)
  await receive(payers[2].pledge, 5_000_000)
  await book(ledger, '补缴')
  await spend(purpose, '工程尾款', 10_000_000)

  await at('street', lift)
  await click('登记补贴到账')
  await fill(dialog, { 金额: '80000', 依据: '公共基础设施' })
  await click('下一步')
  await fill(dialog, { 银行流水号: '补贴' })
  await send('登记')
  await (await book(ledger, '补贴')).getByText('请重新结算').waitFor()
  await settle(ledger, '重新结算', { 结算事由: '补贴到账', 账单都已付清: true }, '16,000.00')
  await p.revisit('home/index')
  await p.sees('该退给您家16,000元')
  await p.tap(/看电梯的账|该退给您家/) // a row, if another step comes first
  await p.sees('320,000.00元')

  await at('street', lift)
  await openSettlement(page)
  assert.match(await download(page, '打印第 2 次结算表'), /201\s+150,000.00\s+160,000.00\s+200,000.00\s+40,000.00/)
  for (const room of [101, 102, 201]) {
    await rowOf(page, room).getByRole('button', { name: '登记退还' }).click()
    await fill(dialog, { 银行流水号: '退' + room })
    await send('登记')
  }
  const checked = await book(ledger, '退101', '退102', '退201')
  await checked.getByText('账上结余 0.00 元').waitFor()
  assert.equal(await checked.locator('#settlement').getByText('已结清').count(), 3)
  await inspect(checked, 'settlement-closed')
  await p.revisit('lift/pay?id=' + payers[0].pledge)
  await p.sees('您家结清了')
})

test('a paid lift is withdrawn by two people', async () => {
  const lift = '/lifts/' + (await paidLift()).plan.unit_id
  const first = await at('street', lift)
  await choose(first.page, '更多', '撤回')
  await fill(first.dialog, { 撤回的原因: '管线迁不了' })
  await first.send('撤回')
  await first.page.getByRole('heading', { name: '方案撤回待复核' }).waitFor()
  const { page, click, send } = await at('community', lift)
  await click('确认撤回')
  await send('确认撤回')
  await page.getByText('下一步：结算已终止的方案').waitFor()
  await openSettlement(page)
  await page.getByText('请先结算，再退款').waitFor()
  await inspect(page, 'settlement-withdrawn')
})

test('a top-up is declined and accepted, and nobody is asked once the lift has ended', async (t) => {
  const { plan, payers } = await paidLift()
  const ledger = `/funds/lift/${plan.id}?do=settlement`
  await settle(ledger, '办理结算', { 结算事由: '补贴未到，先垫付' }, '20,000.00')
  const p = await phone(t, payers[0].openid)
  await p.go('home/index')
  for (const words of ['看电梯的账', /^\s*不同意/]) await p.tap(words)
  await p.sees('这部分不会催您交')
  await savePicture(p.page, 'top-up-declined')

  const { page, dialog, click, send } = await at('street', ledger)
  await rowOf(page, 101).getByText('日不同意').waitFor()
  await rowOf(page, 102).getByRole('button', { name: '登记不同意' }).click()
  await send('保存')
  await rowOf(page, 102).getByText('日不同意').waitFor()
  await inspect(page, 'settlement-declined')
  for (const words of ['改主意了', '确定']) await p.tap(words)
  await p.sees('不要转给个人')

  await receive(payers[2].pledge, 5_000_000)
  await at('street', '/lifts/' + plan.unit_id)
  await choose(page, '更多', '撤回')
  await fill(dialog, { 撤回的原因: '管线迁不了' })
  await send('撤回')
  const second = await at('community', ledger)
  await second.click('确认撤回')
  await second.send('确认撤回')
  await second.page.getByText('方案已撤回，这份结算已经失效').waitFor()
  assert.equal(await second.page.getByText(/^\s*(登记补缴|登记同意)\s*$/).count(), 0)
  await p.revisit('home/index')
  for (const words of ['消息', '电梯的账要重新算']) await p.tap(words)
  await p.sees('这个电梯方案停下了')
  await p.sees('现在不用交钱')
  await savePicture(p.page, 'settlement-outdated')

  await at('street', '/lifts/' + plan.unit_id)
  await click('登记支出')
  await fill(dialog, { 金额: '6000', 收款方: '某设计院', 发票或者流水号: '设计费', 支出用途: '设计费' })
  await dialog.getByRole('button', { name: '登记', exact: true }).click()
  await dialog.getByText('应退给出资人的 6,000.00 元').waitFor()
  await inspect(page, 'expense-warning')
  await dialog.getByLabel('已核实，仍然登记').check()
  await send('登记')
  await page.getByRole('row', { name: '应退给出资人的 6,000.00 元' }).waitFor()
  await inspect(page, 'settlement-outdated')
  await book(ledger, '设计费')
  await settle(ledger, '重新结算', { 结算事由: '不装了', 账单都已付清: true }, '1,200.00')
  await p.revisit('home/index')
  await p.tap('看怎么交钱')
  await p.sees('不要转给个人')
  await p.tap('这笔钱怎么算的')
  await p.sees('您家应补1,200元')
})
