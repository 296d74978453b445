import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import { receivedBy } from '../papers/receipts'
import type { Motion } from './poll'

/** Who confirms that a pile of forms came in before the close, and where. */
export interface Pile {
  collectors: string[]
  place: string
}

const BATCH = 200

/** Adds a line to the receipt log, and returns its id. */
export async function logPile({ id, closes_at: closesAt }: Motion, pile: Pile, sheets: number): Promise<string> {
  const body = { ...pile, way: 'box' as const, sheets, received_at: receivedBy(closesAt, closesAt) }
  return (await want(api.POST('/api/v1/staff/motions/{id}/receipts', { params: { path: { id } }, body }))).id
}

/** Names that line for forms that were typed without one, so that they count. */
export async function attachForms({ id }: Motion, lineId: string, voterIds: string[]): Promise<void> {
  const params = { path: { id, receipt_id: lineId } }
  for (let from = 0; from < voterIds.length; from += BATCH) {
    const body = { voter_ids: voterIds.slice(from, from + BATCH) }
    const { items } = await want(api.POST('/api/v1/staff/motions/{id}/receipts/{receipt_id}/papers', { params, body }))
    const refused = items.find((item) => item.detail && item.code !== 'nothing_to_attach')
    if (refused) throw new Refusal(409, refused.code!, refused.detail!)
  }
}
