import { api, want } from '../api/client'
import type { Draft } from '../motions/draft'

/** Adds the questionnaire on wishes to the draft of a willingness vote. */
export async function attachWishes(
  motion_id: string,
  draft: Pick<Draft, 'scope' | 'opens_at' | 'closes_at'>,
): Promise<void> {
  const { items } = await want(api.GET('/api/v1/staff/survey-templates'))
  const { title, intro, questions: all } = items.find((template) => template.code === 'household_wishes')!
  const questions = all.filter((question) => !question.consent) // the vote asks that
  const { scope: audience, opens_at, closes_at } = draft
  const body = { title, intro, questions, unit: 'household', audience, opens_at, closes_at, motion_id }
  await want(api.POST('/api/v1/staff/surveys', { body: body as never }))
}
