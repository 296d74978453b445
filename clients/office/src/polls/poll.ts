import { allPages, want, type Schema } from '../api/client'
import { daysAhead } from '../motions/draft'

export type Motion = Schema['StaffMotionBody']
export type Paper = Schema['PaperStatus']

export const isPoll = (motion: Pick<Motion, 'kind'>): boolean => motion.kind === 'willingness'

/** What a motion is called in a sentence. */
export const nounOf = (motion: Pick<Motion, 'kind'>): string => (isPoll(motion) ? '征询' : '表决')

/** What the office calls the seal of a poll or a vote. */
export const sealOf = (motion: Pick<Motion, 'kind'>): string => (isPoll(motion) ? '出结果' : '封存')

/** What its paper is called. */
export const paperOf = (motion: Pick<Motion, 'kind'>): string => (isPoll(motion) ? '征询表' : '表决票')

export const EXTENSION_REASON = '参与户数不足，延长征询时间'

/** A week after the close, or after today if that is less than three days away. */
export function proposeClose(motion: Motion): string {
  const aWeekLater = daysAhead(7, '18:00', motion.closes_at)
  return Date.parse(aWeekLater) < Date.parse(daysAhead(3, '18:00')) ? daysAhead(7, '18:00') : aWeekLater
}

async function listMotions(status: 'open' | 'counting'): Promise<Motion[]> {
  return (await want(allPages.GET('/api/v1/staff/motions', { params: { query: { status } } }))).items
}

/** Returns the poll or survey after one, in the order of their places; the first follows the last. */
export function pickNext<T extends { id: string }>(all: T[], id: string, placeOf: (one: T) => string): T | null {
  const sorted = [...all].sort(
    (a, b) => placeOf(a).localeCompare(placeOf(b), 'zh', { numeric: true }) || a.id.localeCompare(b.id),
  )
  const next = sorted[(sorted.findIndex((one) => one.id === id) + 1) % sorted.length]
  return next && next.id !== id ? next : null
}

/** Returns the caller's next poll that takes papers. */
export async function findNextPoll(id: string): Promise<Motion | null> {
  const running = await Promise.all([listMotions('open'), listMotions('counting')])
  const polls = running.flat().filter((motion) => isPoll(motion) && motion.allowed.includes('enter_paper'))
  return pickNext(polls, id, (poll) => poll.scope.label!)
}
