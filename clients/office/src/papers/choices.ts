import type { Schema } from '../api/client'
import { CODES } from '../words'

export type Entry = Schema['StaffEntryBody']

export const CHOICES: [Entry['choice'], string][] = [['agree', '同意'], ['oppose', '不同意'], ['abstain', '弃权'], ['invalid', '无效']]

type Reason = NonNullable<Entry['invalid_reason']>
const REASONS: Reason[] = ['spoiled', 'unsigned', 'not_owner', 'no_authority', 'late', 'forged']
export const INVALID = REASONS.map((reason): [Reason, string] => [reason, CODES.invalid_reason[reason]!])

export type Waits = Pick<Schema['PaperStatus'], 'check_missing' | 'receipt_missing' | 'late'>

/** How a paper stands, with all that keeps it from counting. */
export function describeState(state: string, waits: Waits): string {
  if (state !== 'unconfirmed') return CODES.paper_state[state]!
  if (waits.late) return '逾期交回，不计入'
  return [waits.receipt_missing && '缺少收票登记', waits.check_missing && '待第二人核对', '尚未计入'].filter(Boolean).join('，')
}

const CODE_LENGTH = 12
/** A code as it is compared: case, blanks and dashes do not matter. */
export const bareCode = (typed: string) => typed.toUpperCase().replace(/[^0-9A-Z]/g, '')
export const isWholeCode = (typed: string) => bareCode(typed).length >= CODE_LENGTH && !/\p{Script=Han}/u.test(typed)
