// After a lift's vote has passed, owners sign or refuse from the home screen.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asClerk } from './renewal-world.mjs'
import { passedLift } from './settled-lift.mjs'
import { phone } from './world.mjs'

const { plan, payers } = await passedLift()
const readHomes = async () => (await asClerk('GET', `/lift-plans/${plan.id}/agreement`)).homes

test('an owner signs in four taps, and reads her sum and the terms first', async (t) => {
  const p = await phone(t, payers[0].openid)
  await p.go('home/index')
  await p.tap('去签字')
  await p.sees('请先看协议')
  assert.match(await p.page.locator('.phone:visible').innerText(), /您家出\s*60,000[^]*按出资比例共有[^]*造价合计/)
  for (const words of ['看完了', '我签字', '提交：我签字']) await p.tap(words)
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
  for (const words of ['去签字', '看完了', /^\s*不签/, '提交：不签']) await p.tap(words)
  await p.sees('记下了，您家不签')
  assert.ok((await readHomes())[1].refused)
  await p.tap('好了')
  await p.sees('我们单元的电梯')
  await p.settled()
  assert.equal(await p.button('去签字').count(), 0)
  for (const words of ['我们单元的电梯', '改主意了', '看完了', '我签字', '提交：我签字']) await p.tap(words)
  await p.sees('签好了')
  assert.ok((await readHomes())[1].signed)
})

test('after the vote the share leads to signing, and nobody is asked whether they are willing', async (t) => {
  const p = await phone(t, payers[2].openid)
  await p.go('home/index')
  for (const words of ['我们单元的电梯', '这笔钱怎么算的', '去看协议、签字']) await p.tap(words)
  await p.sees('请先看协议')
  await p.go('lift/pledge?id=' + plan.id)
  await p.sees('投票已经结束了')
  await p.tap('下一件：去签字')
  await p.sees('请先看协议')
})
