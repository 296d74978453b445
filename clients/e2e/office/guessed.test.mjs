// Somebody guesses at a neighbour's document number: the community calls the owner.
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { call, guess, logIn } from './staff.mjs'

test('the community calls the owners of a home that somebody guesses at', async (t) => {
  const token = await logIn('community')
  const home = (await call(token, 'GET', '/properties?page_size=50')).items.at(-1)
  for (const person of ['guesser-1', 'guesser-2']) await guess(person, home.id, 6)
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.goto(`${BASE}/office/?demo=community`)
  await page.locator('.nav').waitFor()
  await page.goto(`${BASE}/office/#/bindings`)
  const row = page.getByRole('row', { name: /2 人填错 10 次/ })
  await row.getByRole('button', { name: /^已联系业主/ }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('业主反馈').fill('业主说不知情，请别人不要再试')
  await dialog.getByRole('button', { name: '保存', exact: true }).click()
  await row.waitFor({ state: 'detached' })
})
