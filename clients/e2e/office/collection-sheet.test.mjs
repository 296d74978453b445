// A clerk prints whom to ring in a collection of several buildings.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { asClerk, dayAhead } from '../phone/renewal-world.mjs'
import { office } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { takeCash } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const REVEAL = '**/buildings/*/reveal'

/** Returns the text of the sheet without spaces, once the page has asked the browser to print it. */
async function readSheet(page, picture) {
  await page.waitForFunction(() => globalThis.printed)
  await page.evaluate(() => (globalThis.printed = false))
  await page.emulateMedia({ media: 'print' })
  await savePicture(page, picture)
  await page.emulateMedia({ media: null })
  const input = await page.pdf({ format: 'A4' })
  return execFileSync('pdftotext', ['-layout', '-', '-'], { input, encoding: 'utf8' }).replace(/\s/g, '')
}

test('the sheet says what it leaves out, waits for the numbers, and marks who has paid', async () => {
  const estate = await makeEstate(await office(), '催缴', { buildings: ['1栋', '2栋', '3栋'] })
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 500_00, due_on: dayAhead(5) }
  const { id } = await asClerk('POST', '/collections', { scope: { type: 'estate', id: estate.id }, ...terms })
  await asClerk('POST', `/collections/${id}/publish`)
  const { page, click } = await at('street', '/funds/collections/' + id)
  await takeCash(page, '1-1-101', { reference: '催缴1' })
  await takeCash(page, '1-1-102', { amount: '200', reference: '催缴2' })
  await at('street', '/funds/collections/' + id)
  await page.evaluate(() => (globalThis.print = () => (globalThis.printed = true)))

  await click('未交齐 36')
  await page.getByLabel('查看目的').selectOption('联系出资事宜')
  await page.getByRole('status').getByText('只列出1栋的 12 户，其他楼栋还有 24 户未交齐。').waitFor()
  await page.getByText('每打开一栋都留有记录').waitFor()
  await inspect(page, 'collection-one-building')
  await click('打印此表')
  const one = await readSheet(page, 'collection-sheet-one-building')
  assert.match(one, /本表不全：只列出1栋的12户，其他楼栋还有24户未交齐。/)
  assert.match(one, /1单元101\D*500\.00500\.00已交，待复核/)
  assert.match(one, /1单元102\D*500\.00200\.00300\.00已交一部分，待复核/)

  await page.route(REVEAL, (route) => route.abort())
  await click('显示全部楼栋')
  await page.getByRole('button', { name: '重试' }).waitFor()
  await click('打印此表')
  assert.match(await readSheet(page, 'collection-sheet-unopened'), /有24户的姓名和电话未能打开/)
  await page.unroute(REVEAL)

  let release
  const held = new Promise((resolve) => (release = resolve))
  await page.route(REVEAL, (route) => held.then(() => route.continue()))
  await page.getByRole('button', { name: '重试' }).click()
  await page.getByRole('button', { name: '打印此表' }).click()
  await page.getByRole('button', { name: '读完电话就打印' }).waitFor()
  assert.equal(await page.evaluate(() => globalThis.printed), false)
  release()
  const all = await readSheet(page, 'collection-sheet-all')
  assert.equal(all.match(/测试甲/g).length, 36)
  assert.doesNotMatch(all, /本表不全|未能?打开/)
})
