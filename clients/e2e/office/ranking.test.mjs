// An installation that still ranks is told once, and what has no data has no score.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { deskOf } from './desk.mjs'
import { showRanks } from './staff.mjs'

await showRanks()
const at = deskOf('street')

test('the notice leads to the weights, and is dismissed', async () => {
  const { page, click } = await at('street', '/nowhere')
  // The demo is a new installation, so the server's answer is that of an upgraded one until the dismissal is sent.
  let isDismissed = false
  page.on('request', (request) => (isDismissed ||= request.url().endsWith('/assessment-notice/dismiss')))
  await page.route('**/assessment-notice', (route) =>
    isDismissed ? route.continue() : route.fulfill({ ...OURS, json: { turnout_scored: true } }),
  )
  await at('street', '/overview')
  const notice = page.getByRole('note', { name: '考核设置提示' })
  await notice.getByRole('link').click()
  await page.getByRole('button', { name: '修改社区权重' }).waitFor()
  await at('street', '/assessments')
  await click('不再提示')
  await notice.waitFor({ state: 'detached' })
})

test('the overview adds no votes together, and scores no indicator without data', async () => {
  const { page } = await at('street', '/nowhere')
  const indicators = [
    { label: '诉求按期办结率', weight: 30, score: 0, value: null, evidence: { no_data: true } },
    { label: '派单不退率', weight: 10, score: 9, value: 90, evidence: { no_data: false } },
  ]
  // Other journeys file cases in this demo, so the figures are replaced.
  await page.route('**/staff/assessments/*', async (route) => {
    const table = await (await route.fetch()).json()
    await route.fulfill({ ...OURS, json: { ...table, units: table.units.map((unit) => ({ ...unit, indicators })) } })
  })
  await at('street', '/overview')
  await page.getByText('失分最多：派单不退率，得 9 / 10 分').waitFor()
  assert.doesNotMatch(await page.locator('main').innerText(), /户次|0 \/ 30 分/)
})
