// The renewal's sub-packages on WeChat's simulator, entered from the home screen.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as made from '../phone/renewal-world.mjs'
import { ask } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

const place = await made.stairwell('纺织厂宿舍', 0)
const plan = await made.liftPlan(place)

async function follow(t, { openid }, ...buttons) {
  const p = weapp(t, openid)
  p.go('home/index')
  for (const button of buttons) await p.tap(button)
  return p
}
const lastCall = (p, name) => p.until(name, () => p.calls.findLast((call) => call.name === name))

test('a tenant sees the work of the day, enlarges a picture and dials the builder', async (t) => {
  const p = await follow(t, await made.residentOf(place.homes[1].id, 'tenant'), '小区改造')
  await p.sees('单元门口挖沟')
  await p.tap('施工队')
  assert.equal((await lastCall(p, 'makePhoneCall')).phoneNumber, '0857-7200001')
  await p.tap(p.buttons().find((words) => words.includes('的照片')))
  assert.match((await lastCall(p, 'previewImage')).urls[0], /\/works\/files\/\w+\?key=/)
  await p.tap('改造的钱')
  await p.sees('钱从哪里来')
  await p.tap('知道了')
  await p.tap('自愿出一份')
  await p.tap('出力')
  await p.sees('您能帮什么忙')
  p.type('我是电工，可以帮三天')
  await p.tap('告诉社区')
  await p.sees('等社区确认')
})

test('an owner consents to the occupied part', async (t) => {
  const owner = await made.residentOf(place.homes[0].id)
  const p = await follow(t, owner, '我们单元的电梯', '去回话', '同意占用', '确定同意')
  await p.sees('记下了，您家同意占用')
  assert.equal((await ask('GET', `/lift-plans/${plan.id}/my-share`, undefined, owner.token)).consent.accept, true)
})

test('an owner answers the one question about her share with one tap', async (t) => {
  const payer = await made.payerOf(plan, 0)
  const p = await follow(t, payer, '我们单元的电梯', '去说愿不愿意')
  await p.sees('您家愿意出吗？')
  await p.tap('愿意')
  await p.sees('记下了，您家愿意出')
  assert.equal((await ask('GET', '/pledges', undefined, payer.token)).items[0].amount_fen, payer.share)
})

test('a scrutineer confirms a paper, and looks at the past', async (t) => {
  const checker = await made.scrutineer()
  const before = (await checker.papers()).length
  const p = await follow(t, checker, `${before}张纸质票`, '一样', '提交：一样')
  await p.sees(before > 1 ? `还有${before - 1}张` : '您确认了1张')
  assert.equal((await checker.papers()).length, before - 1)
  p.go('home/index')
  await p.tap('往期')
  await p.sees('临江花园改造动员会')
})
