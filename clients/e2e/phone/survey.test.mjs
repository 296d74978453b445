// A survey advances on the tap.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { makeEstate } from './landlord.mjs'
import { residentOf } from './renewal-world.mjs'
import { publishSurvey } from './surveys.mjs'
import { ask, phone } from './world.mjs'

const size = { width: 375, height: 667 }
const satisfied = /^\s*满意/

async function begin(t, terms) {
  const { near } = await makeEstate()
  const { openid, token } = await residentOf(near.homes[0].id)
  const { id } = await publishSurvey(near.estate, terms)
  const p = await phone(t, openid, { size })
  await p.go('home/index')
  await p.tap('去填')
  await p.sees('第1题')
  const readAnswers = async () => (await ask('GET', '/surveys/' + id, undefined, token)).my_responses[0].answers
  return { p, id, readAnswers, token }
}

const short = { code: 'satisfaction_short', by_door: true }

async function gradeAll(p) {
  for (let n = 1; n <= 5; n++) {
    await p.sees(`第${n}题，共6题`)
    await p.tap(satisfied)
  }
  await p.sees('第6题')
}

async function writeRemark(p, words) {
  await p.page.locator('textarea:visible').fill(words)
  await p.tap('下一步：核对')
  await p.sees(words)
}

test('the short survey takes 9 taps from the home screen and back, and says who reads it', async (t) => {
  const { p, readAnswers } = await begin(t, short)
  await savePicture(p.page, 'survey-short-first')
  await gradeAll(p)
  await p.tap('这题不答')
  await p.sees('按房号查看')
  await savePicture(p.page, 'survey-short-last')
  await p.tap('交上去')
  await p.sees('您家已经填好了')
  await p.tap(/^好了$/)
  await p.sees('反映问题')
  assert.equal(p.taps, 9)
  assert.deepEqual(Object.values(await readAnswers()), Array(5).fill('satisfied'))
})

test('the worst grade is in sight with the best, in both sizes of type', async (t) => {
  const { p } = await begin(t, short)
  for (const button of ['大字', '小字']) {
    await p.button(button).tap()
    for (const [width, height] of [
      [360, 720],
      [390, 844],
    ]) {
      await p.page.setViewportSize({ width, height })
      await p.settled()
      await savePicture(p.page, `survey-grades-${button}-${height}`)
      const worst = await p.button('非常不满意').boundingBox()
      const foot = await p.page.locator('.foot:visible').boundingBox()
      assert.ok(worst.y + worst.height <= Math.min(foot.y, height), `${button} at ${height}`)
    }
  }
})

test('a remark that names a danger shows whom to call and becomes a report; another does not', async (t) => {
  const { p, readAnswers, token } = await begin(t, short)
  await gradeAll(p)
  await writeRemark(p, '希望多种点树')
  await p.tap('交上去')
  await p.tap('想改一改')
  await p.tap('希望多种点树')
  await writeRemark(p, '燃气管漏气')
  await p.sees('打 119')
  await savePicture(p.page, 'survey-danger-before')
  await p.tap('交上去')
  for (const words of ['问卷交好了', '先到楼外', '打 119']) await p.sees(words)
  await savePicture(p.page, 'survey-danger-after')
  assert.ok(!(await p.page.getByText('申请给您发送通知').isVisible()), 'nothing covers the numbers')
  assert.equal((await readAnswers()).remarks, '燃气管漏气')
  await p.tap('马上反映这件事')
  await p.settled()
  await savePicture(p.page, 'survey-danger-report')
  await p.tap('交上去')
  await p.sees('已经报给社区和街道')
  const { items } = await ask('GET', '/complaints', undefined, token)
  assert.equal(items.map((filed) => filed.danger).join(), 'gas')
})

test('without a connection a remark shows the general numbers, and its danger once it is sent', async (t) => {
  const { p } = await begin(t, short)
  await gradeAll(p)
  await p.page.route('**/api/v1/**', (route) => route.abort())
  await writeRemark(p, '燃气管漏气')
  await p.tap('交上去')
  for (const words of ['还没有交上去', '打 119']) await p.sees(words)
  await savePicture(p.page, 'survey-danger-offline')
  // The line comes back with her second try. Any sooner, the reading that follows a pause in typing could overtake it.
  await p.page.route('**/response?*', async (route) => {
    await p.page.unroute('**/api/v1/**')
    await route.continue()
  })
  await p.tap('再试一次')
  for (const words of ['问卷交好了', '马上反映这件事']) await p.sees(words)
})

test('the long survey takes 15 taps from the home screen and back, and its scale fits one screen', async (t) => {
  const { p, readAnswers } = await begin(t)
  for (let n = 1; n <= 10; n++) {
    await p.sees(`第${n}题，共12题`)
    if (n <= 2) await savePicture(p.page, 'survey-question-' + n)
    if (n > 1) {
      const { y, height } = await p.button('上一题').boundingBox()
      assert.ok(y + height * 0.75 < size.height, `上一题 is in sight at question ${n}`)
    }
    await p.tap(satisfied)
  }
  await p.sees('第11题')
  for (const [name, button] of Object.entries({ large: '大字', usual: '小字' })) {
    await p.button(button).tap()
    await p.settled()
    await savePicture(p.page, 'survey-scale-' + name)
    assert.equal(await p.page.locator('.scale-key').count(), 11)
    assert.equal(await p.page.evaluate(() => document.documentElement.scrollHeight), size.height, name)
  }
  await p.tap(/^0$/)
  await p.sees('第12题')
  await savePicture(p.page, 'survey-text')
  await p.tap('这题不答')
  await p.sees('都对吗')
  assert.ok(!(await readAnswers()), 'only the last screen sends')
  await p.tap('交上去')
  await p.sees('您家已经填好了')
  await p.tap(/^好了$/)
  await p.sees('反映问题')
  assert.equal(p.taps, 15)
  const { recommend, ...grades } = await readAnswers()
  assert.equal(recommend, 0)
  assert.deepEqual(Object.values(grades), Array(10).fill('satisfied'))
})

test('a double tap answers one question, whether the next has appeared or not', async (t) => {
  const { p } = await begin(t)
  await p.page.locator('.shield').waitFor({ state: 'detached' })
  assert.equal(await p.button('这题不答').count(), 0, 'the first question is required')
  await p.page.clock.install()
  await p.page.clock.pauseAt(Date.now() + 10_000)
  for (const [i, gap] of [100, 400, 650].entries()) {
    const { x, y } = await p.button(satisfied).boundingBox()
    for (const pause of [gap, 2000]) {
      await p.page.touchscreen.tap(x + 100, y + 30)
      await p.page.clock.runFor(pause)
    }
    await p.sees(`第${i + 2}题`)
    assert.equal(await p.page.locator('.choice.on').count(), 0)
  }
})

test('going back, a draft, 其他 and a branch opened from the last screen lose no answer', async (t) => {
  const options = Object.entries({ stairs: '楼道', other: '其他' }).map(([code, label]) => ({ code, label }))
  const questions = [
    { code: 'dark', type: 'yesno', label: '有地方太黑吗？', required: true },
    { code: 'skipped', type: 'satisfaction', label: '路灯怎么样？' },
    { code: 'mark', type: 'scale', label: '打几分？' },
    { code: 'where', type: 'single', label: '哪里黑？', options, show_if: { question: 'dark', equals: true } },
    { code: 'line', type: 'text', inline: true, label: '请写明', show_if: { question: 'where', equals: 'other' } },
    { code: 'overall', type: 'satisfaction', label: '总的看呢？' },
  ]
  const { p, id, readAnswers } = await begin(t, { questions })
  async function answer(words, then) {
    await p.tap(words)
    await p.sees(then)
  }
  await answer('否', '第2题')
  await answer(satisfied, '第3题')
  await answer('上一题', '第2题')
  assert.match(await p.page.locator('.choice.on').innerText(), satisfied)
  await answer('这题不答', '第3题')
  await answer(/^7$/, '第4题')
  await p.go('survey/fill?id=' + id)
  await p.sees('第4题')
  await answer('不清楚', '都对吗')
  await answer('交上去', '您家已经填好了')
  await answer('想改一改', '都对吗')
  await answer('有地方太黑吗', '第1题')
  await answer(/^\s*是/, '哪里黑')
  await p.tap('其他')
  await p.page.locator('input:visible').fill('车棚')
  await answer('下一步：核对', '其他（车棚）')
  await answer('交上去', '您家已经填好了')
  assert.deepEqual(await readAnswers(), { dark: true, mark: 7, where: 'other', line: '车棚', overall: 'unknown' })
})
