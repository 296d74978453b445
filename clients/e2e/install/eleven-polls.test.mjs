// A new clerk asks eleven small estates for their willingness, from the board. The clock moves.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import {
  asClerk,
  ask,
  bar,
  base,
  bindOwner,
  clicks,
  clock,
  comeToWork,
  dialog,
  expectButtons,
  expectSoon,
  importEstates,
  inspect,
  linesOfAVote,
  newToken,
  openBoard,
  openOwner,
  openTask,
  page,
  press,
  print,
  warnings,
  WORDS_OF_A_VOTE,
} from './clerk.mjs'

const MOST_CLICKS = 40
const MOST_CLICKS_TO_PRINT = 8
const ROOMS = ['101', '201', '301'] // two of them make the quorum
const nameEstates = (street) => Array.from({ length: 11 }, (_, i) => `${street}${i + 11}号院`)
const NAMES = nameEstates('东街')
const SHORT = NAMES[4] // only one paper comes back

const listPolls = async (street) =>
  (await asClerk('GET', '/motions?page_size=200')).items.filter((m) => m.title.startsWith(street))
const findPoll = async (name) => (await listPolls(name)).find((m) => m.status !== 'cancelled')

async function askAll(works) {
  await press('发起意愿征询 11', bar)
  await dialog.getByLabel('改造内容').fill(works)
  await press('下一步')
  await dialog.getByRole('img', { name: '号院的公告' }).waitFor()
  await dialog.getByText('可发布 11 个').waitFor()
}

async function publishAndPrint() {
  await openBoard()
  await page.getByLabel('全选本页').check()
  await expectButtons('发起意愿征询 11')
  await askAll('屋面防水、楼道照明')
  await inspect(page, 'polls-preview')
  await press('发布 11 个小区')
  const notices = await print('打印公告')
  const forms = await print('打印征询表')
  await inspect(page, 'polls-published')
  await press('关闭')
  assert.ok(clicks <= MOST_CLICKS_TO_PRINT, `${clicks} clicks to publish and print`)
  assert.equal(notices.length, NAMES.length)
  for (const [i, name] of NAMES.entries()) {
    assert.match(notices[i], new RegExp(`${name}.*屋面防水、楼道照明.*不收钱`))
    assert.equal(forms.join().split(name + '改造意愿征询表').length - 1, ROOMS.length, name)
  }
  assert.ok(forms.length <= (90 / 164) * NAMES.length * ROOMS.length, `${forms.length} pages of forms`)
  assert.doesNotMatch(notices.join() + forms.join(), WORDS_OF_A_VOTE)
}

/** Types every estate's papers, and goes from one estate to the next, without the mouse. */
async function typePapers() {
  await page.getByRole('row', { name: NAMES[0] }).getByRole('link', { name: '录入征询表' }).click()
  for (const name of NAMES) {
    await page.getByRole('heading', { level: 1, name }).waitFor()
    for (const room of ROOMS.slice(0, name === SHORT ? 1 : 2)) {
      await page.getByLabel('门牌', { exact: true }).and(page.locator(':focus')).waitFor()
      await page.keyboard.type(room + '\n1\n')
      await page.getByRole('button', { name: '改1栋1单元' + room }).waitFor()
    }
    if (name !== NAMES.at(-1)) await page.keyboard.press('PageDown')
  }
}

async function giveResults(count) {
  await press(`出结果 ${count}`, bar)
  await dialog.getByText(`可出结果 ${count} 个`).waitFor()
  assert.equal(await dialog.getByText('您录入的').count(), count)
  await inspect(page, 'polls-result')
  await press(`出结果 ${count} 个小区`)
  await press('关闭')
  await press(`公示结果 ${count}`, bar)
  await press(`公示 ${count} 个小区`)
  const sheets = await print('打印结果公示')
  await press('关闭')
  return sheets
}

test('eleven estates go from asking to posted results in at most 40 clicks, without a warning', async (t) => {
  const estates = await importEstates(NAMES, ROOMS)
  await bindOwner(
    'owner',
    estates.find(({ name }) => name === SHORT),
    ROOMS[2],
  )
  await comeToWork()
  await publishAndPrint()
  await expectButtons('已张贴 11', '延长 11')
  await press('已张贴 11', bar)
  await bar.getByRole('button', { name: '已张贴' }).waitFor({ state: 'detached' })

  await clock.passDays(10, page)
  await comeToWork()
  await page.getByRole('link', { name: /等 11 个小区的意愿征询/ }).waitFor()
  assert.equal(await page.getByRole('region', { name: '待入户' }).getByRole('row').count(), NAMES.length)
  await inspect(page, 'polls-today-open')
  await page.getByRole('link', { name: /等 11 个小区的意愿征询/ }).click()
  await page.getByRole('row', { name: SHORT }).filter({ hasText: '进行中' }).getByText('还差 2 户').waitFor()
  await typePapers()

  await clock.passClose(base, await findPoll(SHORT), newToken, page)
  await comeToWork()
  await inspect(page, 'polls-today-closed')
  await openTask('延长或出结果')
  await page.getByRole('row', { name: SHORT }).filter({ hasText: '已截止' }).getByText('还差 1 户').waitFor()
  await expectButtons('延长 1', '出结果 11')
  await inspect(page, 'polls-closed')
  await press('延长 1', bar)
  await inspect(page, 'polls-extend')
  await press('延长 1 个小区')
  assert.match((await print('打印公告')).join(), new RegExp(SHORT + '.*延长到'))
  await press('关闭')
  const sheets = await giveResults(10)

  const owner = await openOwner(t, 'owner', 'polls')
  await clock.passDays(0, owner.page)
  await owner.begin('去投票', 'extended')
  assert.doesNotMatch(await owner.page.locator('body').innerText(), WORDS_OF_A_VOTE)
  await owner.tap(/^\s*同意/)
  await owner.tap('提交：同意')
  await owner.reads('投好了', 'answered')
  assert.doesNotMatch(await owner.page.locator('body').innerText(), WORDS_OF_A_VOTE)

  await clock.passClose(base, await findPoll(SHORT), newToken, page)
  await comeToWork()
  await openBoard()
  await page.getByLabel('选择' + SHORT).check()
  sheets.push(...(await giveResults(1)))

  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)
  assert.deepEqual([...warnings], [])
  assert.deepEqual([...linesOfAVote], [])
  assert.doesNotMatch(sheets.join().replace(/截止，[^，]+封存。/g, ''), WORDS_OF_A_VOTE) // but for the foot
  for (const name of NAMES)
    assert.ok(
      sheets.some((text) => text.includes(name) && text.includes('公示')),
      name,
    )
  assert.deepEqual(
    (await asClerk('GET', '/board')).items.map(({ bar, next }) => [bar.agree, bar.outcome, next.code]),
    NAMES.map(() => [2, 'passed', 'fill_findings']),
  )
})

const OTHERS = nameEstates('西街')

async function tickOthers() {
  await page.goto('about:blank')
  await page.goto(base + '/office/#/estates?stage=not_started')
  await page.getByRole('row', { name: OTHERS[0] }).waitFor()
  await page.getByLabel('全选本页').check()
}

const expectNoDrafts = () => expectSoon(() => listPolls('西街'), [])

test('a typo is seen on the first sheet, and a preview that is left stores nothing', async () => {
  await importEstates(OTHERS, ROOMS)
  await tickOthers()
  await askAll('屋面放水')
  await press('返回修改')
  assert.equal(await dialog.getByLabel('改造内容').inputValue(), '屋面放水')
  await expectNoDrafts()

  for (const leave of [() => page.goto(base + '/office/#/today'), () => page.reload()]) {
    await tickOthers()
    await askAll('屋面放水')
    await leave()
    await expectNoDrafts()
  }
})

test('a typo that was published is withdrawn at once, except where somebody has answered meanwhile', async () => {
  await tickOthers()
  await press('发起意愿征询 11', bar)
  await dialog.getByLabel('开始').fill(clock.day(-1) + 'T09:00')
  for (const name of ['下一步', '发布 11 个小区', '关闭']) await press(name)
  await expectButtons('已张贴 11', '延长 11')
  await bar.getByRole('button', { name: '更多' }).click()
  await inspect(page, 'polls-more')
  await press('撤回 11', bar)

  const path = '/motions/' + (await findPoll(OTHERS[0])).id
  const [{ voter_id }] = (await asClerk('GET', path + '/voters')).items
  await page.route(`**${path}/cancel`, async (route) => {
    await asClerk('PUT', `${path}/ballots/${voter_id}`, { channel: 'paper', choice: 'agree', signed_on: clock.day() })
    await route.continue()
  })
  await dialog.getByRole('button', { name: '撤回 11 个小区' }).dblclick()
  await dialog.getByText('已完成 10 个，未办成 1 个').waitFor()
  await dialog.getByRole('row', { name: OTHERS[0] }).getByText('已经有人参与').waitFor()
  await inspect(page, 'polls-withdrawn')
  await press('关闭')
  await expectButtons('发起意愿征询 10', '已张贴 1', '延长 1')
  for (const name of ['发起意愿征询 10', '下一步', '发布 10 个小区', '关闭']) await press(name, page)
})

/** An owners' vote that is on hold stands in the same job as the polls, under other words. */
async function showHeldVoteToo() {
  const todo = await ask('GET', '/staff/todo', undefined, await newToken())
  const { places } = todo.items.find((job) => job.code === 'holds')
  places.push({ ...places[0], on_board: false, title: '另一项表决' })
  await page.route('**/staff/todo*', (route) => route.fulfill({ ...OURS, json: todo }))
  await page.reload()
  await page.getByText('另一项表决').waitFor()
  await page.unroute('**/staff/todo*')
  await page.reload()
}

test('after a night without the server, the street ends eleven holds with one reason', async () => {
  const withdrawn = (await listPolls('西街')).find((m) => m.status === 'cancelled')
  await clock.passDays(clock.daysUntil(withdrawn.closes_at) - 0.4, page)
  // The server notices the gap in its next job, or at once in a request like this.
  const resumption = ask('POST', `/staff/motions/${withdrawn.id}/resume`, { reason: '测试' }, await newToken())
  await assert.rejects(resumption, /motion_not_held/)
  await comeToWork()
  await inspect(page, 'polls-today-held')
  await showHeldVoteToo()
  await openTask('意愿征询因服务中断暂缓')
  await expectButtons('已张贴 11', '结束暂缓 11', '延长 11')
  await inspect(page, 'polls-held')
  await press('结束暂缓 11', bar)
  await inspect(page, 'polls-resume')
  await press('结束暂缓 11 个小区')
  await dialog.getByText('已完成 11 个').waitFor()
  assert.deepEqual(
    (await listPolls('西街')).flatMap((m) => m.hold ?? []),
    [],
  )
})
