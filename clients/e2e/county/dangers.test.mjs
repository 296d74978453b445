// A new danger shows on whatever page is open, without a click.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { call } from '../office/staff.mjs'
import { inspect, makeEstate } from '../office/tasks.mjs'
import { office } from '../phone/world.mjs'
import { takeStep } from './steps.mjs'

const street = await office()
const estate = await makeEstate(street, '险情')
const at = deskOf('street', 'community')
const file = (text, place) =>
  call(street, 'POST', '/complaints', { text, place, channel: 'call', estate_id: estate.id })
const firstInMenu = (page) => page.locator('.menu-dangers a').first()

test('a new danger shows within 30 seconds, before the older ones, and moves nothing on the page', async () => {
  await file('楼道里有煤气味', '1栋1单元')
  const pages = [(await at('street', '/notices/new')).page, (await at('community', '/estates')).page]
  const measure = async (page) => {
    await page.locator('main h1').waitFor()
    return page.locator('main h1').boundingBox()
  }
  const before = await Promise.all(pages.map(measure))

  const fire = await file('电表箱着火了', '2栋1单元')
  const isNew = (page) => firstInMenu(page).and(page.locator(`[href$="${fire.id}"]`))
  await Promise.all(pages.map((page) => isNew(page).waitFor({ timeout: 30_000 })))
  assert.deepEqual(await Promise.all(pages.map(measure)), before)
  const [page, board] = pages
  assert.match(await firstInMenu(page).innerText(), /火情[^]*2栋[^]*没人接手/)
  await inspect(board, 'danger-board')

  await page.getByRole('button', { name: /^更多/ }).first().click()
  const { y, height } = await page.locator('.menu-dangers').boundingBox()
  assert.ok(y + height <= page.viewportSize().height + 1, 'the dangers stay in sight below a long menu')
  await inspect(page, 'danger-menu')

  await at('street', '/today')
  const firstToday = page.getByRole('link', { name: '马上处理' }).first()
  await firstToday.and(page.locator(`[href$="${fire.id}"]`)).waitFor()
  await page.locator('.stack .card').first().waitFor()
  await inspect(page, 'danger-today')
  await page.setViewportSize({ width: 390, height: 844 })
  await inspect(page, 'danger-today-phone')
  await page.setViewportSize({ width: 1366, height: 650 })

  await firstToday.click()
  await takeStep(page, '直接答复', { '答复，': '已经断电灭火' })
  await page.locator(`.menu-dangers a[href$="${fire.id}"]`).waitFor({ state: 'detached', timeout: 5000 })
})
