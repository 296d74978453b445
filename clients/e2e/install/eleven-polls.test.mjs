// A new clerk asks eleven small estates for their willingness, from the board. The clock moves.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { makeClock } from '../clock.mjs'
import { serve } from './serve.mjs'

const MOST_CLICKS = 40
const MOST_CLICKS_TO_PRINT = 8
const ROOMS = ['101', '201', '301'] // two of them make the quorum
const nameEstates = (street) => Array.from({ length: 11 }, (_, i) => `${street}${i + 11}号院`)
const NAMES = nameEstates('东街')
const SHORT = NAMES[4] // only one paper comes back
const clerk = { username: 'clerk', role: 'street', area: '520523001', password: 'Wen-Teng-2027-1' }

const clock = makeClock()
const wechat = { GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'secret', ...clock.env }
const standin = spawn(process.env.GONGDI, ['wechat-standin', '--listen', '127.0.0.1:0'], { env: wechat })
const [standinAddress] = String(await once(standin.stdout, 'data')).match(/http\S+/)
const base = await serve({ after }, { ...wechat, GONGDI_WECHAT_BASE_URL: standinAddress }, [clerk])
process.env.BASE = base

// These read BASE when they are loaded.
const { open } = await import('../browser.mjs')
const { inspect } = await import('../office/tasks.mjs')
const { ask, login } = await import('../phone/world.mjs')
const { openOwner } = await import('./owner.mjs')

const { browser, page } = await open({ width: 1366, height: 768 })
page.setDefaultTimeout(30_000)
const dialog = page.getByRole('dialog')
const bar = page.getByRole('region', { name: '批量办理' })

after(async () => {
  await browser.close()
  if (standin.kill()) await once(standin, 'exit')
  clock.remove()
})

// The page itself reports every click and every warning that it shows. Two belong to this test: its server makes no
// backups, and the session ends under the open page when days pass.
const isOfTheTest = (words) => words.includes('备份') || words.startsWith('重新登录之前')
let clicks = 0
const warnings = new Set()
await page.exposeFunction('reportClick', () => clicks++)
await page.exposeFunction('reportWarning', (words) => isOfTheTest(words) || warnings.add(words))
await page.addInitScript(() => {
  const { document, MutationObserver, reportClick, reportWarning } = globalThis
  globalThis.requestIdleCallback = () => 0 // the console preloads no other pages
  globalThis.addEventListener('pointerdown', () => reportClick(), true)
  const report = () =>
    document
      .querySelectorAll('[role=alert], .told:not(.ok), dialog .amber, dialog .late')
      .forEach((warning) => reportWarning(warning.textContent.trim()))
  new MutationObserver(() => setTimeout(report)).observe(document, { childList: true, subtree: true })
})

const credentials = { username: clerk.username, password: clerk.password }
const newToken = async () => (await ask('POST', '/staff/session', credentials)).token
let token // of the day
const asClerk = (method, path, body) => ask(method, '/staff' + path, body, token)
const listPolls = async (street) =>
  (await asClerk('GET', '/motions?page_size=200')).items.filter((m) => m.title.startsWith(street))
const findPoll = async (name) => (await listPolls(name)).find((m) => m.status !== 'cancelled')
const phoneOf = (name, room) => `1990${name.startsWith('东') ? 1 : 2}0${name.slice(2, 4)}${room}`

async function importEstates(names) {
  const homes = names.flatMap((name) =>
    ROOMS.map((room, i) => `${name},城东社区,1栋,1单元,${room},80,${'赵钱孙'[i]}测试,${phoneOf(name, room)}`),
  )
  const body = new FormData()
  body.append('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人,电话', ...homes].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + (await newToken()) }
  const answer = await fetch(base + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  assert.equal(answer.status, 201, await answer.clone().text())
  return (await answer.json()).estates
}

/** Binds a home's owner by her number. */
async function bindOwner(openid, estate, room) {
  const owner = await login(openid)
  const { version } = await ask('GET', '/public/privacy')
  const { items } = await ask('GET', `/estates/${estate.id}/properties`, undefined, owner)
  const { code } = await ask('POST', '/_standin/phone-codes', { openid, phone: phoneOf(estate.name, room) })
  const home = items.find((one) => one.room === room)
  const request = { property_id: home.id, relation: 'owner', phone_code: code, privacy_version: version }
  await ask('POST', '/me/bindings', request, owner)
}

/** Logs in by keyboard, as on each morning, and waits for 今日待办. */
async function comeToWork() {
  token = await newToken()
  await page.goto('about:blank')
  await page.goto(base + '/office/#/today')
  await page.getByLabel('用户名').fill(clerk.username)
  await page.getByLabel('密码', { exact: true }).fill(clerk.password)
  await page.keyboard.press('Enter')
  await page.getByText('近期期限').waitFor()
}

const press = (name, within = dialog) => within.getByRole('button', { name, exact: true }).click()
const readButtons = async () => (await bar.getByRole('button').allInnerTexts()).map((words) => words.trim())

/** Reads something again until it is as expected, for ten seconds. */
async function expectSoon(read, expected) {
  for (let tries = 0; tries < 100 && !isDeepStrictEqual(await read(), expected); tries++) await page.waitForTimeout(100)
  assert.deepEqual(await read(), expected)
}

const expectButtons = (...names) => expectSoon(readButtons, ['取消选择', ...names, '打印', '更多'])

/** Presses a button that prints, and returns the file's pages without white space. */
async function print(name) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(name)])
  const text = execFileSync('pdftotext', [await file.path(), '-']).toString()
  await page.getByRole('dialog', { name }).waitFor({ state: 'detached' })
  return text
    .split('\f')
    .map((words) => words.replace(/\s/g, ''))
    .filter(Boolean)
}

async function openTask(label) {
  await page.getByRole('link', { name: '去办理：' + label, exact: true }).click()
}

async function askAll(works) {
  await press('发起意愿征询 11', bar)
  await dialog.getByLabel('改造内容').fill(works)
  await press('下一步')
  await dialog.getByRole('img', { name: '号院的公告' }).waitFor()
  await dialog.getByText('可发布 11 个').waitFor()
}

async function publishAndPrint() {
  await page.locator('.nav').getByRole('link', { name: '小区', exact: true }).click()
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
    assert.ok(forms.filter((text) => text.includes(name)).length >= ROOMS.length, name)
  }
}

/** Types every estate's papers, and goes from one estate to the next, without the mouse. */
async function typePapers() {
  await page.getByRole('row', { name: NAMES[0] }).getByRole('link', { name: '录入纸质票' }).click()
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
  const estates = await importEstates(NAMES)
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
  await page.getByRole('row', { name: SHORT }).getByText('进行中，还差 2 户').waitFor()
  await typePapers()

  await clock.passClose(base, await findPoll(SHORT), newToken, page)
  await comeToWork()
  await inspect(page, 'polls-today-closed')
  await openTask('延长或出结果')
  await page.getByRole('row', { name: SHORT }).getByText('已截止，还差 1 户').waitFor()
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
  await owner.tap(/^\s*同意/)
  await owner.tap('提交：同意')
  await owner.reads('投好了', 'answered')

  await clock.passClose(base, await findPoll(SHORT), newToken, page)
  await comeToWork()
  await page.locator('.nav').getByRole('link', { name: '小区', exact: true }).click()
  await page.getByLabel('选择' + SHORT).check()
  sheets.push(...(await giveResults(1)))

  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)
  assert.deepEqual([...warnings], [])
  for (const name of NAMES)
    assert.ok(
      sheets.some((text) => text.includes(name) && text.includes('公示')),
      name,
    )
  assert.deepEqual(
    (await asClerk('GET', '/board')).items.map(({ bar, next }) => [bar.agree, bar.outcome, next.code]),
    NAMES.map(() => [2, 'passed', 'open_project']),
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
  await importEstates(OTHERS)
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

test('after a night without the server, the street ends eleven holds with one reason', async () => {
  const withdrawn = (await listPolls('西街')).find((m) => m.status === 'cancelled')
  await clock.passDays(clock.daysUntil(withdrawn.closes_at) - 0.4, page)
  // The server notices the gap in its next job, or at once in a request like this.
  const resumption = ask('POST', `/staff/motions/${withdrawn.id}/resume`, { reason: '测试' }, await newToken())
  await assert.rejects(resumption, /motion_not_held/)
  await comeToWork()
  await inspect(page, 'polls-today-held')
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
