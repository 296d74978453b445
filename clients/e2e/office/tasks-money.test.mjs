// Maintenance funds, the treasury's ground, and the papers on pledges.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { bookOnly, chooseForMoney, openMoneyMenu } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, openPicture, passMotion, PICTURE, today } from './tasks.mjs'

const at = deskOf('street', 'community')
let token, estate, ledger
before(async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '资金')
  ledger = `/estates/${estate.id}?do=entries`
  await passMotion(token, estate.units[0], estate.homes.slice(0, 6), 'ordinary', 'fund_use')
  await passMotion(token, estate.units[0], estate.homes.slice(0, 6), 'special', 'fund_raise')
})
const balanceOf = async (i) =>
  (await call(token, 'GET', `/properties/${estate.homes[i].id}/maintenance-fund`)).balance_fen
const pledges = async () => (await call(token, 'GET', '/pledges?purpose_type=estate&purpose_id=' + estate.id)).items

async function book(reference) {
  const { page } = await at('community', '/funds')
  await bookOnly(page, reference)
}

test('a pledge from the maintenance fund goes from an unrecorded balance to booked money', async () => {
  const { page, dialog, click, send } = await at('street', '/funds')
  await page.getByRole('columnheader', { name: '结余' }).waitFor()
  assert.equal(await page.getByRole('link', { name: estate.name }).count(), 0)
  await inspect(page, 'funds')
  await page.getByLabel('给其他小区登记收支').selectOption(estate.name + '改造')
  await chooseForMoney(page, '登记收支', '登记认缴')
  await dialog.getByLabel('门牌', { exact: true }).fill('1栋1单元101')
  await fill(dialog, { 金额: '3000', 出资方式: '维修资金' })
  await fill(dialog, { 账面余额: '5000.25' })
  assert.deepEqual(await dialog.getByLabel('哪一户').locator('option').allInnerTexts(), [estate.name + ' 1栋1单元101'])
  await inspect(page, 'pledge-fund')
  await send('登记')
  await click('登记到账')
  await fill(dialog, { 银行流水号: '维修-1', 单据: PICTURE })
  await send('登记')
  await page.getByRole('heading', { name: '凭证待复核' }).waitFor()
  await inspect(page, 'ledger')

  const second = await at('community', '/funds')
  const row = second.page.getByRole('row', { name: '维修-1' })
  assert.match(await row.innerText(), new RegExp(`1栋1单元101.*${estate.name}改造.*3,000\\.00`, 's'))
  await openPicture(second.page, row.getByRole('button', { name: '查看单据' }))
  await book('维修-1')
  assert.equal(await balanceOf(0), 200_025)
})

test('balances are typed home by home with Enter, and zero is a balance', async () => {
  const { page } = await at('street', ledger)
  await chooseForMoney(page, '更多', '维修资金余额')
  await page.getByLabel('1栋1单元201 账面余额').focus()
  for (const [typed, next] of [
    ['1,234.56', '202'],
    ['0', '301'],
  ]) {
    await page.keyboard.type(typed + '\n')
    await page.getByLabel(`1栋1单元${next} 账面余额`).and(page.locator(':focus')).waitFor()
  }
  await inspect(page, 'balances')
  assert.deepEqual([await balanceOf(2), await balanceOf(3), await balanceOf(4)], [123_456, 0, null])
})

test("a balance that is typed as it was stored does not give way to a colleague's without a choice", async () => {
  const { page } = await at('street', `/funds/estate/${estate.id}/balances`) // a link that was sent
  const field = page.getByLabel('1栋1单元201 账面余额')
  await field.fill('1234.56')
  const path = `/properties/${estate.homes[2].id}/maintenance-fund`
  await call(await logIn('community'), 'PUT', path, { balance_fen: 80_000, as_of: today })
  await field.press('Enter')
  await page.getByRole('button', { name: '用我填的' }).click()
  await field.press('Enter')
  await page.getByLabel('1栋1单元202 账面余额').and(page.locator(':focus')).waitFor()
  assert.equal(await balanceOf(2), 123_456)
})

test('raised money is added to a home’s fund by a second person, and reversed', async () => {
  const address = '/homes/' + estate.homes[1].id
  const { dialog, click, send } = await at('street', address)
  await click('登记余额')
  await fill(dialog, { 账面余额: '100' })
  await send('保存')
  await click('登记续筹')
  await fill(dialog, { 金额: '800', 银行流水号: '续筹-1' })
  await send('登记')
  await book('续筹-1')
  assert.equal(await balanceOf(1), 90_000)
  const { page } = await at('street', address)
  await click('冲销 续筹-1')
  await fill(dialog, { 冲销原因: '银行退票' })
  await send('冲销')
  await inspect(page, 'home-fund')
  await book('续筹-1')
  assert.equal(await balanceOf(1), 10_000)
})

test('the treasury’s ground is asked for, never assumed, and can be changed', async () => {
  const { page, dialog, click, send } = await at('street', ledger)
  const ground = async () => (await pledges()).find((p) => p.contributor.type === 'treasury').ground
  await chooseForMoney(page, '登记收支', '登记认缴')
  await fill(dialog, { 出资人: '财政', 金额: '90000' })
  assert.equal(await dialog.locator('select:invalid').count(), 1)
  await fill(dialog, { 财政出资依据: '无维修资金' })
  await send('登记')
  assert.equal(await ground(), 'no_maintenance_fund')
  await click('出资依据')
  await fill(dialog, { 政策依据: '无产权单位' })
  await send('保存')
  assert.equal(await ground(), 'no_owner_unit')
})

test('the list of pledges and all certificates are saved', async () => {
  const { page, dialog, click } = await at('street', ledger)
  const print = (name) => openMoneyMenu(page, '更多').then(() => download(page, name))
  assert.match(await print('打印认缴清单'), /1栋1单元101.*90,000\.00/s)
  assert.match(await print('下载认缴清单'), /1栋1单元101/)
  assert.match(await print('打印全部出资证明'), /测试甲.*3,000\.00/s)
  await click('查看凭证：1栋1单元101')
  await dialog.getByRole('row', { name: /维修-1.*已入账/ }).waitFor()
})
