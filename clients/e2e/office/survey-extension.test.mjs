import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, office, openSurvey, sampleOwner } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'

const at = deskOf('street')

test('a clerk extends a survey by a week', async (t) => {
  const survey = await openSurvey(t, (await sampleOwner()).token)
  const { page, dialog, send } = await at('street', '/surveys/' + survey.id)
  await choose(page, '更多', '延长')
  await dialog.getByLabel('延长原因').fill('春节期间住户外出')
  await send('延长')
  const extended = await ask('GET', '/staff/surveys/' + survey.id, undefined, await office())
  const dayOf = ({ closes_at }) => Date.parse(closes_at.slice(0, 10)) / 86_400_000
  assert.equal(dayOf(extended) - dayOf(survey), 7)
})
