// From the scan to a counted ballot, and how many taps that takes.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { setWechatType } from './measure.mjs'
import { ask, BASE, formMotion, login, makePerson, office, openMotion, ownerBound, phone, sampleOwner, voterWithPhone } from './world.mjs'

const ballotOf = async (motion, token) => (await ask('GET', '/motions/' + motion, undefined, token)).my_ballots[0]

test('somebody bound votes in three taps, and the ballot counts', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const p = await phone(t, owner.openid)
  await p.go('door/index?scene=m:' + motion.id)
  await p.choose(/^\s*同意/)
  await p.tap('提交：同意')
  await p.tap('允许')
  await p.sees('投好了')
  assert.ok(p.taps <= 3, `${p.taps} taps`)
  const ballot = await ballotOf(motion.id, owner.token)
  assert.equal(ballot.choice, 'agree')
  await p.sees(ballot.receipt.number)
  assert.deepEqual(p.seen.outside, [])
  assert.deepEqual(p.seen.errors, [])
})

test('a newcomer votes by phone number in seven taps and types nothing, on a small phone at 140 %', async (t) => {
  const motion = await openMotion()
  const { voter, number } = await voterWithPhone(motion.id)
  const [{ label }] = voter.properties
  const [, building, unit, room] = /^(.+栋)(.+单元)(.+)$/.exec(label)
  const person = makePerson()
  const p = await phone(t, person, { number, size: { width: 360, height: 568 }, isMobile: true })
  await p.go('door/index?scene=m:' + motion.id)
  await p.sees('去投票')
  await p.page.evaluate(setWechatType, { percent: 140, android: true })
  await p.tap('去投票')
  await p.page.locator('.part:visible', { hasText: building }).locator('+ .tiles').locator('uni-button', { hasText: unit }).tap()
  p.taps++
  await p.settled()
  await p.tap(room)
  await p.button('允许').tap() // WeChat's panel for messages
  await p.tap('是，并同意条款')
  await p.tap('允许')
  await p.tap(/^\s*同意/)
  await p.tap('提交：同意')
  await p.sees('投好了')
  assert.ok(p.taps <= 7, `${p.taps} taps`)
  const ballot = await ballotOf(motion.id, await login(person))
  assert.equal(ballot.choice, 'agree')
})

test('a visitor votes as the sample owner: the door turns green, and the vote waits no more', async (t) => {
  const motion = await openMotion()
  const { token } = await sampleOwner()
  const [{ label }] = (await ballotOf(motion.id, token)).properties
  const p = await phone(t, makePerson())
  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 650 })
  await desk.goto(`${BASE}/office/?demo=street#/motions/${motion.id}`)
  const building = desk.getByRole('button', { name: label.match(/.*栋/)[0], exact: true })
  await building.click()
  await desk.getByRole('button', { name: label + '，已送达' }).waitFor()

  await p.go('home/index')
  await p.tap('换一位示例业主')
  await p.sees('临江花园 ' + label)
  await p.tap('去投票')
  await p.choose(/^\s*同意/)
  await p.tap('提交：同意')
  await p.tap('允许')
  await p.sees('投好了')
  await desk.reload()
  await building.click()
  await desk.getByRole('button', { name: label + '，已参与' }).waitFor()

  await p.go('home/index')
  await p.settled()
  const { next } = await ask('GET', '/me/home', undefined, token)
  assert.deepEqual(await p.page.getByText(/\d件事$/).allInnerTexts(), next.length > 1 ? [`还有${next.length - 1}件事`] : [])
  await p.tap(/^投票$/)
  await p.sees('已经投好了')
})

const small = { width: 360, height: 640 }
/** inSight reports whether a finger would hit the first line of something, without scrolling. */
const inSight = (locator) =>
  locator.evaluate((e) => {
    const { left, top, width, height } = e.getBoundingClientRect()
    const y = e.matches('uni-button') ? top + height - 2 : top + 20
    return e.contains(document.elementFromPoint(left + width / 2, y))
  })

for (const large of [false, true])
  test(`a small phone shows a home's part, answers and button at once${large ? ', in large type' : ''}`, async (t) => {
    const motion = await openMotion()
    const p = await phone(t, (await ownerBound(motion.id)).openid, { size: small })
    await p.context.addInitScript((on) => localStorage.setItem('gongdi.large', on), large)
    await p.go('door/index?scene=m:' + motion.id)
    await p.choose('不同意')
    await savePicture(p.page, 'small-ballot' + (large ? '-large' : ''))
    const deadline = large ? [] : [p.page.getByText(/截止/).first()] // in large type it follows the links
    const parts = [p.page.getByText('每户出多少'), ...deadline, p.button('弃权'), p.button('提交：不同意')]
    for (const part of parts) assert.ok(await inSight(part), await part.innerText())
  })

test('the second half of a double tap chooses nothing', async (t) => {
  const motion = await openMotion()
  const p = await phone(t, (await ownerBound(motion.id)).openid)
  await p.go('motion/detail?id=' + motion.id)
  const answer = await p.button(/^\s*同意/).boundingBox()
  await p.go('home/index')
  await p.settled()
  await p.page.clock.install()
  await p.page.clock.pauseAt(Date.now() + 1000) // the two taps are 0.3 s apart however slow this machine is
  await p.tap('去投票')
  await p.page.clock.runFor(300)
  await p.sees('先选一个')
  await p.page.touchscreen.tap(answer.x + 50, answer.y + 20)
  await p.page.clock.runFor(1000)
  await p.sees('先选一个')
  await p.page.touchscreen.tap(answer.x + 50, answer.y + 20)
  await p.sees('提交：同意')
})

test('the next question begins at the top', async (t) => {
  const motion = await formMotion()
  const p = await phone(t, (await ownerBound(motion.id)).openid, { size: small })
  await p.go('motion/detail?id=' + motion.id)
  await p.tap(/^\s*同意/)
  await p.tap('消防设施')
  assert.ok((await p.page.evaluate(() => scrollY)) > 0)
  await p.tap('下一题')
  await p.sees('60岁以上')
  await p.page.waitForFunction(() => scrollY === 0)
  await ask('POST', `/staff/motions/${motion.id}/close`, { reason: '试完了' }, await office())
})
