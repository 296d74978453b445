// What an office does a few times a year, sent from its screen to the end: money
// that goes back, a bank's list, co-owners who differ, a
// lift plan changed after homes have paid for it, and the seldom steps of a complaint.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { pressCaseButton } from '../county/steps.mjs'
import { today as day } from '../dates.mjs'
import { ask, bind, makePerson, openMotion, ownerBound } from '../phone/world.mjs'
import { bookOnly } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { openMoreTerms } from './tasks.mjs'
import { workbookOf } from './workbook.mjs'

const at = deskOf('street', 'community', 'department')
const cost = { cost_fen: 45_000_000, sharing: { mode: 'equal' } }
let token, second, estate, plan, homes
before(async () => {
  token = await logIn('street')
  second = await logIn('community')
  estate = (await call(token, 'GET', '/estates')).items.find((e) => e.name === '临江花园')
  const [unit] = (await call(token, 'GET', `/estates/${estate.id}/units`)).items
  plan = await call(token, 'POST', '/lift-plans', { unit_id: unit.id, title: '方案一', ...cost })
  homes = plan.shares.filter((h) => h.share_fen)
})

const pledge = (home) =>
  call(token, 'POST', '/pledges', { purpose: { type: 'lift', id: plan.id }, contributor: { type: 'household', property_id: home.property_id }, source: 'cash', amount_fen: home.share_fen })

test('a pledge is taken back, and its money goes back', async () => {
  const [home] = homes
  const { id } = await pledge(home)
  const receipt = await call(token, 'POST', `/pledges/${id}/receipts`, { amount_fen: 50_000, received_on: day, reference: '测试-先交' })
  await call(second, 'POST', `/receipts/${receipt.id}/check`)

  const street = await at('street', '/funds/lift/' + plan.id)
  await street.click('撤回出资：' + home.label)
  await street.dialog.getByText('还有 500.00 元要退还').waitFor()
  await street.send('撤回')
  await street.click('退还 500.00 元')
  await street.dialog.getByLabel('银行流水号').fill('测试-退还')
  await street.send('登记')
  const community = await at('community', '/funds')
  await bookOnly(community.page, '测试-退还')
  await at('street', '/funds/lift/' + plan.id)
  await street.page.getByRole('row', { name: new RegExp(home.label) }).getByText('已退还').waitFor()
})

test('each row of a bank’s list finds its pledge, and is booked by another person', async () => {
  const home = homes[1]
  await pledge(home)
  const { page, click } = await at('street', '/funds/bank-list')
  const amount = (home.share_fen / 100).toFixed(2)
  await page.getByLabel(/^银行流水/).setInputFiles(workbookOf('流水.xlsx', [
    ['交易日期', '收入金额', '支出金额', '对方户名', '附言', '交易流水号'],
    [day, amount, '', '代付人', home.label + '加装电梯', '测试-流水1'],
    [day, '1.00', '', '路人', '房租', '测试-流水2'],
  ]))
  await click('读取')
  await click('登记 1 笔到账')
  await page.getByText('登记成功').waitFor()
  const { items } = await call(second, 'GET', '/receipts')
  assert.equal(items.find((v) => v.reference === '测试-流水1').amount_fen, home.share_fen)
})

test('co-owners who differ sign a paper, and the office enters it', async () => {
  const vote = await openMotion()
  const owner = await ownerBound(vote.id)
  const path = `/motions/${vote.id}/ballots/${owner.voter.voter_id}`
  const [home] = owner.voter.properties
  const coOwner = await bind(makePerson(), home.id)
  await ask('PUT', path, { choice: 'agree' }, owner.token)
  await ask('POST', path + '/dispute', { reason: '我们还没有商量' }, coOwner)

  const { page } = await at('street', `/motions/${vote.id}?tab=conflicts`)
  const dispute = page.locator('form').filter({ hasText: '我们还没有商量' })
  await dispute.getByLabel('共有人协商结果').selectOption({ label: '不同意' })
  await dispute.getByRole('button', { name: '按书面意见登记' }).click()
  await page.getByText('待另一位同事核对这张票').waitFor()
  await call(second, 'POST', `/motions/${vote.id}/ballots/${owner.voter.voter_id}/confirm`, {})
  const { my_ballots: [ballot] } = await ask('GET', '/motions/' + vote.id, undefined, coOwner)
  assert.equal(ballot.choice, 'oppose')
})

test('a lift plan for which homes have paid changes only when a second person agrees', async () => {
  const receipt = await call(token, 'POST', `/pledges/${(await pledge(homes[2])).id}/receipts`, { amount_fen: 100, received_on: day, reference: '测试-定金' })
  await call(second, 'POST', `/receipts/${receipt.id}/check`)
  for (const [deed, title] of [['放弃修改', '方案一：改错了'], ['复核通过', '方案一：多修一个雨棚']]) {
    const street = await at('street', '/lifts/plans/' + plan.id)
    await openMoreTerms(street.page)
    await street.page.getByLabel('方案名称').fill(title)
    await street.page.getByLabel('总价').fill('460000') // a title alone is corrected at once
    await street.page.getByLabel('修改原因').fill('业主要求')
    await street.click('保存方案')
    await street.page.getByText('下一步：复核方案修改').waitFor()
    const community = await at('community', '/lifts/' + plan.unit_id)
    await community.page.getByRole('cell', { name: title }).waitFor()
    await community.click(deed)
    await community.page.getByText('方案修改待复核').waitFor({ state: 'detached' })
    assert.equal(await community.page.locator('.crumb', { hasText: title }).count(), deed === '放弃修改' ? 0 : 1)
  }
})

test('a complaint is refused, joined to another, given back, followed up and filed', async () => {
  const file = (text) => call(token, 'POST', '/complaints', { channel: 'call', estate_id: estate.id, text, name: '测试人', phone: '19900000008' })
  const steps = async (role, id) => {
    const { page } = await at(role, '/complaints/' + id)
    return async (name, words, more = {}) => {
      await pressCaseButton(page, name)
      const form = page.locator('form.step')
      for (const [label, value] of Object.entries(more)) {
        const field = form.getByLabel(label)
        await ((await field.evaluate((e) => e.tagName)) === 'SELECT' ? field.selectOption(value) : field.fill(value))
      }
      await form.locator('textarea').fill(words)
      await form.getByRole('button', { name, exact: true }).click()
      await form.waitFor({ state: 'detached' })
      await page.getByText(words).first().waitFor()
    }
  }

  const refused = await file('请帮忙照看一天小孩')
  await (await steps('street', refused.id))('不予受理', '不是街道办理的事', { 为什么不予受理: 'out_of_scope' })

  const [first, again] = [await file('门口的路灯坏了'), await file('门口路灯还是不亮')]
  await (await steps('street', again.id))('并入另一件', '同一盏灯', { 并入哪一件的编号: first.number })

  const street = await steps('street', first.id)
  await street('受理', '已经受理')
  await street('派单', '请去看看', { 承办单位: { label: '县水务局' } })
  const department = await steps('department', first.id)
  await department('退回', '路灯归县住建局管')
  const back = await steps('street', first.id)
  await back('派单', '请街道的电工去修', { 承办单位: { label: '鼓场街道办事处' } })
  await back('签收', '明天去')
  await back('答复居民', '灯换好了')
  await (await steps('community', first.id))('登记回访', '说亮了', { 回访结果: 'resolved' })
  await (await steps('street', first.id))('归档', '办结了')
  assert.equal((await call(token, 'GET', '/complaints/' + first.id)).status, 'archived')
})
