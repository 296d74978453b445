import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import type { Motion, Paper } from '../polls/poll'
import { countMatter } from '../seal/matters'
import { dayAndTime, toInput } from '../words'

export type Receipt = Schema['StaffReceiptBody']

/** Loads the receipt log without the lines that accepting phone answers wrote, which carry no paper. */
export async function loadReceipts(id: string): Promise<Receipt[]> {
  const { items } = await want(api.GET('/api/v1/staff/motions/{id}/receipts', { params: { path: { id } } }))
  return items.filter((line) => !line.accepted)
}

export const describeReceipt = (r: Receipt) =>
  `${dayAndTime(r.received_at)} ${r.place}，${r.collectors.join('、')}，${r.sheets} 张`

/** The line for a pile that is entered after the close: the latest of a box, or noted since, that has room. */
export const findPileReceipt = (log: Receipt[], closesAt: string): Receipt | undefined =>
  log
    .filter((r) => r.room && (r.way === 'box' || Date.parse(r.noted_at) >= Date.parse(closesAt)))
    .sort((a, b) => Date.parse(b.noted_at) - Date.parse(a.noted_at))[0]

/** The line to type against: after the close that of a pile, or else the latest whose papers are still to be typed. */
export function findLineToType(log: Receipt[], motion: Motion): Receipt | undefined {
  const ofPile = motion.status === 'counting' ? findPileReceipt(log, motion.closes_at) : undefined
  return ofPile ?? (countMatter(motion, 'papers_unentered') ? log.filter((line) => line.room).pop() : undefined)
}

/** Counts the papers that were typed before the close, and that no line of the log accounts for. */
export function countTypedAhead(motion: Motion, log: Receipt[], papers: Paper[]): number {
  const sum = (rows: { sheets: number }[] = []) => rows.reduce((sheets, row) => sheets + row.sheets, 0)
  const writtenOff = sum(motion.write_offs?.filter((writeOff) => writeOff.confirmed))
  const accounted = sum(log.filter((line) => !line.struck)) - countMatter(motion, 'papers_unentered') - writtenOff
  const typed = papers.filter((p) => !p.accepted && p.state !== 'retracted' && !p.late && !p.receipt_missing)
  return Math.max(0, typed.length - accounted)
}

/** After the first end of an owners' vote's counting, only the street adds to the log. */
export const mayLogReceipts = (motion?: Motion): boolean => !motion?.late_receipts || session.member!.role === 'street'

export const LOGGED_BY_STREET = '原定计票期已过，新的收票登记须由街道办理。'

/** What lay in a box that was closed at the deadline had come in just before it. */
export const receivedBy = (instant: string, closesAt: string) =>
  toInput(instant) === toInput(closesAt) ? new Date(Date.parse(closesAt) - 1).toISOString() : instant

/** Whether a paper can be checked although the seal does not name that: it lacks its line, or came late. */
export const isUnloggedAndUnchecked = (paper: Paper): boolean => !!paper.check_missing && !!paper.receipt_missing

export const awaitsReceipt = (paper: Schema['PaperStatus']) => !!paper.receipt_missing && !paper.late
