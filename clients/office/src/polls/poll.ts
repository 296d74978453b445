import { allPages, want, type Schema } from '../api/client'
import { daysAhead } from '../motions/draft'

export type Motion = Schema['StaffMotionBody']
export type Paper = Schema['PaperStatus']

/** Milliseconds without a typed paper, after which the page is loaded again. */
export const PAUSE = 250

export const isPoll = (motion: Pick<Motion, 'kind'>): boolean => motion.kind === 'willingness'

/** What a motion is called in a sentence. */
export const nounOf = (motion: Pick<Motion, 'kind'>): string => (isPoll(motion) ? '征询' : '表决')

/** What its paper is called. */
export const paperOf = (motion: Pick<Motion, 'kind'>): string => (isPoll(motion) ? '征询表' : '表决票')

/** Returns one of our own sentences about an owners' vote in the words of this kind of motion. */
export const reword = (motion: Pick<Motion, 'kind'>, sentence: string): string =>
  isPoll(motion) ? sentence.replace(/表决票|纸质票/g, '征询表').replace(/封存/g, '出结果') : sentence

export function describeOwnPapers({ agree, oppose, abstain, invalid }: Schema['OwnTotals']): string {
  const all = agree + oppose + abstain + invalid
  if (!all) return '您没有录入过征询表'
  return `您录入的 ${all} 张：同意 ${agree}，不同意 ${oppose}，弃权 ${abstain}，无效 ${invalid}`
}

export const EXTENSION_REASON = '参与户数不足，延长征询时间'

/** A week after the close, or after today if that is less than three days away. */
export function proposeClose(motion: Motion): string {
  const aWeekLater = daysAhead(7, '18:00', motion.closes_at)
  return Date.parse(aWeekLater) < Date.parse(daysAhead(3, '18:00')) ? daysAhead(7, '18:00') : aWeekLater
}

async function listMotions(status: 'open' | 'counting'): Promise<Motion[]> {
  return (await want(allPages.GET('/api/v1/staff/motions', { params: { query: { status } } }))).items
}

/** The order of places in a printed pile, which typing follows. */
export const comparePlaces = (a: string, b: string): number => a.localeCompare(b, 'zh', { numeric: true })

/** Returns the poll or survey after one, in the order of their places; the first follows the last. */
export function pickNext<T extends { id: string }>(all: T[], id: string, placeOf: (one: T) => string): T | null {
  const sorted = [...all].sort((a, b) => comparePlaces(placeOf(a), placeOf(b)) || a.id.localeCompare(b.id))
  const next = sorted[(sorted.findIndex((one) => one.id === id) + 1) % sorted.length]
  return next && next.id !== id ? next : null
}

/** Returns the caller's next poll that takes papers. */
export async function findNextPoll(id: string): Promise<Motion | null> {
  const running = await Promise.all([listMotions('open'), listMotions('counting')])
  const polls = running.flat().filter((motion) => isPoll(motion) && motion.allowed.includes('enter_paper'))
  return pickNext(polls, id, (poll) => poll.scope.label!)
}
