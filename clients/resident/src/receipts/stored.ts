// The signed receipts (回执) of the ballots that were cast on this phone.
import type { Schema } from '../api/call'
import type { Mark, Marked } from '../ballot/marks'
import { readStored, storedNames, writeStored } from '../platform/store'

/** StoredReceipt is the server's answer to a ballot, with what was chosen; `gongdi verify --receipt` reads it. */
export type StoredReceipt = Omit<Schema['ResidentCastBody'], 'choice' | 'options'> & Marked

const folder = (motion: string) => `receipt.${motion}.`

function hasReceipt(answer: unknown): answer is StoredReceipt {
  const cast = answer as Partial<StoredReceipt> | undefined
  return Boolean(cast?.voter_id && cast.receipt?.format?.startsWith('gongdi-receipt/'))
}

/**
 * storeReceipt stores the receipt in an answer to a write, if it has one. Nothing that the server says
 * later replaces it, because it is what the result is checked against.
 */
export function storeReceipt(answer: unknown, sent?: { answers?: unknown; options?: string[] }): void {
  if (!hasReceipt(answer)) return
  const name = folder(answer.receipt.motion_id) + answer.voter_id
  const before = readStored<StoredReceipt>(name)
  const chosen = Array.isArray(sent?.answers) ? { marks: sent.answers as Mark[] } : { options: sent?.options }
  // The answer to an earlier ballot may arrive late.
  if (!before || Date.parse(before.cast_at) <= Date.parse(answer.cast_at)) writeStored(name, { ...answer, ...chosen })
}

export const readReceipt = (motion: string, voter: string) => readStored<StoredReceipt>(folder(motion) + voter)

/** listReceipts gives those of one motion, one a voter. */
export const listReceipts = (motion: string): StoredReceipt[] =>
  storedNames(folder(motion)).flatMap((name) => readStored<StoredReceipt>(name) ?? [])

export const hasReceipts = (): boolean => storedNames('receipt.').length > 0
