// Papers by keyboard alone: the code is read from the picture, the clerk
// presses the choice and Enter.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { call, logIn } from './staff.mjs'
import { waitForTyped } from './typing.mjs'

const PAPERS = process.env.GONGDI_TEST_LONG ? 60 : 3 // in one sitting
const MOST_KEYS = 6 // each, beside the code
const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()
const folder = mkdtempSync(join(tmpdir(), 'papers-'))
let browser, page, motion

before(async () => {
  ({ browser, page } = await open({ width: 1366, height: 650 }))
  const token = await logIn('street')
  const estate = (await call(token, 'GET', '/estates')).items.find((e) => e.name === '临江花园')
  motion = await call(token, 'POST', '/motions', {
    scope: { type: 'estate', id: estate.id }, kind: 'willingness', title: '纸质意愿征询', text: '是否愿意改造？', paper_check: 'double',
    opens_at: inDays(-0.01), closes_at: inDays(5),
  })
  await call(token, 'POST', `/motions/${motion.id}/publish`)
  const pdf = await call(token, 'POST', '/sheets/print', { motion_ids: [motion.id] })
  writeFileSync(join(folder, 'papers.pdf'), Buffer.from(pdf))
  // Two forms share a page, and are cut apart.
  for (let i = 0; i < PAPERS; i++) {
    const number = String(1 + Math.floor(i / 2))
    const half = ['-r', '110', '-f', number, '-l', number, '-y', String((i % 2) * 643), '-H', '643']
    execFileSync('pdftoppm', ['-jpeg', ...half, join(folder, 'papers.pdf'), join(folder, 'paper' + (100 + i))])
  }
})
after(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true })
})

test('papers are entered with few keys, the code read from the picture', async () => {
  let keys = 0
  const press = async (key) => { keys++; await page.keyboard.press(key) }
  await page.goto(`${BASE}/office/?demo=street#/motions/${motion.id}?do=enter_scans`)
  const pictures = readdirSync(folder).filter((name) => name.endsWith('.jpg')).map((name) => join(folder, name))
  await page.route('**/staff/files', (upload) => upload.abort(), { times: 1 }) // the first one goes up again with its paper
  await page.setInputFiles('input[type=file]', pictures)

  for (let entered = 1; entered <= PAPERS; entered++) {
    await page.getByText('还未参与').waitFor()
    await press(String(1 + (entered % 3)))
    await press('Enter')
    await waitForTyped(page, entered)
  }
  console.log(`keys for ${PAPERS} papers: ${keys}`)
  assert.ok(keys <= MOST_KEYS * PAPERS)
})

test('another member of staff reads the same papers once more, and only then they are checked', async (t) => {
  const second = await open({ width: 1366, height: 650 })
  t.after(() => second.browser.close())
  const token = await logIn('community')
  const waiting = () => call(token, 'GET', `/motions/${motion.id}/papers`)
  const { total, items: [first] } = await waiting()
  assert.equal(total, PAPERS)
  const right = { agree: '同意', oppose: '不同意', abstain: '弃权' }[first.choice]
  const wrong = right === '同意' ? '不同意' : '同意'
  await second.page.goto(`${BASE}/office/?demo=community#/motions/${motion.id}?do=check_papers`)
  await second.page.getByText(`尚有 ${total} 张`).waitFor()
  await second.page.getByRole('radio', { name: new RegExp(`^\\d ?${wrong}`) }).click()
  await second.page.keyboard.press('Enter')
  await second.page.getByText(`录入内容为“${right}”`).waitFor()
  await second.page.getByRole('radio', { name: new RegExp(`^\\d ?${right}`) }).click()
  await second.page.keyboard.press('Enter')
  await second.page.getByRole('status').getByText('核对成功').waitFor()
  assert.equal((await waiting()).total, total - 1)
})

test('a code is read whose own squares look like one of its corners', async () => {
  await page.setInputFiles('input[type=file]', new URL('testdata/hard-code.png', import.meta.url).pathname)
  await page.waitForFunction(() => document.querySelector('input.code').value === 'HESK-XE2Y-02C1')
})
