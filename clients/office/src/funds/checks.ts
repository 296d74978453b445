import type { Schema } from '../api/client'
import { CODES, dateOf } from '../words'
import { nameVoucher } from './offers'
import { filesOf, linkToLedger, nameOf } from './purpose'
import { listUnanswered, type Voucher } from './twins'

/** A voucher, or a payment into a maintenance fund, as its second reader sees it. */
export interface CheckRow {
  of: 'receipts' | 'fund-raises'
  paper: Voucher | Schema['StaffWaitingRaiseBody']
  voucher?: Voucher
  key: string // changes with its warnings, so that a tick holds only for what was read
  who: string
  what: string
  purpose: string
  link: string
  files: string[]
  isDoubted: boolean
  isTickable: boolean // a possible twin is answered first
  isUsual: boolean // a home's own money of today, with nothing more to read
}

export function toVoucherRow(voucher: Voucher): CheckRow {
  const { contributor, payee, purpose, purpose_label, file_ids } = voucher.details!
  const isCashOfToday = voucher.kind === 'receipt' && voucher.source === 'cash' && voucher.received_on === dateOf()
  return {
    of: 'receipts',
    paper: voucher,
    voucher,
    key: voucher.id + voucher.version,
    who: contributor ? nameOf(contributor) : (payee ?? ''),
    what: `${nameVoucher(voucher)}，${CODES.source[voucher.source]}`,
    purpose: purpose_label,
    link: linkToLedger(purpose),
    files: filesOf(voucher, file_ids),
    isDoubted: voucher.status === 'entered' && !!voucher.warnings?.length,
    isTickable: !!voucher.may_check && !listUnanswered(voucher.twins).length,
    isUsual: isCashOfToday && !voucher.note && !file_ids.length,
  }
}

/** Receipts come first, because only booked money can pay the others. Otherwise the oldest does. */
export function sortForBooking(rows: CheckRow[]): CheckRow[] {
  const rank = (row: CheckRow): number => (row.voucher?.kind === 'receipt' ? 0 : 1)
  const enteredAt = (row: CheckRow): number => Date.parse(row.paper.entered_at)
  return [...rows].sort((a, b) => rank(a) - rank(b) || enteredAt(a) - enteredAt(b))
}

export function toRaiseRow(raise: Schema['StaffWaitingRaiseBody']): CheckRow {
  return {
    of: 'fund-raises',
    paper: raise,
    key: raise.id,
    who: raise.label,
    what: raise.reverses ? '冲销续筹' : '续筹',
    purpose: raise.estate + '维修资金',
    link: '/homes/' + raise.property_id,
    files: [],
    isDoubted: false,
    isTickable: !!raise.may_check,
    isUsual: false,
  }
}
