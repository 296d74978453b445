// A console that nobody touches is logged out and covered, and what was typed outlives that.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { methodOf } from '../calls.mjs'
import { BASE, open } from '../browser.mjs'

test('timers do not keep the console open, and typing does', async (t) => {
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.clock.install()
  await page.goto(BASE + '/office/?demo=street')
  await page.getByRole('link', { name: '投诉' }).first().click()
  await page.getByRole('link', { name: '代居民登记' }).click()
  const words = page.getByLabel('事项')
  await words.fill('2栋楼道灯坏了')
  const headers = {
    Authorization: 'Bearer ' + (await page.evaluate(() => sessionStorage.getItem('gongdi.office.token'))),
  }
  const askSession = () => fetch(BASE + '/api/v1/staff/session', { headers })
  const limit = 1000 * (await (await askSession()).json()).idle_seconds

  await page.clock.fastForward(11_000) // A request that follows an input at once counts as its effect.
  const sent = []
  page.on('request', (request) => request.url().includes('/todo') && sent.push(request.headers()['x-unattended']))
  for (let minute = 0; minute < 5; minute++) await page.clock.fastForward(60_000)
  await Promise.all([page.waitForResponse('**/todo/summary*'), page.clock.fastForward(0.7 * limit)])
  assert.deepEqual([...new Set(sent)], ['true'])
  const [report] = await Promise.all([page.waitForRequest('**/staff/session'), words.press('End')])
  assert.equal(report.headers()['x-unattended'], undefined)
  await Promise.all([page.waitForResponse('**/todo/summary*'), page.clock.fastForward(0.7 * limit)])
  assert.ok(await words.isVisible())

  await Promise.all([
    page.waitForResponse((answer) => methodOf(answer.request()) === 'DELETE'),
    page.clock.fastForward(0.3 * limit),
  ])
  assert.equal((await askSession()).status, 401)
  for (let i = 0; i < 3; i++) await page.keyboard.press('Escape')
  await page.getByText('新的险情不会显示在这里').waitFor()
  assert.doesNotMatch(await page.locator('body').innerText(), /今日待办|事项/)
  if (process.env.GONGDI_SHOTS) await page.screenshot({ path: join(process.env.GONGDI_SHOTS, 'covered.png') })

  await page.getByLabel('密码').fill('Gong-Di-2026')
  await page.getByRole('button', { name: '登录', exact: true }).click()
  await words.waitFor()
  assert.equal(await words.inputValue(), '2栋楼道灯坏了')
})
