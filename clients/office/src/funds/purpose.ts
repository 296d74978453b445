import { want, type Schema } from '../api/client'
import type { Writer } from '../drafts/useEdit'
import { CODES } from '../words'

export type Purpose = Schema['PurposeBody']
export type Pledge = Schema['StaffPledgeBody']
export type Entry = Schema['StaffLedgerItem']
export type Ground = NonNullable<Pledge['ground']>
export type Source = Pledge['sources'][number]['source']

/** Sources of money, each once; the housing fund has two codes. */
export const SOURCES = CODES.source as Record<Source, string>

/** What a pledge is called on the pages of a lift and of an estate. */
export const PLEDGE_WORDS = { lift: '出资', estate: '认缴' }

/** The forms of MoneyForms, as an address names them. */
export const MONEY_FORMS = ['record_expenses', 'pay_refunds', 'new_pledge', 'await_subsidy']

/** The address of a ledger's entries. That of a lift is a redirect, because its page is named by its stairwell. */
export const linkToLedger = ({ type, id }: Purpose): string => (type === 'lift' ? '/funds/lift/' + id : `/estates/${id}?do=entries`)

export const nameOf = (c: Pledge['contributor']) => c.label || c.name || CODES.contributor[c.type]!
export const whoPledged = (pledge: Pledge) => nameOf(pledge.contributor)
export const filesOf = (voucher: { id: string }, ids: string[] = []) => ids.map((id) => `/api/v1/staff/receipts/${voucher.id}/files/${id}`)

export const BALANCE_WORDING = { labels: { balance_fen: '账面余额', as_of: '对账日期' } }

/** Records what a home's maintenance fund holds. */
export const recordBalance = (writer: Writer, id: string, balance_fen: number, as_of: string) =>
  want(writer.PUT('/api/v1/staff/properties/{id}/maintenance-fund', { params: { path: { id } }, body: { balance_fen, as_of } }))
