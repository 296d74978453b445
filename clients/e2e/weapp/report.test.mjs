// A report with its place, a number and a conversation, on WeChat's simulator.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, login, makePerson, office } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

test('somebody unbound picks an estate, leaves a landline, denies a danger and adds a photo', async (t) => {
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
  await p.tap('交上去')
  await p.sees('现在有人有危险吗？')
  await p.tap('没有')
  await p.tap('按平常的事交上去')
  await p.tap('补充情况')
  await p.sees('还有什么要说的？')
  await p.tap('拍张照片')
  await p.sees('传好了')
  await p.tap('交上去')
  await p.sees('您补充了情况')

  const [{ id }] = (await ask('GET', '/complaints', undefined, await login(openid))).items
  const filed = await ask('GET', '/staff/complaints/' + id, undefined, await office())
  assert.deepEqual([filed.estate, filed.danger, filed.suspected_danger], ['临江花园', undefined, 'gas'])
  assert.equal(filed.steps.at(-1).file_ids.length, 1)
  const { phone } = await ask('POST', `/staff/complaints/${id}/reveal`, { reason: '核实' }, await office())
  assert.equal(phone, '08577200000')
})
