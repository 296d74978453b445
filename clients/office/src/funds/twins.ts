import { api, want, type Schema } from '../api/client'

export type Twin = Schema['BankPossibleDuplicate']
export type Voucher = Schema['StaffVoucherBody']

/** The receipt or the bank's row that a clerk is asked about. */
export type Subject = Pick<Schema['BankAnswer'], 'receipt_id' | 'bank_list_id' | 'sheet' | 'row'>

export const listUnanswered = (twins?: Twin[] | null): Twin[] => twins?.filter((twin) => !twin.other) ?? []

export async function answerTwins(subject: Subject, twins: { id: string }[], same: boolean): Promise<void> {
  const body = { ...subject, twin_ids: twins.map((twin) => twin.id), same }
  await want(api.POST('/api/v1/staff/twin-answers', { body }))
}
