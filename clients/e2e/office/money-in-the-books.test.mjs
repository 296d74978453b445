// Money that is paid twice, labour, a withdrawn lift and finished works, on the console and on the phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openOwner } from '../install/owner.mjs'
import * as made from '../phone/renewal-world.mjs'
import { paidLift, passedLift } from '../phone/settled-lift.mjs'
import { ask, office } from '../phone/world.mjs'
import { findEntry, typeDoor } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const { asClerk, dayAhead } = made
const at = deskOf('street', 'community')
const asColleague = async (method, path, body) => ask(method, '/staff' + path, body, await office('community'))
const pageOf = (plan) => `/lifts/${plan.unit_id}?plan=${plan.id}`
const ACCOUNT = { 户名: '共管户', 开户行: '测试银行', 账号: '6200000000000001' }

async function bookAll(purposeId) {
  const { items } = await asColleague('GET', '/receipts?purpose_id=' + purposeId)
  for (const { id } of items) await asColleague('POST', `/receipts/${id}/check`)
}

async function signedLift() {
  const { plan, payers } = await passedLift()
  for (const payer of payers) {
    await made.sign(plan, payer)
    payer.pledge = (await ask('GET', '/pledges', undefined, payer.token)).items[0]
  }
  return { plan, payers }
}

/** Names the account in the open form, and has the colleague check it on the same page. */
async function nameAndCheckAccount(clerk, address, picture, more = {}) {
  await fill(clerk.page, { ...ACCOUNT, ...more })
  await clerk.send('提交复核')
  await clerk.page.getByText('尚未核对，住户看不到').waitFor()
  assert.ok(clerk.page.url().endsWith(address))
  const colleague = await at('community', address)
  await colleague.page.getByRole('button', { name: /^账户无误/ }).waitFor()
  await inspect(colleague.page, picture)
  await colleague.click(/^账户无误/)
  await colleague.page.getByText('收款账户已复核').waitFor()
}

test('too much and a second payment are booked, and their refunds are offered once', async (t) => {
  const { plan, payers } = await signedLift()
  const clerk = await at('street', pageOf(plan) + '&do=collect_payments')
  const { page, click, send } = clerk
  await page.getByRole('link', { name: '登记收款账户' }).click()
  await nameAndCheckAccount(clerk, pageOf(plan), 'lift-account-check', { 交款期限: dayAhead(20) })
  await typeDoor(page, '101')
  await page.keyboard.type('60149.18')
  await findEntry(page).getByLabel('确实收了 60,149.18 元').check()
  await page.keyboard.press('Enter')
  await findEntry(page).getByText('已登记 ').waitFor()

  const { id, remit_code: code } = payers[1].pledge
  const rows = [1, 2].map((n) => `${dayAhead(0)},90000,某亲戚,${code},${id}${n}`)
  const list = ['交易日期,收入金额,对方户名,交易地点/附言,流水号', ...rows].join('\n')
  await at('street', '/funds/bank-list')
  const file = { name: '流水.csv', mimeType: 'text/csv', buffer: Buffer.from(list) }
  await page.getByLabel(/^银行流水/).setInputFiles(file)
  await click('读取')
  await page.getByRole('button', { name: '登记 1 笔到账' }).waitFor()
  await page.getByLabel('比应出多 90,000.00 元，照实登记').check()
  await inspect(page, 'bank-twice')
  await click('登记 2 笔到账')
  await page.getByText('登记成功').waitFor()
  await bookAll(plan.id)

  await at('street', pageOf(plan))
  await page.getByText('下一步：退还多交的钱').waitFor()
  assert.match(await page.getByRole('region', { name: '资金' }).innerText(), /240,149.18[^]*多交\s+90,149.18/)
  await inspect(page, 'lift-overpaid')
  const owner = await openOwner(t, payers[1].openid, 'overpaid')
  await owner.sees('电梯的钱交多了，该退给您家90,000元')
  await owner.begin('看电梯的账', 'refund')
  await owner.reads('您家多交了，应退90,000元', 'claim')

  await at('street', '/funds/lift/' + plan.id)
  await click('退还：1栋1单元102')
  await send('登记')
  await page.getByText('退还 90,000.00 元待复核').waitFor()
  assert.equal(await page.getByRole('button', { name: '退还 90,000.00 元', exact: true }).count(), 0)
  await page.getByText('退还 90,000.00 元待复核').scrollIntoViewIfNeeded()
  await inspect(page, 'refund-waits')

  // The other excess is refunded elsewhere while the form is open.
  await click('退还 149.18 元')
  const refund = { amount_fen: 149_18, received_on: dayAhead(0), source: 'cash' }
  await asClerk('POST', `/pledges/${payers[0].pledge.id}/refunds`, refund)
  await bookAll(plan.id)
  await page.getByRole('dialog').getByRole('button', { name: '登记', exact: true }).click()
  await page.getByText('已经退还了 149.18 元').waitFor()
  await inspect(page, 'refund-twice')
  await click('返回')
  await page.getByRole('button', { name: '退还 149.18 元' }).waitFor({ state: 'detached' })
  await page.getByRole('region', { name: '资金' }).getByText('已退 90,149.18').first().scrollIntoViewIfNeeded()
  await inspect(page, 'refunded')
})

test('a withdrawn lift shows its reason and the refund on the home screen', async (t) => {
  const { plan, payers } = await signedLift()
  for (const payer of payers) await made.receive(payer.pledge.id, payer.share)
  await made.spend({ type: 'lift', id: plan.id }, '勘察设计费', 60_000_00)
  const withdrawal = [`/lift-plans/${plan.id}/withdraw`, { reason: '地下的燃气管线迁不了' }]
  await assert.rejects(asClerk('POST', ...withdrawal), /second_person_needed/)
  await asColleague('POST', ...withdrawal)

  const owner = await openOwner(t, payers[0].openid, 'withdrawn')
  await owner.reads('电梯方案撤回了，估计退您家48,000元', 'home')
  assert.equal(await owner.page.getByText('想装电梯吗').count(), 0)
  await owner.tap('原因：地下的燃气管线迁不了')
  await owner.reads('还想装电梯', 'lift')
  await owner.begin('看电梯的账', 'refund')
  await owner.reads('社区先算账，再退钱', 'refund')
  await owner.sees('地下的燃气管线迁不了')
})

test('a settled lift without steps says in one statement what it lacks', async () => {
  const { plan } = await paidLift()
  const path = `/lift-plans/${plan.id}/settlements`
  const { id } = await asClerk('POST', path, { reason: '竣工结算' })
  await asColleague('POST', `${path}/${id}/confirm`, {})
  const { page } = await at('street', pageOf(plan))
  await page.getByText(/账已结清，还缺：.*施工/).waitFor()
  assert.doesNotMatch(await page.locator('main').innerText(), /没有待办的步骤/)
  await inspect(page, 'lift-done-lacking')
  await page.getByRole('link', { name: '补登手续' }).click()
  await page.getByRole('region', { name: '报批的手续' }).getByLabel('安装告知的办结日期').waitFor()
})

test('labour is in no balance, and after the works the rest is to be accounted for', async (t) => {
  const estate = await makeEstate(await office(), '记账')
  const scope = { type: 'estate', id: estate.id }
  const scheme = await asClerk('POST', '/schemes', {
    scope,
    title: '屋面改造方案',
    coverage: '全部楼栋',
    focus: '屋面',
    starts_on: dayAhead(1),
    ends_on: dayAhead(90),
    contents: [{ code: 'roof', quantity_hundredths: 1200_00, estimate_fen: 384_000_00 }],
    funds: [
      { source: 'fiscal', ground: 'public_infrastructure', amount_fen: 372_000_00 },
      { source: 'cash', amount_fen: 12_000_00 },
    ],
  })
  await asClerk('POST', `/schemes/${scheme.id}/publish`)
  const terms = { scope, title: '屋面防水', basis: 'per_home', amount_fen: 2000_00, due_on: dayAhead(5) }
  const { id } = await asClerk('POST', '/collections', terms)
  await asClerk('POST', `/collections/${id}/publish`)
  for (const [i, payment] of [{ amount_fen: 1682_00 }, { amount_fen: 626_00, source: 'in_kind' }].entries()) {
    const path = `/collections/${id}/homes/${estate.homes[i].id}/receipts`
    await asClerk('POST', path, { ...payment, received_on: dayAhead(0) })
  }
  await bookAll(estate.id)
  const clerk = await at('street', '/funds/collections/' + id)
  const { page, send } = clerk
  await page.getByRole('link', { name: '登记收款账户' }).click()
  await nameAndCheckAccount(clerk, '/funds/collections/' + id, 'collection-account-check')
  await at('street', '/funds/estate/' + estate.id)
  await page.getByText(/结余 1,682.00 元.*折价 626.00 元/).waitFor()
  await inspect(page, 'ledger-labour')

  const owner = await openOwner(t, (await made.residentOf(estate.homes[0].id)).openid, 'works-money')
  const readMoney = async (words, picture) => {
    await owner.revisit('renewal/funds?id=' + estate.id)
    await owner.reads(words, picture)
    return (await owner.page.locator('body').innerText()).replace(/\s/g, '')
  }
  assert.match(await readMoney('出工、出物折合626元', 'before'), /账上还剩1,682.00元.*整个改造的钱.*一共384,000.00元/)
  const dates = { started: { actual: dayAhead(0) }, finished: { actual: dayAhead(0) } }
  await asClerk('POST', '/projects', { estate_id: estate.id, batch_year: Number(dayAhead(0).slice(0, 4)), dates })
  assert.doesNotMatch(await readMoney('社区还没有登记这些钱花到哪里', 'after'), /已经花了|没有花钱|账上还剩/)

  await at('street', '/today')
  const tasks = page.getByRole('link', { name: '去办理：改造已完工，居民出的钱待登记去向' })
  await tasks.and(page.locator(`[href*="${estate.id}"]`)).click()
  await fill(page, { 金额: '1682', 收款方: '某建筑公司', 发票或者流水号: '发票1', 支出用途: '屋面防水工程款' })
  await send('登记')
  await bookAll(estate.id)
  assert.match(await readMoney('屋面防水工程款', 'recorded'), /已经花了1,682.00元账上还剩0.00元/)
})
