import type { Schema } from '../api/client'
import { fromInput, toInput } from '../words'
import { MATTERS, matterOf } from './subjects'

export type Draft = Schema['StaffDraftBody']

/** What publishing would meet. */
export type Preflight = Omit<Schema['StaffPreflightBody'], 'missing' | 'warnings'> &
  Record<'missing' | 'warnings', { code: string; message: string }[]>
export type StaleShares = NonNullable<Preflight['stale_shares']>

/** Some days ahead at an hour, in Chinese time. */
export function daysAhead(days: number, hour: string, from: string | Date = new Date()): string {
  const date = new Date(new Date(from).getTime() + days * 86_400_000)
  return fromInput(toInput(date).slice(0, 10) + 'T' + hour)
}

const NOTICE_DAYS = 16 // 物业管理条例 art. 14: 15 whole days before an owners' vote
const VOTING_DAYS = 15

/** An owners' vote whose matter is not chosen yet. */
export function newDraft(): Draft {
  const opens_at = lawfulStart()
  return {
    scope: { type: 'estate', id: '' }, kind: 'ordinary', title: '', question: '', text: '',
    opens_at, closes_at: daysAhead(VOTING_DAYS, '18:00', opens_at), live_tally: 'participation', paper_check: 'double',
    door_list: true,
  }
}

/** Turns a draft to another matter, with its usual words and days. */
export function setMatter(draft: Draft, name: string, place: string) {
  const matter = MATTERS[name]!
  const survey = matter.kind === 'willingness'
  if (survey !== (draft.kind === 'willingness')) {
    draft.opens_at = daysAhead(survey ? 1 : NOTICE_DAYS, '09:00')
    draft.closes_at = daysAhead(VOTING_DAYS, '18:00', draft.opens_at)
    draft.paper_check = survey ? 'single' : 'double'
  }
  if (matterOf(draft) || !draft.title) draft.title = matter.title(place) // what was typed before any matter stays
  if (matterOf(draft) || !draft.question) draft.question = matter.question(place, draft.scope.type)
  Object.assign(draft, {
    kind: matter.kind, subject: matter.subject,
    ...(survey
      ? { replaces: undefined, agree_base: 'participants' }
      : { other_matter: undefined, quorum: undefined, approval: undefined, agree_base: undefined }),
  })
}

/** Puts the name of another place where the usual words had the old one. */
export function movePlace(draft: Draft, before: string, after: string) {
  const matter = MATTERS[matterOf(draft)]
  if (!matter) return
  if (!draft.title || draft.title === matter.title(before)) draft.title = matter.title(after)
  const usual = (['estate', 'building', 'unit'] as const).map((scope) => matter.question(before, scope))
  if (!draft.question || usual.includes(draft.question)) draft.question = matter.question(after, draft.scope.type)
}

/** The whole wording, where nobody wrote another: the question and what is said below it. */
export const wordingOf = (d: { question?: string; summary?: string }): string => [d.question, d.summary].filter(Boolean).join('\n')

/** What of a stored motion is written back when it is changed. */
export function draftOf(m: Schema['StaffMotionBody']): Draft {
  return {
    scope: { type: m.scope.type, id: m.scope.id }, kind: m.kind as Draft['kind'], title: m.title, text: m.text === wordingOf(m) ? '' : m.text, question: m.question, summary: m.summary, convener: m.convener, ballot_box: m.ballot_box,
    opens_at: m.opens_at, closes_at: m.closes_at, live_tally: m.live_tally as Draft['live_tally'],
    paper_check: m.paper_check as Draft['paper_check'], items: m.items, include_uses: m.include_uses, door_list: m.door_list,
    subject: (m.subject || 'other') as Draft['subject'],
    ...(m.kind === 'willingness'
      ? { quorum: m.rule.quorum, approval: m.rule.approval, agree_base: m.rule.agree_base as Draft['agree_base'], other_matter: m.other_matter }
      : { replaces: m.replaces }),
    ...(m.demand_proof && { demand_proof: m.demand_proof as Draft['demand_proof'] }),
  }
}

/** The first start that leaves the owners their notice. */
export const lawfulStart = () => daysAhead(NOTICE_DAYS, '09:00')

/** Moves a vote to that start, as long as it was. */
export function postpone(draft: Pick<Draft, 'opens_at' | 'closes_at'>) {
  const length = new Date(draft.closes_at).getTime() - new Date(draft.opens_at).getTime()
  draft.opens_at = lawfulStart()
  draft.closes_at = daysAhead(Math.round(length / 86_400_000), '18:00', draft.opens_at)
}
