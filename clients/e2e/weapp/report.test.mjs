// A report with its place, a number and a conversation, on WeChat's simulator.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findLateCase } from '../phone/late-case.mjs'
import { ask, login, makePerson, office, openMotion, ownerBound } from '../phone/world.mjs'
import { learned, templatesAsked, weapp } from './phone.mjs'

const findDialled = (p) => p.until('a call', () => p.calls.find((c) => c.name === 'makePhoneCall')?.phoneNumber)

test('somebody unbound picks an estate, leaves a landline, reports gas, answers and adds a photo', async (t) => {
  const openid = makePerson()
  const p = weapp(t, openid)
  p.go('report/say')
  await p.tap('我来打字')
  await p.tap('在哪里')
  await p.tap('临江花园')
  await p.tap('可以给我打电话')
  await p.sees('您的电话')
  p.type('楼道里闻到煤气味')
  p.type('08577200000', 1)
  await p.tap('同意条款，交上去')
  await p.sees('已经报给社区和街道')
  await p.tap('闻不到')
  await p.sees('您的回答记下了')
  await p.tap('看办到哪一步')
  await p.tap('补充情况')
  await p.sees('还有什么要说的？')
  await p.tap('拍张照片')
  await p.sees('传好了')
  await p.tap('交上去')
  await p.tap('看办到哪一步')
  await p.sees('您补充了情况')
  assert.deepEqual(templatesAsked(p), [])
  await p.tap('打开微信提醒')
  await p.until('the panel', () => templatesAsked(p).length)

  const [{ id }] = (await ask('GET', '/complaints', undefined, await login(openid))).items
  const filed = await ask('GET', '/staff/complaints/' + id, undefined, await office())
  assert.deepEqual([filed.estate, filed.danger, filed.suspected_danger], ['临江花园', 'gas', undefined])
  assert.equal(filed.steps.at(-1).file_ids.length, 1)
  const { phone } = await ask('POST', `/staff/complaints/${id}/reveal`, { reason: '核实' }, await office())
  assert.equal(phone, '08577200000')
})

test('an ordinary report is sent again after a failure, and messages are offered on leaving its case', async (t) => {
  let tries = 0
  const instead = (_, { url }) => (url.endsWith('/v1/complaints') && !tries++ ? { statusCode: 502 } : undefined)
  const p = weapp(t, makePerson(), { instead })
  p.go('report/check')
  await p.sees('写下出了什么事')
  p.type('楼道的灯坏了')
  await p.tap('同意条款，交上去')
  await p.sees('还没发出去，请打电话')
  await p.tap('再试一次')
  await p.sees('街道很快就看')
  await learned(p)
  assert.deepEqual(templatesAsked(p), [])
  await p.tap('知道了')
  await p.sees('1件正在办')
  assert.ok(templatesAsked(p).length)
})

test('a spoken report shows the numbers, and still waits for a clerk after 没有危险，好了', async (t) => {
  const owner = await ownerBound((await openMotion()).id)
  const p = weapp(t, owner.openid)
  p.go('report/say')
  await p.tap('按一下，说话')
  await new Promise((resolve) => setTimeout(resolve, 1200)) // a quicker second tap counts as one
  await p.tap('正在听，说完按一下')
  await p.sees('录音已经传上去了')
  await p.tap('交上去')
  await p.sees('录音交给社区了')
  await p.tap('打 119')
  assert.equal(await findDialled(p), '119')
  await p.tap('没有危险，好了')
  await p.sees('一步一步')

  const [{ id }] = (await ask('GET', '/complaints', undefined, owner.token)).items
  const { unchecked } = await ask('GET', '/staff/todo', undefined, await office())
  assert.equal(unchecked.find((c) => c.id === id).unchecked.kind, 'voice')
})

test('a late case dials the street', async (t) => {
  const { openid, late } = await findLateCase()
  const p = weapp(t, openid)
  p.go('report/case?id=' + late.id)
  await p.sees('已经超期')
  await p.tap('打给街道催一催')
  assert.equal(await findDialled(p), '0857-7200000')
})
