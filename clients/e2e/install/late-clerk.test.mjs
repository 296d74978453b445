// A clerk types a poll's forms after a weekend and after 国庆, when the server was switched off. The clock moves.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  asClerk,
  bar,
  base,
  clock,
  comeToWork,
  dialog,
  importEstates,
  inspect,
  linesOfAVote,
  newToken,
  openBoard,
  openTask,
  page,
  press,
  print,
} from './clerk.mjs'

const ROOMS = ['101', '102', '201', '202', '301', '302', '401', '402']
const FRIDAY = 5
const daysBetween = (from, until) => (Date.parse(until) - Date.parse(from)) / 86_400_000
const findPoll = async (name) => (await asClerk('GET', '/motions')).items.find((m) => m.title.startsWith(name))
const waitForFocus = (label) => page.getByLabel(label, { exact: true }).and(page.locator(':focus')).waitFor()

/** Returns the first day, at least a week ahead, that meets a condition. */
function findDay(matches) {
  for (let days = 7; ; days++) if (matches(clock.day(days))) return clock.day(days)
}

/** Publishes polls in new estates, which are ticked in the given order, and returns the printed forms. */
async function publish(names, closesOn) {
  await clock.passDays(1, page)
  await importEstates(names, ROOMS)
  await comeToWork()
  await openBoard()
  for (const name of names) await page.getByLabel('选择' + name).check()
  await press(`发起意愿征询 ${names.length}`, bar)
  await dialog.getByLabel('截止').fill(closesOn + 'T18:00')
  await press('下一步')
  await press(`发布 ${names.length} 个小区`)
  const forms = await print('打印征询表')
  await press('关闭')
  return forms
}

async function confirmPile(...fields) {
  for (const words of fields) {
    await page.keyboard.type(words)
    await page.keyboard.press('Tab')
  }
  await page.keyboard.press('Enter')
}

async function typeEightYeses() {
  await waitForFocus('门牌')
  await page.keyboard.type(ROOMS.map((room) => room + '\n1\n').join(''))
  await page.locator('.yard .big-figure', { hasText: /^8\/8/ }).waitFor()
  await page.getByText('您录入的 8 张：同意 8').waitFor()
}

async function expectPassed(poll) {
  await comeToWork()
  await page.goto(`${base}/office/#/motions/${poll.id}`)
  await page.getByRole('heading', { name: '通过', exact: true }).waitFor()
}

const passCounting = async (name) => {
  const { id, count_until } = await findPoll(name)
  await clock.passClose(base, { id, closes_at: count_until }, newToken, page)
}

const PILE = ['北街12号院', '东街13号院', '南街11号院']

test('forms typed on the Monday after the close count as they are typed, in the order of the pile', async () => {
  const friday = findDay((day) => new Date(day).getUTCDay() === FRIDAY)
  const forms = await publish(PILE.toReversed(), friday)
  const printed = forms.map((text) => PILE.find((name) => text.includes(name))).filter(Boolean)
  assert.deepEqual([...new Set(printed)], PILE)
  const poll = await findPoll(PILE[0])
  assert.ok(daysBetween(poll.closes_at, poll.count_until) >= 11, poll.count_until) // weekend days can be worked

  await clock.passClose(base, poll, newToken, page)
  await clock.passDays(2.6, page)
  await comeToWork()
  await page.getByRole('link', { name: '去办理：录入征询表' }).waitFor()
  await page.goto(`${base}/office/#/motions/${poll.id}`)
  await waitForFocus('经手人一')
  assert.equal(await page.getByLabel('门牌', { exact: true }).isVisible(), false)
  await inspect(page, 'late-asked')
  await confirmPile('甲某', '乙某', '8')
  await typeEightYeses()
  await inspect(page, 'late-typed')
  for (const name of PILE.slice(1)) {
    await page.keyboard.press('PageDown')
    await page.getByRole('heading', { level: 1, name }).waitFor()
    await waitForFocus('还要录几张')
  }

  await passCounting(PILE[0])
  await expectPassed(poll)
})

test('after 国庆 there is still time, and the clock waits for forms that were typed without their line', async () => {
  const [typed, waiting] = ['西街14号院', '西街15号院']
  const lastDay = findDay((day) => day.endsWith('-09-30'))
  await publish([typed, waiting], lastDay)
  const poll = await findPoll(typed)
  assert.ok(daysBetween(poll.closes_at, poll.count_until) > 14, poll.count_until)

  await clock.passClose(base, poll, newToken, page)
  await clock.passDays(7.6, page)
  await comeToWork()
  await page.goto(`${base}/office/#/motions/${poll.id}?do=enter_papers`)
  await waitForFocus('经手人一')
  await confirmPile('甲某', '乙某', '8')
  await typeEightYeses()

  // Another program enters the second estate's forms, and names no line of the receipt log.
  const other = await findPoll(waiting)
  const paper = { channel: 'paper', choice: 'agree', signed_on: lastDay }
  for (const { voter_id } of (await asClerk('GET', `/motions/${other.id}/voters`)).items)
    await asClerk('PUT', `/motions/${other.id}/ballots/${voter_id}`, paper)
  await passCounting(waiting)
  await expectPassed(poll)
  await page.goto(`${base}/office/#/motions/${other.id}`)
  await page.getByText('8 张征询表在截止后录入，还没有对应的收票登记').waitFor()
  await inspect(page, 'late-waiting')
  await page.goto(base + '/office/#/today')
  await openTask('办完再出结果')
  await waitForFocus('经手人一')
  await confirmPile('甲某', '乙某')
  await page.locator('.yard .big-figure', { hasText: /^8\/8/ }).waitFor()
  await press('出结果', page)
  await dialog.getByText('您录入的 8 张：同意 8').waitFor()
  await press('出结果')
  await page.getByRole('heading', { name: '通过', exact: true }).waitFor()
  assert.deepEqual([...linesOfAVote], [])
})
