// The stopwatch: from the office's Excel list to a published vote, by somebody
// who reads what stands on the screen. Every click and every field is counted.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { choose, openSettings } from './menus.mjs'
import { call, logIn } from './staff.mjs'

const ROSTER = new URL('testdata/roster.xlsx', import.meta.url).pathname
const MOST = 40
let browser, page, seen

before(async () => ({ browser, page, seen } = await open({ width: 1366, height: 650 })))
after(() => browser?.close())

test('an Excel list becomes a published vote in 粮食局家属院', async () => {
  let steps = 0
  const click = async (role, name) => { steps++; await page.getByRole(role, { name, exact: true }).first().click() }
  const fill = async (field, text) => { steps++; await field.fill(text) }

  await page.goto(BASE + '/office/')
  await fill(page.getByLabel('用户名'), 'demo-street')
  await fill(page.getByLabel('密码'), 'Gong-Di-2026')
  await click('button', /^登录$/)

  await click('link', '小区')
  steps++
  await choose(page, '更多', '导入名册')
  steps++
  await page.setInputFiles('input[type=file]', ROSTER)
  await page.getByText('51 处要改').waitFor()
  await click('button', /^存入 1,?157 户/)

  await page.getByRole('status').getByText('已保存').waitFor()
  await click('link', '粮食局家属院')
  steps++
  await choose(page, '新建', '表决')
  steps++
  await page.getByLabel('表决事项').selectOption('scheme')
  await page.getByText('3 套房屋面积不明').waitFor()
  await click('link', '去补')
  for (const size of ['78.50', '82.16', '64.00']) {
    await fill(page.getByPlaceholder('面积').first(), size)
    await page.keyboard.press('Enter')
    steps++
    await page.getByText(`${size} ㎡，已保存`).waitFor()
  }
  await click('link', '回到表决')
  await openSettings(page)
  await fill(page.getByLabel('票箱地点'), '家属院门卫室')
  await choose(page, '更多', '请业主核对名册')
  await click('button', '请业主核对')
  await page.getByText('已经请业主核对').waitFor()
  await page.getByText('同一业主的多套房屋计为一户').waitFor()
  await click('button', '发布')
  await page.getByRole('dialog').getByText(/\d+月\d+日.*开始，.*截止/).waitFor()
  steps++
  await page.getByRole('dialog').getByRole('button', { name: '发布' }).click()

  await page.getByRole('heading', { name: '粮食局家属院改造方案表决' }).waitFor()
  await page.getByRole('heading', { name: '参与情况' }).waitFor()
  const published = await call(await logIn('street'), 'GET', '/motions/' + page.url().split('/').pop())
  assert.equal(published.ballot_box, '家属院门卫室')
  console.log(`clicks and fields: ${steps}`)
  assert.ok(steps <= MOST, `${steps} clicks and fields, at most ${MOST} are allowed`)
  assert.deepEqual(seen.outside, [], 'no other host is asked')
})

test('a building that waits for visits opens with its own doors', async () => {
  await page.goto(BASE + '/office/#/today')
  await page.getByRole('region', { name: '待入户' }).getByRole('link', { name: /^2栋 \d+ 户/ }).first().click()
  await page.locator('.pills').getByRole('button', { name: '2栋', pressed: true }).waitFor()
})
