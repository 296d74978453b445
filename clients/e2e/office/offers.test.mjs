// Voluntary offers from both sides: the phone makes them, and the community finds and answers them.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, makePerson, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { chooseForMoney, findMoneyCard, openMoneyMenu } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('community')
const size = { width: 375, height: 667 }

test('labour and money are offered before a project, and the giver hears the answer', async (t) => {
  const estate = await makeEstate(await logIn('street'), '出力')
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const her = await phone(t, openid, { size })
  await her.go('home/index')
  await her.tap('自愿出一份')
  await her.tap(/^\s*出力\s*$/)
  await her.type('我是电工，可以帮三天')
  await savePicture(her.page, 'offer-labour')
  await her.tap('告诉社区')
  await her.sees('等社区确认')
  await her.tap('再出一份')
  await her.tap(/^\s*出钱\s*$/)
  await her.page.locator('input:visible').first().fill('500')
  await her.page.locator('input:visible').last().fill('给院里添长椅')
  await savePicture(her.page, 'offer-money')
  await her.tap('告诉社区：出500元')
  await her.sees('记下了')
  await her.sees('我是电工')
  await savePicture(her.page, 'offer-own', { fullPage: true })

  const { page, dialog, send } = await at('community', '/estates/' + estate.id)
  await findMoneyCard(page).getByText('2 条出资出力待确认').waitFor()
  await chooseForMoney(page, '登记收支', '登记认缴')
  await dialog.getByRole('textbox', { name: '门牌' }).fill('1-2-101')
  await fill(dialog, { 出资方式: '出物', 出什么: '家里有二十袋水泥，可以拉来' })
  await dialog.getByRole('option', { name: /2单元101/, selected: true }).waitFor({ state: 'attached' })
  await inspect(page, 'offer-form')
  await send('登记')
  await page.getByRole('row', { name: /二十袋水泥.*不折价/ }).waitFor()
  await inspect(page, 'offer-ledger')
  await openMoneyMenu(page, '更多')
  assert.match(await download(page, '打印认缴清单'), /不折价/)

  await at('community', '/estates')
  await page.getByRole('row', { name: estate.name }).getByText('3 条出资出力待确认').waitFor()
  await at('community', '/today')
  await page.getByText('居民自愿出资出力，待确认').waitFor()
  await inspect(page, 'offer-today')
  await page.locator(`main a[href$="/estates/${estate.id}?do=entries"]`).last().click()
  const card = findMoneyCard(page)
  const labour = card.getByRole('row', { name: '我是电工' })
  await labour.getByRole('button', { name: '本人已确认' }).dblclick()
  await labour.getByText('已确认', { exact: true }).waitFor()
  assert.equal(await card.getByRole('button', { name: '本人已确认' }).count(), 2)
  assert.doesNotMatch(await labour.innerText(), /\b0\.00/)
  await inspect(page, 'offer-estate')
  await card.getByRole('row', { name: '二十袋水泥' }).getByRole('button', { name: '撤回' }).click()
  await send('撤回')
  await card.getByRole('button', { name: '收起' }).click()
  await card.getByText('1 条出资出力待确认').waitFor()

  await her.revisit('inbox/index')
  await her.tap('您愿意为小区出力，社区确认了')
  await her.sees('社区确认了，谢谢您')
  await her.tap('不想出了，收回')
  await her.tap('收回，不出了')
  await her.sees('收回了，不用出了')
})

test('a gift stands beside a collection, and the phone takes none while the amount is open', async (t) => {
  const [token, colleague] = [await logIn('street'), await logIn('community')]
  const estate = await makeEstate(token, '另出')
  const openid = makePerson()
  const home = estate.homes[0].id
  const owner = await bind(openid, home)
  async function book(path) {
    const voucher = await call(token, 'POST', path, { amount_fen: 500_00, received_on: today, reference: '1' })
    await call(colleague, 'POST', `/receipts/${voucher.id}/check`)
  }
  const sources = [{ source: 'cash', amount_fen: 500_00 }]
  const gift = await ask('POST', '/pledges', { estate_id: estate.id, property_id: home, sources }, owner)
  await book(`/pledges/${gift.id}/receipts`)
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 500_00, due_on: '2099-01-31' }
  const { id } = await call(token, 'POST', '/collections', { scope: { type: 'estate', id: estate.id }, ...terms })
  await call(token, 'POST', `/collections/${id}/publish`)

  const { page } = await at('community', '/estates/' + estate.id)
  assert.match(await findMoneyCard(page).innerText(), /已收\s+0 元[^]*1 户自愿出资出力，已收 500 元，不计入筹资/)
  await inspect(page, 'offer-two-sums')

  const her = await phone(t, openid, { size })
  async function chooseMoney() {
    await her.revisit('renewal/pledge?id=' + estate.id)
    await her.tap('再出一份')
    await her.tap(/^\s*出钱\s*$/)
  }
  await her.go('renewal/funds?id=' + estate.id)
  await her.sees('另外自愿出的')
  await savePicture(her.page, 'offer-funds', { fullPage: true })
  await chooseMoney()
  await her.sees('请交到筹资里')
  assert.equal(await her.page.locator('input:visible').count(), 0)
  await savePicture(her.page, 'offer-detour')
  await her.tap('去看筹资')
  await her.page.waitForURL(/renewal\/collection/)

  await book(`/collections/${id}/homes/${home}/receipts`)
  await chooseMoney()
  await her.sees('出多少元')
})
