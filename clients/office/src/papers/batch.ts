import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import type { Motion } from '../polls/poll'

/** Who received a batch of papers, where and when. */
export type Batch = Omit<Schema['NewReceipt'], 'sheets'>

const MOST_AT_ONCE = 200

/** Adds a line to the receipt log, and returns its id. */
export async function logBatch({ id }: Motion, batch: Batch, sheets: number): Promise<string> {
  const body = { ...batch, sheets }
  return (await want(api.POST('/api/v1/staff/motions/{id}/receipts', { params: { path: { id } }, body }))).id
}

/** Names that line for papers that were typed without one, so that they count. */
export async function attachPapers({ id }: Motion, lineId: string, voterIds: string[]): Promise<void> {
  const params = { path: { id, receipt_id: lineId } }
  for (let from = 0; from < voterIds.length; from += MOST_AT_ONCE) {
    const body = { voter_ids: voterIds.slice(from, from + MOST_AT_ONCE) }
    const { items } = await want(api.POST('/api/v1/staff/motions/{id}/receipts/{receipt_id}/papers', { params, body }))
    const refused = items.find((item) => item.detail && item.code !== 'nothing_to_attach')
    if (refused) throw new Refusal(409, refused.code!, refused.detail!)
  }
}
