// What somebody who is new to the console must not be misled by.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { tooManyCalls, OURS, methodOf } from '../calls.mjs'
import { lastMonth } from '../dates.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn, showRanks } from './staff.mjs'

const at = deskOf('street', 'county')
const motions = async (status) => (await call(await logIn('street'), 'GET', '/motions?status=' + status)).items

test('an area above 300 ㎡ is asked about once more, and a second Enter does not save it', async () => {
  const { page, dialog, send } = await at('street', '/homes?incomplete=any')
  const saved = []
  await page.route('**/staff/properties/*', (route) => { // the home stays without an area, for other journeys
    const { area_m2 } = route.request().postDataJSON()
    saved.push(area_m2)
    return route.fulfill({ ...OURS, json: { area_m2 } })
  })
  await page.getByPlaceholder('面积').first().fill('6000')
  await page.keyboard.press('Enter')
  await dialog.getByText('是不是漏了小数点').waitFor()
  await page.keyboard.press('Enter')
  await dialog.waitFor({ state: 'detached' })
  await page.keyboard.type('320')
  await page.keyboard.press('Enter')
  await send('确认无误，保存')
  await page.getByText('320.00 ㎡，已保存').waitFor()
  assert.deepEqual(saved, [320])
  await page.unrouteAll()
})

test('a danger stands above what is overdue', async () => {
  const { page } = await at('street', '/complaints')
  const rows = page.locator('.pick-list li')
  await rows.getByText('超期').first().waitFor()
  assert.match(await rows.first().innerText(), /电梯困人/)
})

test('bodies without a rank stand apart, without a score', async () => {
  await showRanks()
  const { page, seen } = await at('street', '/assessments')
  await page.getByLabel('考核期').selectOption(lastMonth()) // a quarter that has just begun has no figures
  await seen.settled()
  assert.doesNotMatch(await page.getByRole('table', { name: '不排名' }).innerText(), /\d 分/)
  for (const row of await page.locator('tr:has(.gb)').allInnerTexts()) assert.match(row, /^\d/)
})

test('only a decision of the owners speaks of the court', async () => {
  const closed = await motions('closed')
  const survey = await at('street', `/motions/${closed.find((m) => m.kind === 'willingness').id}?tab=details`)
  await survey.page.getByText('参与居民的同意情况').waitFor()
  assert.equal(await survey.page.getByText(/法院|业主本人/).count(), 0)
  const decision = await at('street', `/motions/${closed.find((m) => m.kind !== 'willingness').id}?tab=details`)
  await decision.page.getByText('请求法院撤销').waitFor()
})

test('the entry of papers asks for the receipt log only for those who may read it', async () => {
  const { id } = (await motions('open')).find((m) => m.kind !== 'willingness')
  for (const [role, reads] of [['street', true], ['county', false]]) {
    const { page } = await at(role, '/account')
    await page.waitForLoadState('networkidle')
    const calls = []
    page.on('request', (r) => calls.push(methodOf(r) + ' ' + new URL(r.url()).pathname))
    await Promise.all([page.waitForResponse('**/motions/' + id), page.evaluate((to) => (location.hash = to), `/motions/${id}?do=enter_papers`)])
    await page.getByRole('heading', { name: '参与情况' }).waitFor()
    assert.equal(calls.some((c) => c.endsWith('/receipts')), reads, role)
    const usual = calls.filter((c) => !c.endsWith('/roll-corrections')) // an earlier journey may have proposed one
    assert.deepEqual(tooManyCalls(usual, reads ? 10 : 3), [])
  }
})
