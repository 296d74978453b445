// A home with a part-paid lift share is sold, and seller and buyer then agree that the seller pays the rest.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, colleague, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street')

async function sellPartPaidHome(second, seller, buyer) {
  const token = await logIn('street')
  const { units, homes } = await makeEstate(token, '过户')
  const home = homes[4].id
  const variant = { unit_id: units[0].id, title: '方案一', cost_fen: 300_000_00, sharing: { mode: 'area' } }
  const plan = (await call(token, 'POST', '/lift-plans', variant)).id
  const resident = await bind(seller, home, 'owner', '测试甲')
  await ask('PUT', `/lift-plans/${plan}/agreement/${home}`, { agreement_version: 1, accept: true }, resident)
  const [pledge] = (await ask('GET', '/pledges', undefined, resident)).items
  const slip = { amount_fen: 30_000_00, received_on: today, reference: '过户前-1' }
  const { id } = await call(token, 'POST', `/pledges/${pledge.id}/receipts`, slip)
  await call(second, 'POST', `/receipts/${id}/check`)
  const sale = { owners: [{ name: '测试丙' }], transferred_on: today, reason: '买卖' }
  await call(token, 'POST', `/properties/${home}/transfer`, sale)
  await bind(buyer, home, 'owner', '测试丙')
  return { home, plan }
}

test('a seller sees their own payment, and keeps the share once the office has recorded that', async (t) => {
  const [second, seller, buyer] = [await colleague(), makePerson(), makePerson()]
  const { home, plan } = await sellPartPaidHome(second, seller, buyer)
  const sellers = await phone(t, seller)
  await sellers.go('me/index')
  await sellers.tap('我出的钱')
  await sellers.sees('您交过')
  await sellers.tap(/您交过/)
  await sellers.sees('这里只有您自己交的钱')

  const { page, dialog, click } = await at('street', '/funds/lift/' + plan)
  const certificate = await download(page, '证明')
  assert.match(certificate, /测试甲、测试乙/)
  assert.doesNotMatch(certificate, /测试丙/)
  await inspect(page, 'payer-list')
  await click('查看凭证：1栋1单元301')
  await click('买卖双方另有约定')
  await fill(dialog.last(), { '测*甲': true, 理由: '买卖合同第五条' })
  await click('查看影响')
  await page.getByText('改归 测*甲').waitFor()
  await inspect(page, 'payer-agreed')
  await click('提交复核')
  await page.getByText('已提交，另一名工作人员').waitFor()
  await inspect(page, 'payer-vouchers')
  const { items } = await call(second, 'GET', '/endings?of=' + home)
  await call(second, 'POST', `/endings/${items[0].id}/confirm`)

  await sellers.revisit('me/money')
  await sellers.tap(/还差/)
  await sellers.sees('看出资证明')
  const buyers = await phone(t, buyer)
  await buyers.go('lift/pay?id=' + plan)
  await buyers.sees('这笔钱由原房主出')
})
