// A lift's final account, as one home reads it.
import type { Schema } from '../api/call'
import { yuan } from './amounts'
import { dated } from './dates'
import type { Sum } from './funds'

export type Settlement = Schema['OwnSettlementBody']

export function sayBalance(fen: number): string {
  if (!fen) return '电梯的账，您家结清了'
  return `电梯算完账，${fen > 0 ? '您家应补' : '该退给您家'}${yuan(Math.abs(fen))}`
}

/** sayOwnBalance leaves out a request that the home has declined. */
export function sayOwnBalance(s: Settlement): string {
  if (!s.declined_on) return sayBalance(s.balance_fen)
  return s.balance_fen > s.requested_fen ? sayBalance(s.balance_fen - s.requested_fen) : '电梯补钱的事，您家没有同意'
}

const CAUSES = {
  lift_ended: '这个电梯方案停下了',
  lift_resumed: '这个电梯方案又接着办了',
  struck: '有住户的签字有变动',
  ledger_changed: '电梯的账后来有变动',
}

export const sayOutdated = (s: Settlement): string =>
  `${CAUSES[s.outdated_because ?? 'ledger_changed']}，上次算的数不作数，不按它补钱、退钱。社区算好以后，在这一页看。`

export const sayExpectedRefund = (fen: number): string => `电梯的账要重算，估计退您家${yuan(fen)}`

/** sayRefund says how a refund comes, and how much of it the account can pay now. */
export function sayRefund(claim: number, due: number): string {
  if (due >= claim) return due ? '请找社区办退钱。钱从哪里来，退回哪里去。' : ''
  return `账上的钱不够，${due ? `现在能退${yuan(due)}，请找社区办` : '现在退不了'}。各家按同样的比例退。`
}

/** sayNext is what follows from the balance for the home. */
export function sayNext(s: Settlement, refundDue: number): string {
  if (s.balance_fen <= 0) return sayRefund(-s.balance_fen, refundDue)
  if (s.declined_on) return `${dated(s.declined_on)}记下了：您家不同意多出${yuan(s.requested_fen)}。这部分不会催您交。`
  if (s.requested_fen) return `有${yuan(s.requested_fen)}超过了您家答应的数，您家同意了才算数。`
  return ''
}

export const listBurden = (s: Settlement): Sum[] =>
  [
    { name: '已经花了', fen: s.spent_fen },
    { name: '加上出工、出物', fen: s.in_kind_fen },
    { name: '加上还要付的', fen: s.unpaid_fen },
    { name: '减去补贴、捐款', fen: s.outside_fen },
    { name: '各家一起出', fen: s.burden_fen, total: true },
  ].filter((sum) => sum.fen || sum.total)

export const sayShare = (s: Settlement): string =>
  s.shares_fen
    ? `按签字时的比例分：一共${yuan(s.shares_fen)}，您家占${yuan(s.share_fen)}。`
    : '协议没有生效，按各家交的钱分，谁都不用再补。'

function nameBalance(s: Settlement): string {
  if (s.declined_on) return '相差'
  return s.balance_fen > 0 ? '应补' : '应退'
}

export const listOwnPart = (s: Settlement): Sum[] => [
  { name: '您家该出', fen: s.part_fen },
  { name: '交过的，不算退回的', fen: s.paid_fen },
  ...(s.balance_fen ? [{ name: nameBalance(s), fen: Math.abs(s.balance_fen), total: true }] : []),
]
