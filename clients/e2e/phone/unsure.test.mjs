// Somebody who taps twice, closes the app in the middle, opens it without a line, or comes back long after.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, formMotion, freeVoter, makePerson, office, openMotion, ownerBound, phone } from './world.mjs'

test('two taps on 提交 are one ballot', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const p = await phone(t, owner.openid)
  await p.go('motion/detail?id=' + motion.id)
  await p.choose(/^\s*同意/)
  await p.button('提交：同意').evaluate((button) => (button.click(), button.click()))
  await p.tap('拒绝')
  await p.sees('投好了')
  const { kept } = await ask('GET', '/me/data', undefined, owner.token)
  assert.equal(kept.ballots.length, 1)
})

test('a form or a report that was begun goes on where the app was closed', async (t) => {
  const motion = await formMotion()
  const owner = await ownerBound(motion.id)
  const p = await phone(t, owner.openid)
  await p.go('motion/detail?id=' + motion.id)
  await p.tap(/^\s*同意/)
  await p.tap('屋面修缮')
  await p.tap('下一题')
  await p.sees('第3题，共3题')
  await p.go('motion/detail?id=' + motion.id)
  await p.sees('第3题，共3题')
  await p.tap('这题不答')
  await p.sees('屋面修缮')

  await p.go('report/check')
  await p.type('楼道的灯坏了')
  await p.go('report/check')
  await p.page.waitForFunction(() => [...document.querySelectorAll('textarea')].some((e) => e.value === '楼道的灯坏了'))
})

test('a vote that ended early says which day it ended, also after the day on which it should have', async (t) => {
  const motion = await formMotion()
  const owner = await ownerBound(motion.id)
  await ask('POST', `/staff/motions/${motion.id}/close`, { reason: '都投了' }, await office())
  const p = await phone(t, owner.openid)
  await p.page.clock.setFixedTime(Date.now() + 60 * 86_400_000)
  const today = new Date(Date.now() + 8 * 3_600_000)
  await p.go('motion/detail?id=' + motion.id)
  await p.sees(`${today.getUTCMonth() + 1}月${today.getUTCDate()}日提前结束，票已经数完`)
})

test('a page that is opened without a line says so, and opens by itself when the line is back', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const { items } = await ask('GET', '/notices', undefined, owner.token)
  const [survey] = (await ask('GET', '/surveys', undefined, owner.token)).items
  const [{ estate_id: estate, building, unit }] = (await ask('GET', '/me', undefined, owner.token)).bindings
  const pages = [
    'home/index', 'door/index?scene=m:' + motion.id, 'motion/detail?id=' + motion.id, 'motion/result?id=' + motion.id, 'motion/conflict?id=' + motion.id,
    'motion/dispute?id=' + motion.id, 'notice/detail?id=' + items[0].id, 'survey/fill?id=' + survey.id, 'text/index?motion=' + motion.id, 'text/privacy',
    'bind/stair', `bind/door?estate=${estate}&building=${encodeURIComponent(building)}&unit=${encodeURIComponent(unit)}`, 'help/ask', 'help/child?token=x',
    'report/list', 'inbox/index', 'me/index', 'me/data', 'me/phones', 'doubts/entered', 'me/roll?id=' + motion.id, 'lift/share?id=x', 'lift/wish?id=x', 'lift/sign?id=x', 'lift/pay?id=x',
  ]
  const p = await phone(t, makePerson())
  await p.go('home/index')
  await p.settled()
  // Not by a route of the browser test: that would load the pages anew, too.
  const line = await p.page.context().newCDPSession(p.page)
  await line.send('Network.enable')
  for (const page of pages) {
    await p.network(false)
    await p.page.evaluate(() => Object.keys(localStorage).forEach((k) => k === 'gongdi.person' || localStorage.removeItem(k)))
    await line.send('Network.setBlockedURLs', { urls: ['*/api/*'] })
    await p.go(page)
    await p.sees('手机没有网')
    assert.ok(await p.button('再试一次').isVisible(), page)
    await line.send('Network.setBlockedURLs', { urls: [] })
    await p.network(true)
    if (page === 'me/data') await p.tap('再试一次') // everything at once comes only when it is asked for
    else await p.page.evaluate(() => navigator.connection.dispatchEvent(new Event('change')))
    await p.page.getByText('手机没有网').waitFor({ state: 'detached' })
  }
})

test('who owns two homes votes for one after the other', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const { properties: [second] } = await freeVoter(motion.id)
  await bind(owner.openid, second.id)
  const p = await phone(t, owner.openid)
  await p.go('motion/detail?id=' + motion.id)
  for (const [press, choice, then] of [[p.choose, '不同意', '接着投'], [p.tap, '弃权', '回首页']]) {
    await press(new RegExp('^\\s*' + choice))
    await p.tap('提交：' + choice)
    await p.tap('拒绝')
    await p.tap(then)
  }
  const { my_ballots } = await ask('GET', '/motions/' + motion.id, undefined, owner.token)
  assert.deepEqual(my_ballots.map((b) => b.choice).sort(), ['abstain', 'oppose'])
})
