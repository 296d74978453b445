// The console on an office PC: plain http, and a browser without the functions that came after Chromium 86.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { BASE, launch, open } from '../browser.mjs'
import { ask, bind, makePerson } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { openSettings } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect, makeEstate, today } from './tasks.mjs'

const OFFICE = `http://office.test:${new URL(BASE).port}/office/`
const at = deskOf('auditor')

function removeLaterFunctions() {
  const names = `at findLast findLastIndex toReversed toSorted toSpliced with hasOwn groupBy withResolvers try
    timeout structuredClone transfer transferToFixedLength fromAsync canParse isWellFormed`.split(/\s+/)
  const prototypes = [Array, String, ArrayBuffer, Object.getPrototypeOf(Uint8Array)].map((type) => type.prototype)
  for (const owner of [...prototypes, Object, Array, Map, Promise, URL, AbortSignal, globalThis]) {
    for (const name of names) delete owner[name]
  }
}

let pc, token, estate, motion
let workers = 0
before(async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '内网')
  const scope = { type: 'estate', id: estate.id }
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  motion = await call(token, 'POST', '/motions', { scope, kind: 'ordinary', title: '内网', text: '同意？', ...time })
  await call(token, 'POST', `/motions/${motion.id}/publish`)

  const browser = launch('--no-proxy-server', `--host-resolver-rules=MAP office.test ${new URL(BASE).hostname}`)
  pc = await open({ width: 1366, height: 650 }, {}, browser)
  await pc.context.addInitScript(removeLaterFunctions)
  await pc.context.route('**/pdfWorker-*', async (route) => {
    const response = await route.fetch({ url: BASE + new URL(route.request().url()).pathname })
    workers++
    await route.fulfill({ response, body: `(${removeLaterFunctions})();${await response.text()}` })
  })
  await pc.page.goto(OFFICE + '?demo=street')
  await pc.page.waitForURL(/#\/today/)
  assert.equal(await pc.page.evaluate(() => globalThis.isSecureContext), false)
})
after(async () => {
  await pc.browser.close()
  await call(token, 'POST', `/motions/${motion.id}/cancel`, { reason: '试用结束' })
})

test('the words for the group are copied', async () => {
  const { page } = pc
  await page.goto(`${OFFICE}#/motions/${motion.id}?tab=reach`)
  await page.getByRole('button', { name: '提醒未投' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('button', { name: '复制' }).click()
  await page.getByText('已复制').waitFor()
  const field = dialog.getByLabel('发到群里的话')
  const words = await field.inputValue()
  await field.evaluate((element) => Object.assign(element, { readOnly: false, value: '' }).focus())
  await page.keyboard.press('Control+V')
  assert.equal(await field.inputValue(), words)
})

test('JPEG 2000 pages are read, and a damaged one is named and not called blank', async () => {
  const { page } = pc
  await page.goto(`${OFFICE}#/motions/${motion.id}?do=enter_scans`)
  // Its pages: a tick, white, a stream that is cut off.
  await page.setInputFiles('input[type=file]', new URL('testdata/jpeg2000.pdf', import.meta.url).pathname)
  await page.getByText(/共 1 页.*另有 1 页空白/).waitFor({ timeout: 60_000 })
  await page.getByText('jpeg2000.pdf 第 3 页 未能完整读取').waitFor()
  assert.equal(workers, 1)
  await inspect(page, 'undecoded-page')
})

test('the form warns of a live tally', async () => {
  const { page } = pc
  await page.goto(OFFICE + '#/motions/new')
  await openSettings(page)
  await page.getByText('全部票数', { exact: true }).click()
  await page.getByText('就能推算出').waitFor()
  await inspect(page, 'live-tally')
})

test('the auditor finds a paper that was entered over a phone ballot and retracted', async () => {
  const owner = await bind(makePerson(), estate.homes[0].id)
  const [{ voter_id }] = (await ask('GET', '/motions/' + motion.id, undefined, owner)).my_ballots
  const ballot = `/motions/${motion.id}/ballots/${voter_id}`
  await ask('PUT', ballot, { choice: 'agree' }, owner)
  await call(token, 'PUT', ballot, { channel: 'paper', choice: 'agree', signed_on: today })
  assert.match(JSON.stringify(await ask('GET', '/inbox', undefined, owner)), /又录了一张纸质票/)
  await call(await logIn('community'), 'POST', ballot + '/retraction', { reason: '录错了' })
  const { page } = await at('auditor', '/audit')
  await fill(page, { 事项: '手机已投户' })
  await page.getByRole('row', { name: /内网.*1栋1单元101，录入账号 \w+/ }).waitFor()
  await inspect(page, 'audit-retracted')
})

test('a browser that cannot run the console says what to do', async () => {
  const advice = '请切换到极速模式，或升级浏览器'
  assert.equal(await pc.page.getByText(advice).count(), 0)
  const page = await pc.context.newPage()
  await page.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '@' }))
  await page.goto(OFFICE)
  await page.getByText(advice).waitFor()
  assert.equal(await page.locator('meta[name=renderer]').getAttribute('content'), 'webkit')
  await savePicture(page, 'console-old-browser')
  await page.close()
})
