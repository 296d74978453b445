// A bill in everyday words: for the paying page, and for the chat into which it is pasted.
import type { Schema } from '../api/call'
import { sayAdvanceSums } from '../words/advance'
import { yuan } from '../words/amounts'
import { dated, daysAhead } from '../words/dates'

export type Bill = Schema['BillBody']
type Overview = Schema['ResidentHomeBody']

/** Community is where a home's community can be reached. */
export type Community = Pick<Overview['homes'][number], 'estate' | 'telephone' | 'office_address' | 'office_hours'>

/** TransferFact is what a bank's form asks for; `copy` is the value as that form takes it. */
export interface TransferFact {
  name: string
  value: string
  copy: string
  note?: string
}

export const NOT_FOUND = '社区还没有登记到这笔钱'

export const isAsked = (bill: Bill): boolean => bill.state === 'due' || bill.state === 'not_found'

/** listRelativesBills returns the bills that one reads as a relative, which GET /pledges lacks. */
export const listRelativesBills = (overview?: Overview): Bill[] =>
  [...(overview?.payments ?? []), ...(overview?.other_bills ?? [])].filter((bill) => bill.read_only)

export function nameMatter(bill: Bill): string {
  if (bill.top_up) return '电梯补钱'
  return bill.purpose.type === 'lift' ? '装电梯' : '小区改造'
}

export const namePayer = (bill: Bill): string => (bill.read_only ? '房主' : '您家')

export function sayDue(bill: Bill): string {
  if (!bill.pay_by) return `${nameMatter(bill)}，现在可以交`
  return `${nameMatter(bill)}，${dated(bill.pay_by)}${daysAhead(bill.pay_by) < 0 ? '已经到期' : '前交'}`
}

/** askToPay is the line above a bill's sum, on a page that has named the matter. */
export function askToPay(bill: Bill): string {
  if (!bill.pay_by) return `请${namePayer(bill)}交`
  const day = dated(bill.pay_by)
  return daysAhead(bill.pay_by) < 0 ? `${day}已经到期，请${namePayer(bill)}交` : `请${namePayer(bill)}${day}前交`
}

/** sayWaiting says in one line where a bill stands that is not simply due; else it is empty. */
export function sayWaiting(bill: Bill): string {
  if (bill.state === 'checking') return `社区登记了${yuan(bill.arriving_fen ?? 0)}，正在核对`
  if (bill.state === 'said_paid') return `${namePayer(bill)}说交了，等社区查账`
  return bill.state === 'not_found' ? NOT_FOUND : ''
}

export const sayWarning = (bill: Pick<Bill, 'pay_to'>): string =>
  bill.pay_to ? '只转这个账户，别的都不要转' : '只在社区交，不要转给个人'

export function listTransferFacts({
  pay_to: account,
  remit_code: code,
}: Pick<Bill, 'pay_to' | 'remit_code'>): TransferFact[] {
  if (!account) return []
  const digits = account.number.replace(/\D/g, '')
  return [
    { name: '户名', value: account.holder, copy: account.holder },
    { name: '银行', value: account.bank, copy: account.bank },
    { name: '账号', value: digits.replace(/(\d{4})(?=\d)/g, '$1 '), copy: digits },
    { name: '备注', value: code, copy: code, note: '转账时写上' },
  ]
}

/** writeBill returns the whole bill as a text for somebody who has no account. */
export function writeBill(bill: Bill, community?: Community): string {
  const transfer = listTransferFacts(bill).map((f) => `${f.name}：${f.copy}${f.note ? `（${f.note}）` : ''}`)
  const counter = ['请到社区交', community?.office_address, community?.office_hours].filter(Boolean).join('，')
  return [
    `${community?.estate ?? ''}${bill.label} ${sayDue(bill)}`,
    ...(bill.back_fen ? sayAdvanceSums(bill, bill.to_come_fen) : ['金额：' + yuan(bill.to_come_fen)]),
    ...(bill.pay_to ? transfer : [counter]),
    sayWarning(bill) + '。',
    community?.telephone ? '拿不准，打社区电话：' + community.telephone : '拿不准，先问问社区。',
  ].join('\n')
}
