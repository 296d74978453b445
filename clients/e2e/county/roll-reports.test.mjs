// An owner's report on a roll waits for its answer, also when the vote has begun.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { call } from '../office/staff.mjs'
import { inDays, inspect, makeEstate } from '../office/tasks.mjs'
import { ask, bind, makePerson, office } from '../phone/world.mjs'

const at = deskOf('street')

test('the task leads to the report after the vote is published', async () => {
  const street = await office()
  const estate = await makeEstate(street, '核对')
  const owner = await bind(makePerson(), estate.homes[0].id)
  const { id } = await call(street, 'POST', '/motions', {
    scope: { type: 'estate', id: estate.id },
    kind: 'willingness',
    title: '修屋面',
    text: '是否同意修屋面？',
    opens_at: inDays(1),
    closes_at: inDays(5),
  })
  await call(street, 'POST', `/motions/${id}/roll-check`, { until: inDays(0.5) })
  await ask('POST', `/motions/${id}/roll-reports`, { property_id: estate.homes[0].id, words: '少算了阳台' }, owner)
  await call(street, 'POST', `/motions/${id}/publish`)

  const { page, click } = await at('street', '/today')
  await page.locator(`a[href$="/motions/${id}/roll-reports"]`).click()
  await page.getByText('少算了阳台').waitFor()
  await inspect(page, 'roll-reports')
  await click('名册已改正')
  await page.getByText('已改正：').waitFor()
  assert.doesNotMatch(JSON.stringify(await call(street, 'GET', '/todo')), new RegExp(id + '/roll-reports'))
})
