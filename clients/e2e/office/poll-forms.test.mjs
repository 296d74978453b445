// A poll's forms are printed two to a sheet, and a half that was cut off and scanned finds its home.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('the dialog states the sheets, and the lower half of one is read by its small code', async (t) => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '半页')
  const time = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 86_400_000) }
  const words = { title: '改造意愿征询', text: '改造内容：屋面防水。' }
  const draft = { scope: { type: 'estate', id: estate.id }, kind: 'willingness', ...words, ...time }
  const path = '/motions/' + (await call(token, 'POST', '/motions', draft)).id
  await call(token, 'POST', path + '/publish')
  t.after(() => call(token, 'POST', path + '/cancel', { reason: '演练' }))

  const { page, dialog, click } = await at('street', path)
  await choose(page, '打印', '打印征询表')
  await dialog.getByText(/共 6 张 A4 纸.*征询表 12 份，每份半页/).waitFor()
  await inspect(page, 'poll-forms-print')
  const [download] = await Promise.all([page.waitForEvent('download'), click('生成 PDF')])
  const file = await download.path()
  assert.match(String(execFileSync('pdfinfo', [file])), /Pages:\s+6\n/)

  const lowerHalf = ['-f', '1', '-l', '1', '-r', '150', '-y', '877', '-H', '877']
  const [home] = String(execFileSync('pdftotext', [...lowerHalf, '-W', '1240', file, '-'])).match(/\d栋\d单元\d+/)
  const buffer = execFileSync('pdftoppm', [...lowerHalf, '-jpeg', file])
  await at('street', path + '?do=enter_scans')
  await page.locator('input[type=file]').first().setInputFiles({ name: 'half.jpg', mimeType: 'image/jpeg', buffer })
  await page.getByText(home).first().waitFor()
  await page.getByRole('button', { name: '整页' }).waitFor()
  await inspect(page, 'poll-forms-scan')
})
