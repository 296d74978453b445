// The paying page: an owner pays without retyping, says so, and her son reads the same bill.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { passLiftVote } from './lift-vote.mjs'
import * as made from './renewal-world.mjs'
import { ask, phone } from './world.mjs'

const permissions = ['clipboard-read', 'clipboard-write']
const readClipboard = (p) => p.page.evaluate(() => navigator.clipboard.readText())

async function assertOnFirstScreen(p, words) {
  const box = await p.page.locator('.phone:visible .page').getByText(words).first().boundingBox()
  const foot = await p.page.locator('.foot:visible').boundingBox()
  assert.ok(box.y >= 0 && box.y + box.height <= foot.y, `${words} ends at ${box.y + box.height}, below ${foot.y}`)
}

test('no yearly 0 is promised, signing leads to the bill, and each part of it copies with one tap', async (t) => {
  const { plan, homes } = await made.liftWithAccount()
  await passLiftVote(made.asClerk, plan)
  const owner = await made.residentOf(homes[5].id)
  const p = await phone(t, owner.openid, { size: { width: 360, height: 568 }, permissions })
  await p.go('lift/share?id=' + plan.id)
  await p.sees('以后每年出多少，还没有估算')
  await p.go('lift/sign?id=' + plan.id)
  await p.sees('多少还没有估算')
  await p.sees(/^\s*6户都签了才生效\s*$/) // the bill follows at once
  await p.tap('我签字')
  await p.tap('确定签字')
  await p.closePanel()
  await p.sees('签好了')
  const [pledge] = (await ask('GET', '/pledges', undefined, owner.token)).items
  await assertOnFirstScreen(p, '50,000元')
  await assertOnFirstScreen(p, pledge.remit_code)

  await made.enterReceipt(pledge.id, 100_050)
  const copies = {
    户名: made.ACCOUNT.holder,
    某某银行: made.ACCOUNT.bank,
    账号: '6200000000000000019',
    '48,999.50元': '48999.50',
    备注: pledge.remit_code,
  }
  for (const large of [false, true]) {
    await p.page.evaluate((value) => localStorage.setItem('gongdi.large', value), large)
    await p.revisit('lift/pay?id=' + pledge.id)
    for (const [name, text] of Object.entries(copies)) {
      await p.tap(name)
      await p.button(name).getByText('已复制').waitFor()
      assert.equal(await readClipboard(p), text)
    }
    assert.equal(await p.page.locator('.phone.large').count(), large ? 1 : 0)
  }
})

test('the bill goes to a child, a relative reads it, and 我交了 rests it until it is entered', async (t) => {
  const { owner, son, pledge, page } = await made.billedForLift()
  const [{ telephone }] = (await ask('GET', '/me', undefined, owner.token)).bindings
  const hers = await phone(t, owner.openid, { permissions })
  await hers.go(page)
  await hers.tap('发给孩子')
  await hers.sees('粘贴')
  const text = await readClipboard(hers)
  for (const part of ['50,000元', '6200000000000000019', pledge.remit_code, telephone])
    assert.ok(text.includes(part), text)
  await hers.tap('知道了')

  const his = await phone(t, son.openid)
  await his.go('home/index')
  await his.tap(/看怎么交钱|房主要交/)
  await his.sees('这是房主要交的钱')
  await his.sees(pledge.remit_code)
  assert.equal(await his.button(/^\s*我交了/).count(), 0)

  await hers.tap('我交了')
  await hers.tap('按错了')
  await hers.tap('我交了')
  await hers.sees('记下了，等社区查账')
  await his.revisit('home/index')
  await his.sees('房主说交了，等社区查账')

  await made.enterReceipt(pledge.id, pledge.amount_fen)
  await hers.revisit('home/index')
  await hers.tap('正在核对')
  await hers.sees('不用再交一次')
})

test('a collection has two answers, and either can be changed', async (t) => {
  const owner = await made.askedToContribute()
  const p = await phone(t, owner.openid)
  await p.go(owner.page)
  await p.tap('愿意出800.50元')
  await p.sees('请到社区交')
  assert.equal(await p.button('公积金').count(), 0)
  await p.tap('这笔钱怎么算的')
  await p.tap('这次不出')
  await p.sees('记下了，您家这次不出')
  const { next, payments } = await ask('GET', '/me/home', undefined, owner.token)
  assert.deepEqual([next.filter((step) => step.amount_fen), payments], [[], []])
  await p.tap('改主意了')
  await p.sees('请到社区交')
})
