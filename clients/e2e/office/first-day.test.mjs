// A newcomer finds the way: the first day's guide, an estate of made-up people to practise with, and the search.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { choose, goTo, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inspect } from './tasks.mjs'

const ROLES = ['street', 'admin', 'auditor']
const at = deskOf(...ROLES)

test('a practice estate is made with one click, and thrown away under 更多', async () => {
  const { page, click, send } = await at('street', '/today')
  // The demo has estates: the page of the day alone is told that there are none.
  await page.route('**/staff/first-day', (route) => route.fulfill({ ...OURS, json: { estate_id: '', done: false } }))
  await page.reload()
  await page.getByText('从名册到第一次表决').waitFor()
  await click('先用练习小区试一试')
  await page.getByRole('heading', { name: /个小区$/ }).waitFor()
  const menu = await openMenu(page, '更多')
  await menu.getByRole('link', { name: '进入练习小区' }).waitFor()
  await choose(page, '更多', '删除练习小区')
  await send('删除练习小区')
  await page.getByText('进入练习小区').waitFor({ state: 'detached' })
  assert.equal(await page.locator('main').getByRole('link', { name: '导入名册' }).count(), 0, 'it is under 更多')
})

test('the search finds what a role may do by everyday words, and the manual', async () => {
  const { page } = await at('street', '/estates')
  await goTo(page, '导出')
  await page.getByRole('heading', { name: '导出', exact: true }).waitFor()
  const search = page.getByRole('search')
  const expected = { 去世: '登记去世', 退钱: '退款', 怎么办过户: '登记过户', 卖房: '登记过户' }
  for (const [words, action] of Object.entries(expected)) {
    await search.getByRole('textbox').fill(words)
    await search.getByRole('button', { name: action }).waitFor()
  }
  await search.getByRole('link', { name: /过户.*手册/ }).first().waitFor()
  await inspect(page, 'search')
  await page.keyboard.press('Enter')
  await page.waitForURL(/#\/homes$/)
  await search.getByText('先选房屋，再点“登记过户”').waitFor()

  const admin = (await at('admin', '/accounts')).page.getByRole('search')
  await admin.getByRole('textbox').fill('过户')
  await admin.getByRole('link').first().waitFor()
  assert.equal(await admin.getByRole('button').count(), 0)
})

test('the address of each action opens for a role that may do it', async () => {
  let actions = JSON.parse(readFileSync(new URL('../../office/src/search/actions.json', import.meta.url), 'utf8'))
  for (const role of ROLES) {
    const { rights } = await call(await logIn(role), 'GET', '/session')
    const own = actions.filter((action) => rights.includes(action.right))
    actions = actions.filter((action) => !own.includes(action))
    const { page } = await at(role, '/nowhere')
    const refused = []
    page.on('response', (response) => response.status() >= 400 && refused.push(response.url()))
    for (const address of new Set(own.map((action) => action.address))) {
      await page.getByText('没有这一页').waitFor()
      await page.goto(`${BASE}/office/#${address}`)
      await page.locator('main h1').waitFor()
      await page.goto(`${BASE}/office/#/nowhere`)
    }
    assert.deepEqual(refused, [])
  }
  assert.deepEqual(actions, [], 'no role has the right that these name')
})
