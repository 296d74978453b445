// A home is sold while a vote runs: the vote stays the seller's, and the phone and the console say so.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeThinList, publishPoll } from '../phone/names-only.mjs'
import { asClerk } from '../phone/renewal-world.mjs'
import { applyFor } from '../phone/requests.mjs'
import { ask, bind, makePerson, newNumber, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { fill, inDays, inspect, PICTURE, today } from './tasks.mjs'
import { openDoor, skipBatch } from './typing.mjs'

const at = deskOf('street', 'community')
const BUYER = '吴测试'
const size = { width: 375, height: 667 }

const sell = (home) =>
  asClerk('POST', `/properties/${home.id}/transfer`, {
    owners: [{ name: BUYER }],
    transferred_on: today,
    reason: '买卖',
  })

async function publishVote(t, estate) {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = { scope: { type: 'estate', id: estate.id }, kind: 'ordinary', title: '更换门禁', text: '是否同意？' }
  const { id } = await asClerk('POST', '/motions', { ...draft, ...time })
  t.after(() => asClerk('POST', `/motions/${id}/cancel`, { reason: '测试结束' }))
  return asClerk('POST', `/motions/${id}/publish`)
}

async function look(p, name) {
  await p.settled()
  await savePicture(p.page, 'sold-' + name)
}

test('a bound seller votes from her home screen, and is told when a correction removes her ballot', async (t) => {
  const { estate, homes } = await makeThinList()
  const [sellersId, buyersId] = [makePerson(), makePerson()]
  await bind(sellersId, homes[0].id, 'owner', '赵测试')
  const vote = await publishVote(t, estate)
  const countHeads = async () => (await asClerk('GET', `/motions/${vote.id}/tally`)).participating.heads
  await sell(homes[0])
  await bind(buyersId, homes[0].id, 'owner', BUYER)

  const seller = await phone(t, sellersId, { size })
  await seller.go('home/index')
  await seller.sees('去投票')
  await look(seller, 'home-bound')
  assert.equal(await seller.page.getByText('还差您的姓名').count(), 0)
  await seller.tap('去投票')
  await seller.tap(/^\s*同意/)
  await seller.tap('提交：同意')
  await seller.sees('投好了')
  assert.equal(await countHeads(), 1)

  const buyer = await phone(t, buyersId, { size })
  await buyer.go('motion/detail?id=' + vote.id)
  await buyer.sees('这次投票，由原来的房主投')

  const { page, dialog, click, send } = await at('street', '/motions/' + vote.id)
  const propose = async () => {
    await choose(page, '更多', '名册更正')
    await click('提出更正')
    await dialog.getByLabel('门牌', { exact: true }).fill(homes[0].label)
    await dialog.getByLabel('门牌', { exact: true }).press('Tab')
    await dialog.locator('option:not([disabled])').first().waitFor({ state: 'attached' })
    await fill(dialog, { 更正原因: '发布前已经过户', 证明材料: PICTURE })
    await send('提出')
  }
  await propose()
  await choose(page, '更多', '提前出结果')
  await dialog.getByText('现在还不能出结果').waitFor()
  await inspect(page, 'sold-seal')
  await dialog.getByRole('link', { name: '查看更正' }).click()
  await click('撤回')
  await fill(dialog, { 原因: '材料传错了' })
  await send('撤回')
  await propose()

  const colleague = await at('community', '/motions/' + vote.id)
  await colleague.click('复核无误，更正')
  await colleague.page.getByText('已经更正 1 次').waitFor()
  assert.equal(await countHeads(), 0)
  await seller.revisit('inbox/index')
  await seller.sees('原来投的票不再计入')
  await look(seller, 'inbox')
})

test('a seller who was never bound is sent to the paper, and its typist is told of the sale', async (t) => {
  const { estate, homes } = await makeThinList()
  const vote = await publishVote(t, estate)
  await sell(homes[0])
  const { openid } = await applyFor(homes[0].id, { name: '赵测试', relation: 'owner' })

  const seller = await phone(t, openid, { size })
  await seller.go('home/index')
  await seller.sees('这次仍由您投，请填纸票')
  await look(seller, 'home-paper')
  await seller.tap('看怎么投')
  await seller.sees('填好签名交回')
  await look(seller, 'paper')
  assert.equal(await seller.page.getByText('核实').locator('visible=true').count(), 0)

  const { page } = await at('street', `/motions/${vote.id}?do=enter_papers`)
  await skipBatch(page)
  await openDoor(page, homes[0].label)
  await page.getByText('新业主签的票和委托书不能计入').waitFor()
  await inspect(page, 'sold-paper')
})

test('in a poll the seller’s waiting answer is ticked, and the buyer’s cannot be', async () => {
  const { estate, homes } = await makeThinList()
  const poll = await publishPoll(estate)
  await sell(homes[0])
  for (const [name, choice] of Object.entries({ 赵测试: 'agree', [BUYER]: 'oppose' })) {
    const { id, token } = await applyFor(homes[0].id, { name, relation: 'owner', to_answer: true }, newNumber())
    await ask('PUT', `/me/bindings/${id}/answer`, { motion_id: poll.id, choice }, token)
  }

  const { page } = await at('street', '/waiting-answers?motion=' + poll.id)
  const buyers = page.getByRole('row', { name: /已过户/ })
  await buyers.getByText('这一份不能计入').waitFor()
  assert.ok(await buyers.getByRole('checkbox').isDisabled())
  assert.ok(await page.getByLabel('赵测试').isChecked())
  await inspect(page, 'sold-answers')
})
