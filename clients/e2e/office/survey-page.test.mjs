// A survey's page: papers by door and digits, corrections, late papers, and a remark that becomes a case.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, login, makePerson } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inDays, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street', 'community')
const GAS = '厨房外面的燃气管漏气，晚上闻得到味道。'
let token, estate, path

async function publish(template, more) {
  const { questions } = (await call(token, 'GET', '/survey-templates')).items.find(({ code }) => code === template)
  const draft = {
    title: estate.name + '改造满意度调查',
    audience: { type: 'estate', id: estate.id },
    unit: 'household',
  }
  const { id } = await call(token, 'POST', '/surveys', {
    ...draft,
    questions,
    opens_at: inDays(-0.01),
    closes_at: inDays(3),
    ...more,
  })
  await call(token, 'POST', `/surveys/${id}/publish`)
  return '/surveys/' + id
}

const answersAt = async (home) => (await call(token, 'GET', `${path}/responses/${estate.homes[home].id}`)).answers
const waitForKeys = (page) => page.locator('input[type=radio]:focus').waitFor()
const waitForDoor = (page) => page.locator('.door-line input:focus:placeholder-shown').waitFor()

async function inspectFitting(page, name) {
  await inspect(page, name)
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 768)
}

test('papers are typed without a pause, corrected and taken back', async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '满意', { rooms: [1, 2, 3, 4, 5, 6].flatMap((n) => [n * 100 + 1, n * 100 + 2]) })
  path = await publish('satisfaction_short', { by_door: true })
  const { page, click, send } = await at('community', path)
  await page.setViewportSize({ width: 1366, height: 768 })
  await click('已张贴')
  await waitForDoor(page)
  await page.keyboard.type('1-1-101\n12345\n1-1-102\n3\n622\n1-1-201\n22222\n1-1-202\n11111\n')
  await page.getByText('纸质 4 户').waitFor()
  assert.deepEqual(await answersAt(1), {
    overall: 'fairly',
    safety: 'unknown',
    listening: 'satisfied',
    management: 'satisfied',
  })
  await click('撤回1栋1单元202')
  await send('撤回')
  await waitForDoor(page)
  await click('改1栋1单元201')
  await waitForKeys(page)
  await page.keyboard.type('4\n\n\n')
  await inspectFitting(page, 'survey-page-open')
  await page.keyboard.type('\n<b>屋顶</b>还是渗水\n1\n') // 1 is the owner, under 填写人
  await waitForDoor(page)
  const { overall, quality } = await answersAt(2)
  assert.deepEqual([overall, quality], ['dissatisfied', 'satisfied'])
})

test('a slip of the keys stores nothing, and no paper replaces an answer unasked', async () => {
  const owner = makePerson()
  await bind(owner, estate.homes[4].id, 'owner')
  await ask('PUT', path + '/response', { answers: { overall: 'very_dissatisfied', remarks: GAS } }, await login(owner))
  const { page } = await at('community', path)
  for (const [keys, words] of [
    ['1-1-301\n22222\n', '业主已在手机上作答'],
    ['1-1-101\n22222\n', /^已作答$/],
    ['9-9-909\n22222\n', '没有这个门牌'],
    ['1-2-101\n27222\n', '本题没有 7'],
    ['1-2-101\n\n\n\n\n\n\n', '一题也没有填'],
    ['1-2-101\n2222\n', '还未作答'],
  ]) {
    await waitForDoor(page)
    await page.keyboard.type(keys + '1-2-602\n11111\n')
    await page.getByText('后面按的键没有录入').waitFor()
    await page.getByRole('region', { name: '录入问卷' }).getByText(words).waitFor()
    await page.keyboard.press('Escape')
  }
  assert.equal((await call(token, 'GET', path + '/results')).responses, 4)
  assert.equal((await answersAt(0)).overall, 'very_satisfied')
})

test('a danger leads from the day’s tasks to its door and words, and becomes a case', async () => {
  const { page } = await at('community', '/today')
  await page.getByText('问卷留言可能有险情').waitFor()
  await inspect(page, 'survey-page-task')
  await page.locator(`a[href$="${path}?do=read_results"]`).first().click()
  await page
    .getByRole('row', { name: /1栋1单元301 非常不满意 可能有险情/ })
    .getByRole('button')
    .click()
  await page.getByRole('link', { name: /^已有反映/ }).click()
  await page.waitForURL(/complaints\/\w{26}$/)
  const filed = await call(token, 'GET', '/complaints/' + page.url().split('/').pop())
  assert.deepEqual([filed.danger, filed.place], ['gas', '1栋1单元'])

  await at('community', path + '?do=read_results')
  await page.getByRole('link', { name: '已有反映 ' + filed.number }).waitFor()
  assert.equal(await page.getByText('请现在就联系这户').count(), 0)
  await inspect(page, 'survey-page-known')
  await page.getByRole('link', { name: '1栋1单元301' }).click()
  await page.waitForURL(new RegExp('/homes/' + estate.homes[4].id))
})

test('a paper is typed after the close, and the dissatisfied stand before the figures', async () => {
  await call(token, 'POST', path + '/close')
  const { page, click } = await at('community', path)
  await click('补录')
  await waitForDoor(page)
  await page.keyboard.type('1-2-101\n22222\n')
  await page.getByRole('button', { name: '撤回1栋2单元101' }).waitFor()
  await inspectFitting(page, 'survey-page-late')
  await click('去看结果')
  for (const words of [
    '2 户不满意',
    '<b>屋顶</b>还是渗水',
    '算上基本满意 60.00% 3/5 户',
    '（非常满意＋满意）÷有效回答',
  ])
    await page.getByText(words).waitFor()
  await inspectFitting(page, 'survey-page-closed')
  await choose(page, '更多', '得分')
  await page.getByRole('row', { name: /^这次改造总体 1 1 1 1 1 0 .*40.00% 2\/5 户 60.00$/ }).waitFor()
})

test('digits answer the questions of a long form, and never go to its door', async () => {
  const long = await publish('satisfaction')
  const { page } = await at('community', long + '?do=enter_papers')
  await waitForDoor(page)
  await page.keyboard.type('1-1-101\n')
  await waitForKeys(page)
  await page.keyboard.type('22')
  await page.keyboard.press('Control+Enter')
  await page.getByRole('button', { name: '撤回1栋1单元101' }).waitFor()
  const { answers } = await call(token, 'GET', `${long}/responses/${estate.homes[0].id}`)
  assert.equal(Object.keys(answers).length, 2)
  await call(token, 'POST', long + '/close')
})

test('a long anonymous survey takes a paper, and Page Down leads on', async () => {
  const other = await publish('satisfaction_short', { unit: 'person' })
  const long = await publish('satisfaction', { anonymous: true })
  const { page } = await at('community', other + '?do=enter_papers')
  await page.getByText('0 人已作答').waitFor()
  await page.keyboard.press('PageDown')
  await page.waitForURL((url) => url.hash === '#' + long)
  await page.getByText('匿名问卷不记门牌').waitFor()
  await waitForKeys(page)
  await page.keyboard.type('2')
  await inspect(page, 'survey-page-long')
  await page.keyboard.press('Control+Enter')
  await page.getByRole('row', { name: '第 1 份' }).waitFor()
  for (const one of [other, long]) await call(token, 'POST', one + '/close')
})

test('anonymous papers are typed without a door and taken back, and the figures wait for the close', async () => {
  const anonymous = await publish('satisfaction_short', { anonymous: true })
  const { page, click } = await at('community', anonymous + '?do=enter_papers')
  await waitForKeys(page)
  await page.keyboard.type('11111\n'.repeat(4) + '44444\n55555\n')
  await page.getByText('纸质 6 份，手机作答满 5 份才显示').waitFor()
  await inspect(page, 'survey-page-anonymous')
  assert.doesNotMatch(await page.locator('main').innerText(), /1单元|101|满意率|看目前的结果/)
  await page.getByRole('row', { name: '第 6 份' }).getByRole('button', { name: '撤回' }).click()
  await page.getByRole('dialog').getByRole('button', { name: '撤回' }).click()
  await page.getByText('纸质 5 份').waitFor()

  await choose(page, '更多', '提醒未填写住户')
  await page.getByText('匿名问卷没有未填写的名单').waitFor()
  await click('关闭')
  await choose(page, '更多', '提前结束')
  await click('结束')
  await page.getByText('80.00% 4/5 份').first().waitFor()
  await inspect(page, 'survey-page-anonymous-closed')
})

test('a community types for its doors in a survey of the street, whose legend has its own words', async () => {
  const codes = ['very_satisfied', 'satisfied', 'fairly', 'dissatisfied', 'very_dissatisfied']
  const options = ['满意', '比较满意', '一般', '不太满意', '不满意'].map((label, i) => ({ code: codes[i], label }))
  const questions = [{ code: 'food', type: 'satisfaction', label: '食堂', options }]
  const wide = await publish('satisfaction', {
    title: '食堂',
    audience: { type: 'street', id: '520523001' },
    questions,
  })
  const [door] = (await call(await logIn('community'), 'GET', wide + '/doors')).items
  const { page } = await at('community', wide)
  await page.getByLabel('门牌', { exact: true }).fill(door.estate + door.label)
  await page.keyboard.type('\n2\n')
  await page.getByRole('button', { name: '撤回' + door.label }).waitFor()
  await inspect(page, 'survey-page-community')
  await call(token, 'POST', wide + '/close')
  const street = await at('street', wide)
  await street.page.getByRole('row', { name: '各题户数 满意 比较满意 一般 不太满意 不满意 不清楚' }).waitFor()
  await street.page.getByText('（满意＋比较满意）÷有效回答').waitFor()
  await street.page.getByRole('row', { name: door.estate + ' 100.00% 1/1 户' }).waitFor()
  await inspect(street.page, 'survey-page-street')
})
