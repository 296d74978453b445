// The second half of a vote, by somebody who reads what stands on the screen:
// a resident is recognised, a paper entered, a conflict settled, the result
// sealed, printed and posted.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { ask, login, makePerson } from '../phone/world.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { postResult } from './tasks.mjs'

let browser, page, motion, voter, home, code, resident
before(async () => {
  const token = await logIn('street')
  motion = (await call(token, 'GET', '/motions?status=open')).items.find((m) => m.scope.label === '石岭小区')
  voter = (await call(token, 'GET', `/motions/${motion.id}/voters?status=none&building=1栋`)).items[0]
  home = voter.properties[0]

  // Somebody whose telephone is not the one in the list.
  const { owners } = await call(token, 'POST', `/properties/${home.id}/reveal`, { reason: '核对' })
  resident = await login(makePerson())
  const { version } = await ask('GET', '/public/privacy')
  await ask('POST', '/me/bindings', { property_id: home.id, name: owners[0].name, relation: 'owner', id_last6: '000000', privacy_version: version }, resident)

  // The list that is printed with the papers names the code of each home.
  const folder = mkdtempSync(join(tmpdir(), 'papers-'))
  writeFileSync(join(folder, 'papers.pdf'), Buffer.from(await call(token, 'POST', '/sheets/print', { motion_ids: [motion.id], building: '1栋' })))
  const words = execFileSync('pdftotext', [join(folder, 'papers.pdf'), '-']).toString()
  rmSync(folder, { recursive: true })
  code = words.slice(words.indexOf(home.label)).match(/[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}/)[0]
  ;({ browser, page } = await open({ width: 1366, height: 650 }))
  await page.goto(`${BASE}/office/?demo=street#/motions/${motion.id}`)
})
after(() => browser?.close())

test('a resident whose telephone is not in the list is recognised, and votes', async () => {
  await page.getByRole('link', { name: '核对身份', exact: true }).click()
  await page.locator('.pick-list button', { hasText: voter.properties[0].label }).last().click()
  await page.getByLabel('当面看过本人和证件').check()
  await page.getByRole('button', { name: '通过', exact: true }).click()
  await page.getByText('已通过，并已通知申请人').waitFor()
  await ask('PUT', `/motions/${motion.id}/ballots/${voter.voter_id}`, { choice: 'oppose' }, resident)
})

test('the same owner has signed a paper that says otherwise: the owner tells which stands', async () => {
  await page.goto(`${BASE}/office/#/motions/${motion.id}`)
  await choose(page, '更多', '连同照片录入')
  await page.getByLabel('门牌', { exact: true }).fill(code.toLowerCase())
  await page.getByText('已在手机上回答').waitFor()
  await page.keyboard.press('1')
  await page.keyboard.press('Enter')
  await page.getByText('待业主确认').waitFor()
  await page.getByRole('button', { name: '收起照片' }).click()
  await page.locator('[data-warning=paper_conflict]').getByRole('link', { name: '去处理' }).click()
  await page.getByText('这一份是您录入的').waitFor()
  const colleague = await (await browser.newContext()).newPage()
  await colleague.goto(`${BASE}/office/?demo=colleague#/motions/${motion.id}?tab=conflicts`)
  await colleague.getByLabel(home.label + '见证人').fill('刘一、陈二')
  await colleague.getByRole('button', { name: '业主确认以纸质票为准' }).click()
  await colleague.getByRole('button', { name: '业主确认以纸质票为准' }).waitFor({ state: 'detached' })
  await page.getByRole('link', { name: '回到征询' }).click()
})

test('the result is sealed early, printed and posted', async () => {
  await choose(page, '更多', '提前出结果')
  await page.getByLabel('提前出结果原因').fill('演练')
  await page.getByRole('dialog').getByRole('button', { name: '出结果' }).click()
  await page.getByRole('heading', { name: /^(通过|未通过|暂不能认定)$/ }).waitFor()

  await postResult(page)
  assert.equal(await page.getByRole('button', { name: '公示结果' }).count(), 0)
  const [printed] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: '打印结果公示' }).click()])
  assert.match(printed.suggestedFilename(), /\.pdf$/)
})
