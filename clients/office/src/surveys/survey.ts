import { allPages, api, want, type Schema } from '../api/client'
import { pickNext } from '../polls/poll'
import { CODES, count } from '../words'
import type { Question } from './answers'

type Listed = Schema['SurveyBody']
export type Survey = Schema['StaffSurveyPageBody']
export type Results = Schema['ResultsBody']
export type Figure = Schema['FigureBody']
export type Door = Schema['SurveysDoor']

export const RELATIONS = { owner: '产权人', family: '家里人', tenant: '租户' }
export const VISITS = { nobody_home: CODES.survey_visit.nobody_home!, refused: CODES.survey_visit.refused! }

export const isWide = (survey: Listed): boolean => ['street', 'community'].includes(survey.audience.type)

/** What one answer is counted as. */
export const unitOf = (survey: Listed): string => {
  if (survey.anonymous) return '份' // a home may have answered twice
  return survey.unit === 'person' ? '人' : '户'
}

export const takesPapers = (survey: Listed): boolean =>
  survey.status === 'open' ? !survey.motion_id : !!survey.late_until

/** Whether a survey has closed and its counting has ended. */
export const hasResult = (survey: Listed): boolean => survey.status === 'closed' && !survey.counting

/** Whether a survey has its result, and still takes papers for homes without an answer (补录). */
export const takesLatePapers = (survey: Listed): boolean => hasResult(survey) && !!survey.late_until

/** Whether a survey is anonymous and has no result yet, so that it has no figures. */
export const awaitsClose = (survey: Listed): boolean => survey.anonymous && !hasResult(survey)

/** Whether the questions are one matrix of grades, with at most a remark at the end. */
export function isShortForm(questions: Question[]): boolean {
  const fits = (q: Question, i: number): boolean => {
    if (q.show_if || q.sensitive) return false
    if (q.type === 'text') return i === questions.length - 1
    return q.type === 'satisfaction' && q.matrix === questions[0]!.matrix
  }
  return questions[0]!.type === 'satisfaction' && questions.every(fits)
}

/** Whether waiting answers keep the results from being made public. */
export const awaitsAnswers = (survey: Survey): boolean => !!survey.late_until && !!survey.waiting_answers

/** The number of waiting answers, unless the survey's open matters already lead to them. */
export const countUnlisted = (survey: Survey): number | undefined =>
  survey.open_matters?.some((matter) => matter.code === 'answers_waiting') ? undefined : survey.waiting_answers

/** Every estate has a 1栋1单元101. */
export const nameDoor = (survey: Listed, door: Pick<Door, 'estate' | 'label'>): string =>
  (isWide(survey) ? door.estate : '') + door.label

/** Whether the door's answer is a tenant's or relative's, which the owner's paper replaces. */
function isByNonOwner(door: Door): boolean {
  if (!door.answered || door.final) return false
  return door.channel !== 'door' || door.relation === 'tenant' || door.relation === 'family'
}

export function mayEnterAt(survey: Listed, door: Door): boolean {
  const isTaken = takesLatePapers(survey) ? door.answered && !isByNonOwner(door) : door.final
  return takesPapers(survey) && !isTaken
}

export function mayTakeBackAt(survey: Listed, door: Door): boolean {
  const isInTime = !hasResult(survey) || !!door.late
  if (!takesPapers(survey) || !isInTime) return false
  return door.channel === 'accepted' ? !door.own_acceptance : door.channel === 'door'
}

export function describeAnswered(survey: Listed, door: Door): string {
  if (!door.answered) return door.waiting ? '这户有手机作答，请先核对；录入产权人的问卷后它就不能计入' : '还未作答'
  if (isByNonOwner(door))
    return `家里人或租户已${door.channel === 'door' ? '' : '在手机上'}作答；产权人的问卷可以替换它`
  if (door.channel === 'accepted') return '已在手机上作答，经社区核对计入，不用录入'
  if (door.final) return '业主已在手机上作答，不用录入'
  return takesLatePapers(survey) && !door.late ? '已作答，截止前录入的不能再改' : '已作答'
}

interface Channels {
  accepted?: number
  others?: { verified: number; paper: number }
  unit?: string
}

/** Returns the figures of the line that says how a survey was answered. */
export function countChannels(survey: Survey, results?: Results): Channels {
  if (!results) return { accepted: survey.phone_answers?.counted }
  const { accepted, mini_program: verified = 0, door: paper = 0 } = results.channels ?? {}
  return { accepted, others: { verified, paper }, unit: unitOf(survey) }
}

/** Says how an anonymous survey was answered. */
export function sayPapersAndPhones(survey: Listed, results: Results): string {
  const { door: papers = 0, mini_program: phones = 0 } = results.channels ?? {}
  const paper = `纸质 ${count(papers)} 份，`
  if (phones) return paper + `手机 ${count(phones)} 份。同一户可能答了两次。`
  if (awaitsClose(survey)) return paper + '手机作答满 5 份才显示、才计入。'
  if (results.papers_only) return paper + '手机作答不足 5 份，为保护匿名没有计入，仅按纸质问卷统计。'
  return paper + (results.phones_left_out ? '手机作答不足 5 份，为保护匿名没有计入。' : '手机 0 份。')
}

/** Returns the rate of a satisfaction question by its survey's formula, with its numerator. */
export const rateOf = (survey: Listed, figure?: Figure): Figure['with_fairly'] =>
  survey.fairly_counts ? figure?.with_fairly : figure?.without_fairly

export const searchDoors = (id: string, q: string): Promise<{ items: Door[]; total: number }> =>
  want(api.GET('/api/v1/staff/surveys/{id}/doors', { params: { path: { id }, query: { q, page_size: 8 } } }))

/** Returns the next estate's survey that takes papers as this one does: in time, in its counting, or late. */
export async function findNextSurvey({ id, status, counting }: Listed): Promise<Listed | null> {
  const { items } = await want(allPages.GET('/api/v1/staff/surveys'))
  const isAlike = (survey: Listed): boolean => survey.status === status && survey.counting === counting
  const alike = items.filter((survey) => isAlike(survey) && takesPapers(survey) && !isWide(survey))
  return pickNext(alike, id, (survey) => survey.audience.label!)
}
