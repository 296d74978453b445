// Messages as rows: one for each thing, with its newest message.
import type { Schema } from '../api/call'
import { inWechatBrowser } from '../platform/login'

export type Message = Schema['MessageBody']
export interface Row {
  message: Message
  head: string
  detail: string // of what staff entered in one's name, and of doubts; else empty
  page?: string
  asks: boolean // waits for an answer
}

const pages: Record<string, string> = {
  motion: 'motion/detail', notice: 'notice/detail', survey: 'survey/fill', complaint: 'report/case', lift_plan: 'lift/share', pledge: 'lift/pay',
  collection: 'renewal/collection', doubt: 'doubts/entered', property: 'me/index', outside_record: 'renewal/record',
  estate: 'me/index', works: 'renewal/index', work_day: 'home/index', unit: 'lift/wish', binding: 'me/index', grant: inWechatBrowser ? 'home/index' : 'help/ask',
}
const pagesOfKind: Record<string, string> = { lift_sign: 'lift/sign', lift_consent: 'lift/consent', payer_changed: 'me/money', ballot_conflict: 'motion/conflict', roll_check: 'me/roll', roll_report: 'me/roll', evidence_request: 'motion/evidence' }
for (const kind of ['ballot_entered', 'signature_entered', 'money_entered']) pagesOfKind[kind] = 'doubts/entered'
for (const kind of ['binding_verified', 'binding_rejected']) pagesOfKind[kind] = 'bind/request'
pagesOfKind.binding_requested = 'me/household'

/** rowsOf shows messages by their first lines; the server keeps one for each thing. */
export function rowsOf(messages: Message[]): Row[] {
  return messages.map((m) => ({
    message: m, head: m.text.split('\n')[0], page: pagesOfKind[m.kind] ?? pages[m.about.type], asks: m.asks,
    detail: m.kind.endsWith('_entered') || ['act_denied', 'doubt_decided'].includes(m.kind) ? (m.text.split('\n')[1] ?? '') : '',
  }))
}
