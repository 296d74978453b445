// The words that stand beside 已收, which is the money that came, less reversals.
import type { Schema } from '../api/client'
import { shortYuan } from './till'

export type Takings = Partial<Schema['Dues']>

/** Names those of 已退, 多交 and 折价 that are not 0. With them, 应收, 已收 and 还差 add up. */
export function listBeside(sums: Takings): string[] {
  const surplus = sums.surplus_refunded_fen ? `（其中余款 ${shortYuan(sums.surplus_refunded_fen)} 元）` : ''
  return [
    sums.refunded_fen ? `已退 ${shortYuan(sums.refunded_fen)} 元${surplus}` : '',
    sums.overpaid_fen ? `多交 ${shortYuan(sums.overpaid_fen)} 元` : '',
    sums.in_kind_fen ? `另有折价 ${shortYuan(sums.in_kind_fen)} 元` : '',
  ].filter(Boolean)
}

export const describeBeside = (sums: Takings): string => listBeside(sums).join('，')

export const describeReceived = (sums: Takings): string =>
  [`已收 ${shortYuan(sums.received_fen ?? 0)} 元`, ...listBeside(sums)].join('，')
