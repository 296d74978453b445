// After a lift's vote has passed, owners sign or refuse from the home screen.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { savePicture } from '../pictures.mjs'
import { passLiftVote } from './lift-vote.mjs'
import { asClerk, residentOf, sign } from './renewal-world.mjs'
import { passedLift } from './settled-lift.mjs'
import { ask, office, phone } from './world.mjs'

const { plan, payers } = await passedLift()
const readHomes = async () => (await asClerk('GET', `/lift-plans/${plan.id}/page`)).agreement.homes
const shownText = (p) => p.page.locator('.phone:visible').innerText()
const size = { width: 375, height: 667 }
const TERMS = {
  title: '均摊',
  cost_fen: 43_894_738,
  subsidy: { mode: 'fixed', amount_fen: 10_000_000 },
  sharing: { mode: 'equal' },
  running: { yearly_fen: 442_104 },
  clauses: ['一楼住户不承担电费。'],
}

/** planLift returns a new stairwell's plan, on which nobody has voted, and the owner of its top home. */
async function planLift(more) {
  const { units, homes } = await makeEstate(await office(), '协议')
  const made = await asClerk('POST', '/lift-plans', { unit_id: units[0].id, ...TERMS, ...more })
  return { plan: made, owner: await residentOf(homes[5].id), page: 'lift/sign?id=' + made.id }
}

test('an owner signs in three taps from the home screen, after five plain lines', async (t) => {
  const p = await phone(t, payers[0].openid)
  await p.go('home/index')
  await p.tap('去签字')
  await p.sees('3户都签了才生效，现在不用交钱')
  assert.match(await shownText(p), /您家出\s*60,000[^]*每年[^]*装好登记后才发[^]*都要您再同意[^]*跟着房子走/)
  await p.tap('我签字')
  await p.sees('3户签齐以前，还可以收回')
  assert.ok(!(await readHomes())[0].signed)
  await p.tap('确定签字')
  assert.equal(p.taps, 3)
  await p.sees('签好了')
  assert.ok((await readHomes())[0].signed)
  await p.closePanel()
  await p.tap('办到哪一步')
  await p.sees('现在：签字')
  await p.sees('已签1户，还差2户')
})

test('the message leads to signing; a refusal ends the asking, and can be changed', async (t) => {
  const p = await phone(t, payers[1].openid)
  await p.go('inbox/index')
  for (const words of ['去签字', /^\s*不签/, '确定不签']) await p.tap(words)
  await p.sees('记下了，您家不签')
  assert.ok((await readHomes())[1].refused)
  await p.tap('好了')
  await p.sees('我们单元的电梯')
  await p.settled()
  assert.equal(await p.button('去签字').count(), 0)
  for (const words of ['我们单元的电梯', '改主意了', '我签字', '确定签字']) await p.tap(words)
  await p.sees('签好了')
  assert.ok((await readHomes())[1].signed)
})

test('after the vote the share leads to signing, and nobody is asked whether they are willing', async (t) => {
  const p = await phone(t, payers[2].openid)
  await p.go('home/index')
  for (const words of ['我们单元的电梯', '方案、投票和协议', '去看协议、签字']) await p.tap(words)
  await p.sees('只差您家了，签了就不能收回')
  await p.go('lift/wish?id=' + plan.id)
  await p.sees('投票已经结束了')
  await p.tap('下一件：去签字')
  await p.sees('只差您家了，签了就不能收回')
})

test('the agreement is one screen, and its full text is one tap away in its own order', async (t) => {
  const { plan, owner, page } = await planLift()
  await passLiftVote(asClerk, plan)
  const p = await phone(t, owner.openid, { size, voice: true })
  await p.go(page)
  await p.sees('一楼住户不承担电费。')
  await savePicture(p.page, 'sign-lines')
  assert.ok(await p.page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), 'it scrolls')
  await p.tap('看协议全文')
  await p.sees('本版指纹')
  assert.match(await shownText(p), /一、方案[^]*二、分摊[^]*三、约定[^]*另行同意[^]*四、补充条款[^]*五、签署/)
  for (const words of ['看完了', '我签字']) await p.tap(words)
  await p.sees('签了字，就是答应出')
  await savePicture(p.page, 'sign-sheet')
  for (const words of ['再想想', '大字']) await p.tap(words)
  await savePicture(p.page, 'sign-lines-large', { fullPage: true })
  await p.tap('我签字')
  await savePicture(p.page, 'sign-sheet-large')
  await p.tap('再想想')
  assert.equal((await ask('GET', `/lift-plans/${plan.id}/my-share`, undefined, owner.token)).agreement, undefined)
})

test('long added clauses push the buttons down', async (t) => {
  const { plan, owner, page } = await planLift({ clauses: Array(4).fill('夜间十一点以后停运。'.repeat(10)) })
  await passLiftVote(asClerk, plan)
  const p = await phone(t, owner.openid)
  await p.go(page)
  await p.sees('夜间十一点')
  const clause = await p.page.getByText('夜间十一点').last().boundingBox()
  assert.ok((await p.button('我签字').boundingBox()).y > clause.y + clause.height)
})

test('before the vote nobody is offered to sign, and an old address still takes a signature back', async (t) => {
  const { plan, owner, page } = await planLift()
  const p = await phone(t, owner.openid, { size })
  await p.go(page)
  await p.sees('先投票，通过了再签字')
  assert.equal(await p.button('我签字').count(), 0)
  await sign(plan, owner)
  await p.go('lift/sign?id=' + plan.id)
  for (const words of ['收回签字', '确定收回']) await p.tap(words)
  await p.sees('签字收回了')
  assert.ok((await asClerk('GET', `/lift-plans/${plan.id}/page`)).agreement.homes[5].refused)
})

test('one signs only the version that was shown', async (t) => {
  const { plan, owner, page } = await planLift()
  await passLiftVote(asClerk, plan)
  const readShare = () => ask('GET', `/lift-plans/${plan.id}/my-share`, undefined, owner.token)
  const p = await phone(t, owner.openid)
  await p.page.route('**/my-share*', (r) => r.abort(), { times: 1 })
  await p.go(page)
  for (const words of ['再试一次', '看协议全文', '看完了', '我签字']) await p.tap(words)
  const clause = '<b>一楼</b>免交电费。'
  await asClerk('PUT', '/lift-plans/' + plan.id, { ...TERMS, clauses: [clause], reason: '协商一致' })
  await ask('POST', `/staff/lift-plans/${plan.id}/revision/confirm`, {}, await office('community'))
  await passLiftVote(asClerk, plan)
  await p.tap('确定签字')
  await p.sees('协议改过了，请重新看')
  await p.sees(clause)
  assert.equal((await readShare()).agreement, undefined)

  await p.tap('看协议全文')
  await p.sees('第 2 版')
  const shown = await shownText(p)
  const { blocks } = await ask('GET', `/lift-plans/${plan.id}/agreement`, undefined, owner.token)
  for (const words of blocks.flatMap((block) => block.text ?? block.rows.flat()))
    assert.ok(shown.includes(words), words)
  for (const words of ['看完了', '我签字', '确定签字']) await p.tap(words)
  await p.sees('签好了')
  const { agreement } = await readShare()
  assert.equal(agreement.agreement_version, 2)
  assert.ok(shown.includes('本版指纹：' + /digest=(\w+)/.exec(agreement.receipt.text)[1]))
})
