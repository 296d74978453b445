// An empty installation and a list of names only: ten owners answer on their phones, and nobody comes to the office.
// GONGDI_VERIFIER names another release's program, which then verifies the bundle.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'
import { scan } from './camera.mjs'
import { serve } from './serve.mjs'
import { watchClicks } from './watch.mjs'

const MOST_TAPS = 12
const MOST_CLICKS = 3
const ESTATE = '邮电局宿舍'
const OWNERS = [...'赵钱孙李周吴郑王冯陈'].map((surname, i) => ({
  name: surname + '测试',
  room: `${Math.floor(i / 2) + 1}0${(i % 2) + 1}`,
  choice: i % 5 === 4 ? '不同意' : '同意',
}))
const credentials = { username: 'clerk', password: 'Wen-Teng-2027-1' }
const clerk = { ...credentials, role: 'street', area: '520523001' }

const clock = makeClock()
const wechat = { GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'secret', ...clock.env }
const standin = spawn(process.env.GONGDI, ['wechat-standin', '--listen', '127.0.0.1:0'], { env: wechat })
const [standinAddress] = String(await once(standin.stdout, 'data')).match(/http\S+/)
const base = await serve({ after }, { ...wechat, GONGDI_WECHAT_BASE_URL: standinAddress }, [clerk])
process.env.BASE = base

// These read BASE when they are loaded.
const { open } = await import('../browser.mjs')
const { inspect } = await import('../office/tasks.mjs')
const { ask, phone } = await import('../phone/world.mjs')

const folder = mkdtempSync(join(tmpdir(), 'gongdi-names-'))
const { browser, page } = await open({ width: 1366, height: 768 })
page.setDefaultTimeout(30_000)

after(async () => {
  await browser.close()
  if (standin.kill()) await once(standin, 'exit')
  clock.remove()
  rmSync(folder, { recursive: true })
})

let clicks = 0
await watchClicks(page, () => clicks++)

const newToken = async () => (await ask('POST', '/staff/session', credentials)).token
const read = async (path) => ask('GET', '/staff' + path, undefined, await newToken())
const press = (name) => page.getByRole('button', { name, exact: true }).last().click()

async function logIn(path) {
  await page.goto('about:blank')
  await page.goto(base + '/office/#' + path)
  await page.getByLabel('用户名').fill(clerk.username)
  await page.getByLabel('密码', { exact: true }).fill(clerk.password)
  await page.keyboard.press('Enter')
}

async function print(name) {
  const button = page.getByRole('dialog').getByRole('button', { name, exact: true })
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()])
  await page.getByRole('dialog', { name }).waitFor({ state: 'detached' })
  await press('关闭')
  return readFileSync(await file.path())
}

async function tickEstate() {
  await page.locator('.nav').getByRole('link', { name: '小区', exact: true }).click()
  await page.getByLabel('选择' + ESTATE).check()
}

/** Imports the list, publishes the poll, and returns the page that the code on the wall sheet opens. */
async function publishPoll() {
  await logIn('/estates/import')
  const rows = OWNERS.map(({ room, name }) => `${ESTATE},城东社区,1栋,1单元,${room},${name}`)
  const buffer = Buffer.from(['小区,社区,楼栋,单元,房号,产权人', ...rows].join('\n'))
  await page.setInputFiles('input[type=file]', { name: '名册.csv', mimeType: 'text/csv', buffer })
  await press(/^存入 10 户/)
  await page.getByText('已保存 10 户').waitFor()
  await tickEstate()
  await press('发起意愿征询 1')
  await page.getByLabel('改造内容').fill('屋面防水、楼道照明')
  for (const name of ['下一步', '发布 1 个小区']) await press(name)
  const sheet = await print('打印公告')
  await press('已张贴 1')
  await page.getByRole('button', { name: '已张贴' }).waitFor({ state: 'detached' })
  return scan(sheet, '-r 100').replace('standin://pages/', '')
}

/** Counts every tap: also those on WeChat's panels, and that into the name's field. */
async function answer(t, code, { name, room, choice }) {
  const p = await phone(t, 'owner-' + room, { number: '19900000' + room })
  await clock.passDays(0, p.page)
  await p.go(code)
  await p.sees(ESTATE)
  for (const words of ['去投票', '1单元', room, '允许', '是，并同意条款', '允许']) {
    await p.tap(words)
    await p.settled()
  }
  await p.page.locator('input:visible').first().tap()
  p.taps++
  await p.page.keyboard.insertText(name)
  for (const words of ['去投票', new RegExp(`^\\s*${choice}\\s*$`), '提交：' + choice]) await p.tap(words)
  for (const words of ['收到了，社区核对后计入', '您选了：' + choice, `${ESTATE} 1栋1单元${room}`]) await p.sees(words)
  assert.equal(await p.button('允许').count(), 0, 'a second panel')
  assert.ok(p.taps <= MOST_TAPS, `${p.taps} taps`)
  t.diagnostic(`${room}: ${p.taps} taps`)
  await p.context.close()
}

async function acceptFive(t) {
  await logIn('/today')
  clicks = 0
  await page
    .getByRole('link', { name: /^去办理：.*手机作答/ })
    .first()
    .click()
  await press('计入这 5 户')
  await page.getByText('已计入 5 户').waitFor()
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)
  t.diagnostic(`${clicks} clicks`)
  await inspect(page, 'names-only-accepted')
}

async function verifyBundle(poll) {
  const headers = { Authorization: 'Bearer ' + (await newToken()) }
  const bundle = await fetch(`${base}/api/v1/staff/motions/${poll.id}/evidence.zip`, { headers })
  assert.equal(bundle.status, 200)
  const file = join(folder, 'bundle.zip')
  writeFileSync(file, Buffer.from(await bundle.arrayBuffer()))
  return execFileSync(process.env.GONGDI_VERIFIER ?? process.env.GONGDI, ['verify', file]).toString()
}

test('ten owners answer from home; five are accepted before the close and five after it', async (t) => {
  const code = await publishPoll()
  const [poll] = (await read('/motions')).items
  await clock.passDays(2, page)
  for (const owner of OWNERS.slice(0, 5)) await answer(t, code, owner)
  await acceptFive(t)
  for (const owner of OWNERS.slice(5)) await answer(t, code, owner)
  assert.equal((await read(`/motions/${poll.id}/tally`)).participating.heads, 5)
  assert.equal((await read('/bindings?status=pending')).total, 0)

  await clock.passClose(base, poll, newToken, page)
  const last = await phone(t, 'owner-' + OWNERS.at(-1).room)
  await clock.passDays(0, last.page)
  await last.go(code)
  await last.sees('已经截止，不能再改')
  await acceptFive(t)
  await tickEstate()
  for (const name of ['出结果 1', '出结果 1 个小区', '关闭', '公示结果 1', '公示 1 个小区']) await press(name)
  const sheet = execFileSync('pdftotext', ['-', '-'], { input: await print('打印结果公示') })
  assert.match(String(sheet).replace(/\s/g, ''), /手机作答，社区核对\D{0,6}10/)

  const { outcome, agree, oppose, phone_answers } = await read(`/motions/${poll.id}/tally`)
  assert.deepEqual([outcome, agree.heads, oppose.heads, phone_answers.counted], ['passed', 8, 2, 10])
  t.diagnostic(await verifyBundle(poll))
  await last.revisit('home/index')
  await last.sees(/^已计入$/)
})
