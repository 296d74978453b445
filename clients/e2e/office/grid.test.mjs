// A grid worker in a stairwell: two taps for a door, without a signal too;
// nothing of a person stays on the phone.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { BASE, open } from '../browser.mjs'

let browser, page
const kept = () => page.evaluate(() => JSON.stringify({ ...localStorage }))

before(async () => {
  ({ browser, page } = await open({ width: 390, height: 844 }, { hasTouch: true }))
  await page.goto(BASE + '/office/?demo=grid')
  await page.getByText('选择门牌，登记走访').waitFor()
  const isKept = () => page.evaluate(async () => !!navigator.serviceWorker.controller && !!(await caches.match('/office/', { ignoreVary: true })))
  for (let i = 0; i < 300 && !(await isKept()); i++) await page.waitForTimeout(50)
  assert.ok(await isKept(), 'the page is kept')
})
after(() => browser?.close())

test('a visit without a signal is kept and sent when there is one', async () => {
  const door = page.getByRole('button', { name: /，没去过$/ }).first()
  const name = (await door.getAttribute('aria-label')).split('，')[0]
  await page.context().setOffline(true)
  await door.tap()
  await page.getByRole('button', { name: '没人在家', exact: true }).tap()
  await page.getByText('等信号，已记下 1 户').waitFor()
  assert.doesNotMatch(await kept(), /owners|phone|\*/, 'doors and visits only, no names')

  await page.reload() // the phone was put away meanwhile
  await page.getByText('等信号，已记下 1 户').waitFor()
  await page.getByRole('button', { name: name + '，没人在家' }).waitFor()

  await page.context().setOffline(false)
  await page.getByText('等信号').waitFor({ state: 'detached' })
  await page.getByRole('button', { name: name + '，没人在家' }).waitFor()
})

test('after a day without a signal the phone has forgotten doors and visits, whether the page stood open or not', async () => {
  for (const stays of [true, false]) {
    const context = await browser.newContext({ locale: 'zh-CN', timezoneId: 'Asia/Shanghai', hasTouch: true })
    await context.clock.install()
    const phone = await context.newPage()
    await phone.goto(BASE + '/office/?demo=grid')
    const door = phone.getByRole('button', { name: /，没去过$/ }).first()
    await door.waitFor()
    await context.setOffline(true)
    await door.tap()
    await phone.getByRole('button', { name: '没人在家', exact: true }).tap()
    await phone.getByText('等信号，已记下 1 户').waitFor()
    if (!stays) await phone.close()
    await context.clock.fastForward('25:00:00')
    await context.setOffline(false)
    const opened = stays ? phone : await context.newPage()
    if (!stays) await opened.goto(BASE + '/office/')
    await opened.waitForFunction(() => !/unsent.*result/.test(localStorage.getItem('gongdi.grid')))
    await context.close()
  }
})

test('nothing stays after log-out, a visit that was not sent neither', async () => {
  await page.context().setOffline(true)
  await page.getByRole('button', { name: /，没去过$/ }).first().tap()
  await page.getByRole('button', { name: '没人在家', exact: true }).tap()
  await page.getByText('等信号，已记下 1 户').waitFor()
  await page.getByRole('button', { name: '退出' }).tap()
  const reloaded = page.waitForEvent('framenavigated') // without a signal to the browser's page of errors
  await page.getByRole('button', { name: '放弃并退出' }).tap()
  await reloaded
  await page.context().setOffline(false)
  await page.goto(BASE + '/office/').catch(() => page.goto(BASE + '/office/')) // that page may just load itself anew
  await page.getByRole('heading', { name: '登录', exact: true }).waitFor()
  const left = () => page.evaluate(async () => [...Object.keys(localStorage), ...Object.keys(sessionStorage), ...await caches.keys()])
  for (let i = 0; i < 300 && (await left()).length; i++) await page.waitForTimeout(100) // the browser deletes files in its own time
  assert.deepEqual(await left(), [])
})
