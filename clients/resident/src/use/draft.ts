// A form that was begun: kept on the phone, and with the office, so that another phone can go on.
import { call } from '../api/call'
import type { Mark } from '../ballot/marks'
import { readStored, removeStored, writeStored } from '../platform/store'
import type { Answers } from '../words/form'

export interface Draft {
  answers: Answers
  ticked: string[]
}

/** Of a ballot with several questions only this phone knows until it is cast. */
export const readBallotDraft = (ballot: string): Draft | undefined => readStored<Draft>('draft.' + ballot)
export const keepBallotDraft = (ballot: string, draft: Draft): void => writeStored('draft.' + ballot, draft)
export const readMarks = (ballot: string): Mark[] | undefined => readStored<Mark[]>('draft.' + ballot)
export const keepMarks = (ballot: string, marks: Mark[]): void => writeStored('draft.' + ballot, marks)
export const forgetBallotDraft = (ballot: string): void => removeStored('draft.' + ballot)

/** readDraft finds what was filled in so far; of an anonymous survey only this phone knows. */
export async function readDraft(survey: string, anonymous: boolean): Promise<Draft | undefined> {
  const here = readStored<Draft>('draft.' + survey)
  if (here || anonymous) return here
  const there = await call('get', '/api/v1/surveys/{id}/draft', { path: { id: survey } }).catch(() => undefined)
  const answers = there?.answers as Answers | undefined
  return answers && Object.keys(answers).length ? { answers, ticked: Object.keys(answers) } : undefined
}

export async function keepDraft(survey: string, anonymous: boolean, draft: Draft, home?: string): Promise<void> {
  writeStored('draft.' + survey, draft)
  if (anonymous) return
  const body = { answers: draft.answers, property_id: home, sensitive_consents: draft.ticked }
  // The phone has it; the office's copy is one more, and the next question sends it again.
  await call('put', '/api/v1/surveys/{id}/draft', { path: { id: survey }, body }).catch(() => undefined)
}
