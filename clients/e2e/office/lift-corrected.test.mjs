// A home's area is corrected between a lift's plan and its vote.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asClerk } from '../phone/renewal-world.mjs'
import { office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { inDays, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('a vote on corrected shares is published only for the differences that the clerk saw', async () => {
  const { units, homes } = await makeEstate(await office(), '更正面积')
  const terms = { unit_id: units[0].id, title: '方案一', cost_fen: 30_000_000, sharing: { mode: 'area' } }
  const plan = await asClerk('POST', '/lift-plans', terms)
  const vote = await asClerk('POST', '/motions', {
    scope: { type: 'unit', id: units[0].id },
    kind: 'special',
    subject: 'lift',
    title: '加装电梯',
    question: '是否同意加装电梯？',
    text: '按方案一加装电梯。',
    opens_at: inDays(16),
    closes_at: inDays(30),
  })
  await asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: vote.id })
  const correct = (area) => asClerk('PATCH', '/properties/' + homes[1].id, { area_m2: area, reason: '产权证' })
  await correct(99)

  const draft = `/motions/${vote.id}/draft`
  const { page, dialog, click } = await at('street', draft)
  const press = (name) => dialog.getByRole('button', { name, exact: true }).click()
  await page.getByText('更正为 99.00 ㎡').waitFor()
  await inspect(page, 'corrected-checks')
  await click('发布')
  await inspect(page, 'corrected-question')
  await press('修改方案')
  await page.waitForURL('**/lifts/plans/' + plan.id)

  await page.goBack()
  await page.getByText('更正为 99.00 ㎡').waitFor()
  await click('发布')
  await press('仍按原方案')
  await correct(98)
  await press('发布')
  await dialog.getByText('更正为 98.00 ㎡').waitFor()
  await press('仍按原方案')
  await press('发布')
  await page.waitForURL('**/motions/' + vote.id)
  assert.equal((await asClerk('GET', '/motions/' + vote.id)).status, 'scheduled')
})
