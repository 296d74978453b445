// One willingness poll on its page: post, enter by keyboard, extend, result.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { BASE } from '../browser.mjs'
import { ask, login, makePerson, office } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, inDays, inspect, postResult } from './tasks.mjs'

const running = new Set()
const staff = async (...request) => call(await office(), ...request)
after(async () => {
  for (const path of running) await staff('POST', path + '/cancel', { reason: '演练' })
})
const at = deskOf('community', 'county')
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const DOORS = [1, 2].flatMap((unit) => ROOMS.map((room) => `1-${unit}-${room}`))
const SOON = 4000 // milliseconds until a short poll closes
let estates = 0

/** Publishes a poll in a new estate of 24 homes. */
async function publishPoll(closesAt = () => inDays(10)) {
  const name = `邮电${Date.now() % 100_000}${estates++}宿舍`
  const rows = DOORS.map((door) => door.split('-')).map(
    ([, unit, room]) => `${name},临江社区,1栋,${unit}单元,${room[0]},${room},80,测试甲`,
  )
  const body = new FormData()
  body.append('file', new Blob([['小区,社区,楼栋,单元,楼层,房号,面积,产权人', ...rows].join('\n')]), '名册.csv')
  const request = { method: 'POST', headers: { Authorization: 'Bearer ' + (await office()) }, body }
  const [estate] = (await (await fetch(BASE + '/api/v1/staff/roster-imports', request)).json()).estates
  const draft = { scope: { type: 'estate', id: estate.id }, kind: 'willingness', title: name + '改造意愿征询' }
  const poll = await staff('POST', '/motions', {
    ...draft,
    text: '是否同意？',
    opens_at: inDays(-1),
    closes_at: closesAt(),
  })
  const path = '/motions/' + poll.id
  await staff('POST', path + '/publish', {})
  running.add(path)
  return { ...poll, path, estate }
}

async function publishClosedPoll() {
  const poll = await publishPoll(() => new Date(Date.now() + SOON).toISOString())
  await new Promise((resolve) => setTimeout(resolve, Date.parse(poll.closes_at) - Date.now() + 50))
  return poll
}

async function openDesk(address) {
  const desk = await at('community', address)
  await desk.page.setViewportSize({ width: 1366, height: 768 })
  return desk
}

async function look(page, name) {
  await inspect(page, 'poll-' + name)
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight), name + ' does not fit')
}

const doorField = (page) => page.getByLabel('门牌', { exact: true })
const waitForDoorField = (page) => doorField(page).and(page.locator(':focus')).waitFor()
const typePapers = (page, doors) => page.keyboard.type(doors.map((door) => door + '\n1\n').join(''))
const seeTurnout = (page, heads) => page.locator('.yard .big-figure', { hasText: new RegExp(`^${heads}/24`) }).waitFor()
const choiceOf = async (poll, door) => {
  const [{ voter_id }] = (await staff('GET', `${poll.path}/voters?q=${door}`)).items
  return call(await logIn('community'), 'GET', `${poll.path}/ballots/${voter_id}`)
}
async function enterWithoutALine({ path }, papers) {
  const paper = { channel: 'paper', choice: 'agree', signed_on: (await staff('GET', path)).published_at.slice(0, 10) }
  for (const { voter_id } of (await staff('GET', path + '/voters')).items.slice(0, papers))
    await staff('PUT', `${path}/ballots/${voter_id}`, paper)
}
let poll

test('the estate’s next step leads to the posting, and the papers are typed without a warning', async () => {
  poll = await publishPoll()
  const { page, click } = await openDesk('/estates/' + poll.estate.id)
  await page.getByText('下一步：张贴公告').waitFor()
  assert.equal(await page.locator('[data-line]').count(), 0)
  await page.getByRole('link', { name: '张贴公告' }).click()
  await page.getByRole('button', { name: '已张贴' }).waitFor()
  await look(page, 'posting')
  assert.match(await download(page, '打印公告'), /邮电/)
  await click('已张贴')
  await waitForDoorField(page)
  await typePapers(page, DOORS.slice(0, 6))
  await seeTurnout(page, 6)
  await page.keyboard.type('1-2-301\n1')
  await page.getByRole('radio', { name: /^1 ?同意/, checked: true }).waitFor()
  assert.equal(await page.locator('.told:not(.ok), [role=alert]').count(), 0)
  await openDesk(poll.path)
  await waitForDoorField(page)
  await page.keyboard.type('1-2-301\n1')
  await page.locator('.door.pick').waitFor()
  await look(page, 'entry')
})

test('an unknown door and a door typed twice stop the keys, and 改 changes or retracts a paper', async () => {
  const { page, click } = await openDesk(poll.path)
  await waitForDoorField(page)
  await typePapers(page, ['1-3-101', '1-2-101'])
  await page.getByText('没有这个门牌').waitFor()
  await page.keyboard.press('Escape')
  await page.keyboard.type(DOORS[0] + '\n2\n')
  await page.getByText('这一户已经录入过').waitFor()
  await look(page, 'twice')
  assert.equal((await choiceOf(poll, DOORS[0])).choice, 'agree')
  await page.keyboard.press('Escape')

  await click('改1栋1单元302')
  await page.getByText('已经录入过').waitFor()
  await page.keyboard.type('2\n')
  await waitForDoorField(page)
  assert.equal((await choiceOf(poll, '1-1-302')).choice, 'oppose')
  await click('改1栋1单元301')
  await click('录错户了，撤回')
  await page.getByText('已撤回').waitFor()
  await seeTurnout(page, 5)
})

test('a paper that differs from the phone waits for its owner', async () => {
  const [voter] = (await staff('GET', `${poll.path}/voters?q=1-2-602`)).items
  const owner = await login(makePerson())
  const { version } = await ask('GET', '/public/privacy')
  const request = { property_id: voter.properties[0].id, name: '测试甲', relation: 'owner', privacy_version: version }
  const binding = await ask('POST', '/me/bindings', request, owner)
  await staff('POST', `/bindings/${binding.id}/verify`, {})
  await ask('PUT', `${poll.path}/ballots/${voter.voter_id}`, { choice: 'oppose' }, owner)

  const { page } = await openDesk(poll.path)
  await waitForDoorField(page)
  await typePapers(page, ['1-2-602'])
  await page.getByRole('row', { name: '1栋2单元602' }).getByText('待业主确认').waitFor()
  await page.locator('[data-warning=paper_conflict]').getByRole('link', { name: '去处理' }).waitFor()
  await page.getByText('手机 1 户，纸质 5 户').waitFor()
  await inspect(page, 'poll-conflict')
})

test('the open doors lead to the list for calling, with remarks and without serving', async () => {
  const [voter] = (await staff('GET', `${poll.path}/voters?q=1-2-601`)).items
  await staff('PATCH', '/properties/' + voter.properties[0].id, { note: '白天上班，晚上再打', reason: '修改备注' })
  const { page } = await openDesk(poll.path)
  await page.getByRole('link', { name: '未参与的 18 户' }).click()
  await page.getByRole('row', { name: '1栋2单元601' }).getByText('白天上班，晚上再打').waitFor()
  assert.equal(await page.locator('tbody tr').count(), 18)
  assert.doesNotMatch(await page.locator('main').innerText(), /送达|表决票|纸质票/)
  await inspect(page, 'poll-doors')
  await page.getByRole('link', { name: '打电话' }).click()
  await page.getByRole('button', { name: '开始拨打' }).waitFor()
  assert.doesNotMatch(await page.locator('main').innerText(), /送达|表决票|纸质票/)
})

test('Page Down goes on to the next estate, but not from a paper that is begun', async () => {
  await publishPoll()
  const { page } = await openDesk(poll.path)
  const next = (await page.getByRole('button', { name: '下一个小区' }).innerText()).split('：')[1]
  await page.keyboard.type('1-2-101\n')
  await page.keyboard.press('PageDown')
  await page.getByText('这张票尚未保存').waitFor()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.type('1\n')
  await page.keyboard.press('PageDown')
  await page.locator('.crumb', { hasText: next }).waitFor()
  await waitForDoorField(page)
  assert.equal((await choiceOf(poll, '1-2-101')).state, 'counted')
})

test('a poll that missed its quorum is extended, and its papers count', async () => {
  const short = await publishClosedPoll()
  const { page, click } = await openDesk(short.path)
  await page.getByText('已截止，先录入征询表').waitFor()
  assert.deepEqual(await page.locator('main .go:visible').allInnerTexts(), ['确认是截止前收到的'])
  await look(page, 'untyped')
  await click('没有纸质的')
  await page.getByText('已截止，还差 16 户').waitFor()
  await look(page, 'closed')
  await enterWithoutALine(short, 10)
  await page.reload()
  await page.getByText('截止后录入的 10 张还没有计入').waitFor()
  await click('查看或延长')
  await click('延长')
  await page.getByText('请张贴新的公告').waitFor()
  await seeTurnout(page, 10)
  await click('已张贴')
  await waitForDoorField(page)
})

test('after the close one line of the receipt log is asked for first, and the result follows', async () => {
  const late = await publishClosedPoll()
  const { page, dialog, click } = await openDesk(late.path + '?do=enter_papers')
  await page.getByLabel('经手人一').and(page.locator(':focus')).waitFor()
  await look(page, 'receipt')
  for (const name of ['甲某', '乙某']) {
    await page.keyboard.type(name)
    await page.keyboard.press('Tab')
  }
  await page.keyboard.type('16\n')
  await waitForDoorField(page)
  await typePapers(page, DOORS.slice(0, 18)) // two more than she counted
  await seeTurnout(page, 18)
  await look(page, 'totals')
  await click('去出结果')
  await page.getByText('就可以出结果').waitFor()
  await look(page, 'ready')
  await click('出结果')
  await dialog.getByText('您录入的 18 张：同意 18，不同意 0，弃权 0，无效 0').waitFor()
  assert.equal(await dialog.locator('.told').count(), 0)
  await look(page, 'asked')
  await dialog.getByRole('button', { name: '出结果' }).click()
  await page.getByRole('heading', { name: '通过', exact: true }).waitFor()
  running.delete(late.path)
  await look(page, 'result')
  assert.equal(await page.getByRole('button', { name: '打印结果公' }).count(), 0)
  await postResult(page)
  const sheet = (await download(page, '打印结果公示')).replace(/\s/g, '')
  assert.match(sheet, /18份由工作人员按征询表录入，其中18份没有扫描件/)
  const downloads = (await openMenu(page, '更多')).getByRole('button', { name: '下载' })
  assert.equal(await downloads.count(), 5) // 核验材料 is the street's
  await savePicture(page, 'task-poll-more')
  assert.match(await download(page, '下载送达记录'), /unserved/)
  await choose(page, '更多', '各户和统计')
  await page.getByText('结果核验方式').waitFor()
})

test('an unfinished pile is still open when she comes back', async () => {
  const late = await publishClosedPoll()
  const { page, dialog, click } = await openDesk(late.path + '?do=enter_papers')
  await page.getByLabel('经手人一').fill('甲某')
  await page.getByLabel('经手人二').fill('乙某')
  await page.getByLabel('还要录几张').fill('5')
  await click('确认是截止前收到的')
  await waitForDoorField(page)
  await typePapers(page, DOORS.slice(0, 2))
  await seeTurnout(page, 2)
  await page.reload()
  await page.getByText('3 张征询表登记了还没录入').waitFor()
  await waitForDoorField(page)
  await look(page, 'unfinished')
  assert.equal(await page.getByRole('button', { name: '出结果' }).count(), 0)
  await click('查看或延长')
  await look(page, 'not-ready')
  await page.getByRole('button', { name: '延长', exact: true }).waitFor()
  await click('有的无法录入')
  await dialog.getByLabel('张数').fill('3')
  await dialog.getByLabel('理由').fill('遗失')
  await click('核销')
  await page.getByText('已截止，还差 14 户').waitFor()
  await click('撤回')
  await page.getByText('3 张征询表登记了还没录入').waitFor()
})

test('the county reads the turnout, and is shown nothing to press', async () => {
  const { page } = await at('county', poll.path)
  await page.getByText('还差 9 户').waitFor()
  assert.equal(await page.locator('main .poll').getByRole('button').count(), 0)
})

test('the clerk marks a tenant’s paper, and the owner’s replaces it without being marked', async () => {
  const own = await publishPoll()
  const { page } = await openDesk(own.path + '?do=enter_papers')
  await waitForDoorField(page)
  await page.keyboard.type(DOORS[0] + '\n')
  await page.getByRole('radio', { name: '房主', checked: true }).waitFor()
  await page.getByRole('radio', { name: '租户' }).click()
  await page.locator('[role=radiogroup]:focus').waitFor()
  await page.keyboard.type('1\n')
  await seeTurnout(page, 1)
  assert.equal((await choiceOf(own, DOORS[0])).relation, 'tenant')

  await waitForDoorField(page)
  await page.keyboard.type(DOORS[0] + '\n')
  await page.getByText('租户或家里人答过').waitFor()
  await page.keyboard.press('ArrowDown') // a door with a paper stops the keys
  await page.keyboard.type('1') // 又交来一张
  await page.getByRole('radio', { name: '房主', checked: true }).waitFor()
  await look(page, 'signer')
  await page.keyboard.type('2\n')
  await waitForDoorField(page)
  const { relation, choice } = await choiceOf(own, DOORS[0])
  assert.deepEqual([relation, choice], ['owner', 'oppose'])
})
