// A new clerk at the board of an empty installation, whose clock moves. Importing this file starts server and browser.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { after } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { makeClock } from '../clock.mjs'
import { serve } from './serve.mjs'
import { watchClicks } from './watch.mjs'

const clerk = { username: 'clerk', role: 'street', area: '520523001', password: 'Wen-Teng-2027-1' }

export const clock = makeClock()
const wechat = { GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'secret', ...clock.env }
const standin = spawn(process.env.GONGDI, ['wechat-standin', '--listen', '127.0.0.1:0'], { env: wechat })
const [standinAddress] = String(await once(standin.stdout, 'data')).match(/http\S+/)
export const base = await serve({ after }, { ...wechat, GONGDI_WECHAT_BASE_URL: standinAddress }, [clerk])
process.env.BASE = base

// These read BASE when they are loaded.
const { open } = await import('../browser.mjs')
const { inspect } = await import('../office/tasks.mjs')
const { ask, login } = await import('../phone/world.mjs')
const { openOwner } = await import('./owner.mjs')

const { browser, page } = await open({ width: 1366, height: 768 })
export { ask, inspect, openOwner, page }
page.setDefaultTimeout(30_000)
export const dialog = page.getByRole('dialog')
export const bar = page.getByRole('region', { name: '批量办理' })

after(async () => {
  await browser.close()
  if (standin.kill()) await once(standin, 'exit')
  clock.remove()
})

// The page itself reports every click and every warning that it shows. Two belong to this test: its server makes no
// backups, and the session ends under the open page when days pass.
const isOfTheTest = (words) => words.includes('备份') || words.startsWith('重新登录之前')
export let clicks = 0
export const warnings = new Set()
await watchClicks(page, () => clicks++)
await page.exposeFunction('reportWarning', (words) => isOfTheTest(words) || warnings.add(words))
/** The lines that a screen has shown, outside 更多, with a word of an owners' vote. */
export const linesOfAVote = new Set()
export const WORDS_OF_A_VOTE = /表决票|纸质票|送达|封存|召集人|见证人|监票人|专有部分/
await page.exposeFunction('reportScreen', (words) => {
  for (const line of words.split('\n')) if (WORDS_OF_A_VOTE.test(line)) linesOfAVote.add(line)
})
await page.addInitScript(() => {
  const { document, MutationObserver, reportScreen, reportWarning } = globalThis
  globalThis.requestIdleCallback = () => 0 // the console preloads no other pages
  function report() {
    document
      .querySelectorAll('[role=alert], .told:not(.ok), dialog .amber, dialog .late')
      .forEach((warning) => reportWarning(warning.textContent.trim()))
    const showsMore = [...document.querySelectorAll('[aria-expanded=true]')].some((menu) =>
      /更多/.test(menu.textContent),
    )
    if (document.body && !showsMore) reportScreen(document.body.innerText)
  }
  new MutationObserver(() => setTimeout(report)).observe(document, { childList: true, subtree: true })
})

const credentials = { username: clerk.username, password: clerk.password }
export const newToken = async () => (await ask('POST', '/staff/session', credentials)).token
let token // of the day
export const asClerk = (method, path, body) => ask(method, '/staff' + path, body, token)
const phoneOf = (name, room) => `1990${name.startsWith('东') ? 1 : 2}0${name.slice(2, 4)}${room}`

export async function upload(path, lines) {
  const body = new FormData()
  body.append('file', new Blob([lines.join('\n')]), '表格.csv')
  const headers = { Authorization: 'Bearer ' + (await newToken()) }
  const answer = await fetch(base + '/api/v1/staff' + path, { method: 'POST', headers, body })
  assert.equal(answer.status, 201, await answer.clone().text())
  return answer.json()
}

export async function importEstates(names, rooms) {
  const homes = names.flatMap((name) =>
    rooms.map((room, i) => `${name},城东社区,1栋,1单元,${room},80,${'赵钱孙李周吴'[i]}测试,${phoneOf(name, room)}`),
  )
  return (await upload('/roster-imports', ['小区,社区,楼栋,单元,房号,面积,产权人,电话', ...homes])).estates
}

/** Binds a home's owner by her number. */
export async function bindOwner(openid, estate, room) {
  const owner = await login(openid)
  const { version } = await ask('GET', '/public/privacy')
  const { items } = await ask('GET', `/estates/${estate.id}/properties`, undefined, owner)
  const { code } = await ask('POST', '/_standin/phone-codes', { openid, phone: phoneOf(estate.name, room) })
  const home = items.find((one) => one.room === room)
  const request = { property_id: home.id, relation: 'owner', phone_code: code, privacy_version: version }
  await ask('POST', '/me/bindings', request, owner)
}

/** Logs in by keyboard, as on each morning, and waits for 今日待办. */
export async function comeToWork() {
  token = await newToken()
  await page.goto('about:blank')
  await page.goto(base + '/office/#/today')
  await page.getByLabel('用户名').fill(clerk.username)
  await page.getByLabel('密码', { exact: true }).fill(clerk.password)
  await page.keyboard.press('Enter')
  await page.getByText('近期期限').waitFor()
}

export const press = (name, within = dialog) => within.getByRole('button', { name, exact: true }).click()
const readButtons = async () => (await bar.getByRole('button').allInnerTexts()).map((words) => words.trim())

/** Reads something again until it is as expected, for ten seconds. */
export async function expectSoon(read, expected) {
  for (let tries = 0; tries < 100 && !isDeepStrictEqual(await read(), expected); tries++) await page.waitForTimeout(100)
  assert.deepEqual(await read(), expected)
}

export const expectButtons = (...names) => expectSoon(readButtons, ['取消选择', ...names, '打印', '更多'])

/** Presses a button that saves a file, and returns the file. */
export async function download(name, within) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(name, within)])
  await page.getByRole('dialog', { name }).waitFor({ state: 'detached' })
  return readFileSync(await file.path())
}

export const print = async (name) => readPages(await download(name))

/** Returns a PDF file's pages without white space. */
export function readPages(file, ...options) {
  return String(execFileSync('pdftotext', [...options, '-', '-'], { input: file }))
    .split('\f')
    .map((words) => words.replace(/\s/g, ''))
    .filter(Boolean)
}

export async function openTask(label) {
  await page.getByRole('link', { name: '去办理：' + label, exact: true }).click()
}

export const openBoard = () => page.locator('.nav').getByRole('link', { name: '小区', exact: true }).click()
