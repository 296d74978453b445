// Personal data is given only with a tap that says 同意, beside the texts and a way to refuse.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { freeVoter, makePerson, openMotion, ownerBound } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

const count = (p, name) => p.calls.filter((call) => call.name === name || call.url?.endsWith(name)).length

async function openForm(t, chosen, query = '') {
  const [home] = (await freeVoter((await openMotion()).id)).properties
  const p = weapp(t, makePerson(), chosen)
  p.go(`bind/name?home=${home.id}&label=101${query}`)
  return p
}

test('a newcomer reads all three texts and refuses, and nothing is agreed or sent', async (t) => {
  const p = await openForm(t)
  await p.sees('加密保存')
  await p.tap('先看条款')
  await p.sees('条款有三份')
  await p.sees('房主可以在纸上填')
  await p.tap('用户服务协议')
  await p.sees('不等于答应出钱')
  assert.doesNotMatch(p.words(), /谁在处理您的个人信息/)
  await p.tap('看完了')
  await p.tap('个人信息保护告知')
  await p.sees('谁在处理您的个人信息')
  await p.tap('看完了')
  await p.tap('隐私保护指引')
  await p.until("WeChat's guide", () => count(p, 'openPrivacyContract'))
  await p.tap('看完了，返回')
  await p.tap('不同意条款')
  assert.match(await p.dialog(), /在纸上填/)
  await p.sees('先找到您家')
  assert.equal(p.hasAgreed(), false)
  assert.equal(count(p, '/me/bindings'), 0)
})

test('the last step of finding her home asks one question, with 是 and 不是', async (t) => {
  const p = await openForm(t)
  await p.sees('的房主吗')
  const controls = () => p.buttons().filter((words) => !/返回|朗读|大字/.test(words))
  assert.deepEqual(
    controls().map((words) => words.trim().slice(0, 4)),
    ['先看条款', '不同意条', '是，并同', '不是'],
  )
  await p.tap('不是')
  await p.sees('您是这家的什么人')
  assert.doesNotMatch(p.words(), /我是房主/)
  await p.tap('‹ 返回')
  await p.tap('是，并同意条款') // and she does not give her number
  await p.sees('请留个姓名')
})

test('a guide that does not open says so', async (t) => {
  const p = await openForm(t, { fails: { openPrivacyContract: { errMsg: 'openPrivacyContract:fail' } } })
  await p.tap('先看条款')
  await p.tap('隐私保护指引')
  assert.match(await p.dialog(), /指引没有打开/)
})

test('after a typed binding WeChat does not ask again before a photo', async (t) => {
  const p = await openForm(t, undefined, '&typed=1')
  await p.sees('这6位数不保存')
  p.type('赵测试', 0)
  p.type('123456', 1)
  assert.equal(p.hasAgreed(), false)
  await p.tap('同意条款，核对')
  await p.sees('请留个电话')
  for (const words of ['先不填', '好了', '反映问题', '拍张照片']) await p.tap(words)
  await p.sees('1张照片')
  assert.equal(count(p, 'privacyPanel'), 0)
})

test("a stranger who refuses WeChat's panel still sends a danger with one tap", async (t) => {
  const p = weapp(t, makePerson(), { refusesPrivacy: true })
  p.go('report/say')
  await p.sees('先看条款')
  await p.tap('拍张照片')
  assert.match(await p.dialog(), /隐私提示/)
  await p.tap('我来打字')
  await p.sees('写下出了什么事')
  p.type('楼道里有很浓的煤气味')
  await p.tap('同意条款，交上去')
  await p.until('the report', () => count(p, '/complaints'))
  await p.sees('119')
  assert.equal(count(p, '/public/privacy'), 0)
})

test('a bound owner is not asked again', async (t) => {
  const p = weapp(t, (await ownerBound((await openMotion()).id)).openid)
  p.go('home/index')
  await p.sees('去投票')
  await p.tap('反映问题')
  await p.sees('我来打字')
  assert.doesNotMatch(p.words(), /条款/)
  await p.tap('我来打字')
  await p.sees('交上去')
  assert.doesNotMatch(p.words(), /条款/)
})
