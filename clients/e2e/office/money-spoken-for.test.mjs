// Vouchers that await their check: their money is offered to nobody, and no settlement is confirmed meanwhile.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openOwner } from '../install/owner.mjs'
import * as made from '../phone/renewal-world.mjs'
import { passedLift } from '../phone/settled-lift.mjs'
import { ask, office } from '../phone/world.mjs'
import { BOOK } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const { asClerk, dayAhead } = made
const at = deskOf('street', 'community')
const asColleague = async (method, path, body) => ask(method, '/staff' + path, body, await office('community'))
const cash = (fen) => ({ amount_fen: fen, received_on: dayAhead(0), source: 'cash' })

/** Three homes have paid 60,000, 90,000 and 150,000 yuan. */
async function paidShares() {
  const { plan, payers } = await passedLift()
  for (const payer of payers) {
    await made.sign(plan, payer)
    payer.pledge = (await ask('GET', '/pledges', undefined, payer.token)).items[0]
  }
  for (const payer of payers) await made.receive(payer.pledge.id, payer.share)
  return { plan, payers, ledger: '/funds/lift/' + plan.id }
}

test('a receipt on the wrong door is reversed once, and one click does not refund it too', async (t) => {
  const { payers, ledger } = await paidShares()
  const path = '/pledges/' + payers[0].pledge.id
  const wrong = await asClerk('POST', path + '/receipts', { ...cash(20_000_00), reference: '错1', above_share: true })
  await asColleague('POST', `/receipts/${wrong.id}/check`)
  const { page, click, send } = await at('street', ledger)
  await page.getByRole('button', { name: '退还 20,000.00 元' }).waitFor()
  await click('冲销 错1')
  await fill(page, { 冲销原因: '记错户' })
  await send('冲销')
  await page.getByText('冲销 20,000.00 元待复核').waitFor()
  await page.getByText('冲销待复核').scrollIntoViewIfNeeded()
  assert.equal(await page.getByRole('button', { name: /^(冲销 错1|退还 20,000.00 元)$/ }).count(), 0)
  await inspect(page, 'reversal-waits')
  const owner = await openOwner(t, payers[0].openid, 'reversing')
  await owner.revisit('me/money')
  await owner.reads('有20,000元可能记错了，社区正在核对', 'pledge')

  // The refund was entered before the mistake was found.
  const { items } = await asClerk('GET', path + '/receipts')
  await asClerk('POST', `/receipts/${items.at(-1).id}/reject`, { reason: '再查一下' })
  await asClerk('POST', path + '/refunds', cash(20_000_00))
  await asClerk('POST', `/receipts/${wrong.id}/reverse`, { reason: '记错户' })
  const colleague = await at('community', ledger)
  await colleague.click(BOOK)
  await colleague.page.getByRole('alert').getByText('这部分钱不能退还').scrollIntoViewIfNeeded()
  await inspect(colleague.page, 'refund-refused')
  const cells = colleague.page.getByRole('row', { name: /−20,000.00/ }).getByRole('cell')
  assert.deepEqual((await cells.allInnerTexts()).slice(4, 6), ['−20,000.00', ''])
  await cells.first().scrollIntoViewIfNeeded()
  await inspect(colleague.page, 'reversal-booked')
  assert.equal((await asClerk('GET', path)).refunded_fen, 0)
})

test('a waiting expense lowers the refunds, and holds up a settlement of no open bills', async () => {
  const { plan, ledger } = await paidShares()
  const expense = { source: 'cash', amount_fen: 60_000_00, paid_on: dayAhead(0), reference: '票1', note: '勘察设计费' }
  const { id } = await asClerk('POST', '/expenses', { ...expense, purpose: { type: 'lift', id: plan.id } })
  const withdrawal = [`/lift-plans/${plan.id}/withdraw`, { reason: '管线迁不了' }]
  await assert.rejects(asClerk('POST', ...withdrawal), /second_person_needed/)
  await asColleague('POST', ...withdrawal)
  const { page, click } = await at('street', ledger)
  await page.getByRole('button', { name: '退还 48,000.00 元' }).waitFor()
  await page.getByRole('region', { name: '资金' }).getByRole('button', { name: '结算' }).click()
  await click('办理结算')
  await fill(page, { 结算事由: '方案撤回' })
  assert.equal(await page.getByLabel('待付金额').inputValue(), '0')
  await inspect(page, 'settle-zero')
  await click('提交复核')
  await page.getByText('另一位同事复核后生效').waitFor()

  const colleague = await at('community', ledger + '?do=settlement')
  await colleague.page.getByText('可用 240,000.00 元').scrollIntoViewIfNeeded()
  assert.equal(await colleague.page.getByRole('button', { name: '确认结算' }).count(), 0)
  await inspect(colleague.page, 'settlement-waits')
  await asColleague('POST', `/receipts/${id}/reject`, { reason: '发票不对' })
  await colleague.page.reload()
  await colleague.page.getByRole('button', { name: '确认结算' }).waitFor()
})

test("a collection's account asks for no due day, and a bank list asks about a second payment", async () => {
  const estate = await makeEstate(await office(), '两次')
  const terms = { title: '楼道灯', basis: 'per_home', amount_fen: 50_00, due_on: dayAhead(5) }
  const { id } = await asClerk('POST', '/collections', { scope: { type: 'estate', id: estate.id }, ...terms })
  await asClerk('POST', `/collections/${id}/publish`)
  const { page, click, send } = await at('street', '/funds/collections/' + id)
  await page.getByRole('link', { name: '登记收款账户' }).click()
  await fill(page, { 户名: '共管户', 开户行: '测试银行', 账号: '6200000000000001' })
  assert.equal(await page.getByLabel('交款期限').count(), 0)
  await inspect(page, 'collection-account')
  await send('提交复核')
  await page.getByText('尚未核对，住户看不到').waitFor()

  const [{ remit_code: code }] = (await asClerk('GET', `/collections/${id}/homes`)).items
  const rows = [1, 2].map((n) => `${dayAhead(0)},50,某亲戚,${code},${id}${n}`)
  const buffer = Buffer.from(['交易日期,收入金额,对方户名,附言,流水号', ...rows].join('\n'))
  await at('street', '/funds/bank-list')
  await page.getByLabel(/^银行流水/).setInputFiles({ name: '流水.csv', mimeType: 'text/csv', buffer })
  await click('读取')
  await page.getByRole('button', { name: '登记 1 笔到账' }).waitFor()
  await page.getByLabel('比应出多 50.00 元，照实登记').check()
  await inspect(page, 'bank-collection-twice')
  await click('登记 2 笔到账')
  await page.getByText('登记成功').waitFor()
})
