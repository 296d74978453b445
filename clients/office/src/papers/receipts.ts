import { api, want, type Schema } from '../api/client'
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

/** What lay in a box that was closed at the deadline had come in just before it. */
export const receivedBy = (instant: string, closesAt: string) =>
  toInput(instant) === toInput(closesAt) ? new Date(Date.parse(closesAt) - 1).toISOString() : instant

export const awaitsReceipt = (paper: Schema['PaperStatus']) => !!paper.receipt_missing && !paper.late
