// An office without a list is led to its first vote; who wants to try it first
// gets an estate of made-up people, and throws it away as a whole.
import { after, before, test } from 'node:test'
import { BASE, open } from '../browser.mjs'

let browser, page
before(async () => {
  ({ browser, page } = await open({ width: 1366, height: 650 }))
  // The demo has estates: the page of the day alone is told that there are none.
  await page.route('**/staff/estates?page_size=1', (route) => route.fulfill({ json: { items: [], total: 0 } }))
  await page.goto(BASE + '/office/?demo=street#/today')
})
after(() => browser?.close())

test('a practice estate is made with one click and thrown away with another', async () => {
  await page.getByText('从名册到第一次表决').waitFor()
  await page.getByRole('button', { name: '先用练习小区试一试' }).click()
  const row = page.getByRole('row', { name: /练习小区/ })
  await row.getByRole('link', { name: '发起表决' }).waitFor()
  await row.getByRole('button', { name: '删除' }).click()
  await row.waitFor({ state: 'detached' })
})
