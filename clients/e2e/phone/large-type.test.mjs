// A small Android phone whose WeChat enlarges text to 140 %.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { savePicture } from '../pictures.mjs'
import { hiddenAnswers, hiddenButtons, hiddenQuestion, measure, setWechatType, typeSizes } from './measure.mjs'
import * as made from './renewal-world.mjs'
import { makePerson, office, openMotion, phone } from './world.mjs'

async function openLiftBallot(t) {
  const { name } = await makeEstate(await office(), '大字')
  const place = await made.stairwell(name, 0)
  const plan = await made.liftPlan(place)
  const question = '您同意在供电局家属院12栋3单元加装电梯吗？'
  const vote = await made.asClerk('POST', '/motions', {
    scope: { type: 'unit', id: place.unit.id },
    kind: 'special',
    subject: 'lift',
    title: '加装电梯',
    text: question,
    question,
    opens_at: new Date(Date.now() - 600_000),
    closes_at: new Date(Date.now() + 5 * 86_400_000),
  })
  await made.asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: vote.id })
  await made.asClerk('POST', `/motions/${vote.id}/publish`)
  t.after(() => made.asClerk('POST', `/motions/${vote.id}/close`, { reason: '测试结束' }))
  const owner = await made.residentOf(place.homes.at(-1).id)
  const p = await phone(t, owner.openid, { size: { width: 360, height: 568 }, isMobile: true })
  await p.page.addInitScript(() => delete window.speechSynthesis) // as in Android's web view
  await p.go('door/index?scene=m:' + vote.id)
  await p.sees(/您家出\s*[\d,.]+元/)
  await p.page.evaluate(setWechatType, { percent: 140, android: true })
  return p
}

const keepPicture = (p, name) => savePicture(p.page, name)

test("a lift's question, cost and answers are in sight, 大字 adds nothing, and three taps vote", async (t) => {
  const p = await openLiftBallot(t)
  await keepPicture(p, '04i-lift-wechat-140')
  for (const check of [measure, hiddenQuestion, hiddenAnswers, hiddenButtons])
    assert.deepEqual(await p.page.evaluate(check, { large: true }), [], check.name)
  const followed = await p.page.evaluate(typeSizes)
  await p.tap('小字')
  await p.tap('大字')
  await p.sees('小字')
  assert.deepEqual(await p.page.evaluate(typeSizes), followed)

  await p.choose(/^\s*同意/)
  await p.tap('提交：同意')
  await p.tap('允许')
  await p.sees('投好了')
})

test('a refusal that is too long for the foot is brought into sight', async (t) => {
  const p = await openLiftBallot(t)
  const detail = '这次投票要先到社区当面核实身份。请带上身份证和房产证，也可以在社区领纸质票'
  await p.page.route('**/ballots/**', (r) => r.fulfill({ status: 422, json: { code: 'invalid', detail } }))
  await p.choose(/^\s*同意/)
  await p.tap('提交：同意')
  await p.tap('拒绝')
  await p.page.waitForFunction(() => {
    const box = document.querySelector('.crowded .say.now')?.getBoundingClientRect()
    return box?.top > 48 && box.bottom < document.querySelector('.foot .do').getBoundingClientRect().top
  })
  await keepPicture(p, '04i-refused-wechat-140')
  assert.deepEqual(await p.page.evaluate(hiddenButtons, {}), [])
})

test('a failure is told once, in the large type of the page', async (t) => {
  const p = await openLiftBallot(t)
  await p.page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
    for (let tap = 0; tap < 2; tap++) document.querySelector('.tool').click()
  })
  await p.sees('手机存不下了')
  await keepPicture(p, '16e-dialog-wechat-140')
  assert.deepEqual(await p.page.evaluate(measure, { large: true }), [])
  await p.tap('知道了')
  await p.page.getByRole('alertdialog').waitFor({ state: 'detached' })
})

const coveredKeys = () =>
  [...document.querySelectorAll('.digits, .keypad .tile, .foot .do:first-of-type')]
    .filter((key) => {
      const { left, width, top, bottom } = key.getBoundingClientRect()
      return [top + 2, bottom - 2].some((y) => !key.contains(document.elementFromPoint(left + width / 2, y)))
    })
    .map((key) => key.textContent)

test('the digits, every key and the button are in sight together', async (t) => {
  const p = await phone(t, makePerson(), { isMobile: true })
  await p.go('door/index?scene=m:' + (await openMotion()).id)
  for (const words of ['去投票', '1单元', '201', '拒绝', '是，并同意条款', '拒绝']) {
    await p.settled()
    await p.tap(words)
  }
  for (const [width, height] of [
    [360, 568],
    [320, 504],
    [375, 667],
    [390, 844],
  ]) {
    await p.page.setViewportSize({ width, height })
    await p.page.evaluate(setWechatType, { percent: 140, android: true })
    await p.page.getByRole('textbox', { name: '身份证最后6位' }).tap()
    await p.page.locator('.shield').waitFor({ state: 'detached' })
    await keepPicture(p, '02c-keypad-' + height)
    assert.deepEqual(await p.page.evaluate(coveredKeys), [], `${width}×${height}`)
  }
})
