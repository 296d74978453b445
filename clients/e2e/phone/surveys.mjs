// Surveys for the phone's journeys.
import { asClerk } from './renewal-world.mjs'

/** publishSurvey asks an estate's homes the questions of the template `code`, unless `terms` has others. */
export async function publishSurvey(estate, { code = 'satisfaction', ...terms } = {}) {
  const { items } = await asClerk('GET', '/survey-templates')
  const { title, intro, unit, questions } = items.find((template) => template.code === code)
  const time = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 5 * 86_400_000) }
  const audience = { type: 'estate', id: estate.id }
  const draft = { title, intro, unit, questions, audience, anonymous: false, ...time, ...terms }
  const { id } = await asClerk('POST', '/surveys', draft)
  return asClerk('POST', `/surveys/${id}/publish`)
}
