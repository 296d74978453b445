// The money of a renewal or a lift: where it came from and what it was spent on.
import type { Schema } from '../api/call'

export type Funds = Schema['OverviewBody']
export type Source = Schema['PartBody']['source']
export interface Sum {
  name: string
  fen: number
  total?: boolean
}

export const sourceWords: Record<Source, string> = {
  cash: '居民出的钱',
  hpf: '住房公积金',
  maintenance_fund: '维修资金',
  common_income: '小区的公共收益',
  donation: '捐款',
  in_kind: '出工、出物折的钱',
  original_unit: '原来的单位',
  social_capital: '企业投资',
  pipeline_company: '水电气等管线单位',
  fiscal: '政府财政',
}

export const addUp = (sums: Sum[]): number => sums.reduce((all, sum) => all + sum.fen, 0)

/** withTotal ends a column of several sums with their total. */
export const withTotal = (sums: Sum[]): Sum[] =>
  sums.length > 1 ? [...sums, { name: '一共', fen: addUp(sums), total: true }] : sums

export function listBalance(funds: Funds): Sum[] {
  return [
    { name: '已经到账', fen: funds.in_fen },
    { name: '已经花了', fen: funds.out_fen },
    ...(funds.refunded_fen ? [{ name: '退给出资人', fen: funds.refunded_fen }] : []),
    { name: '还剩', fen: funds.in_fen - funds.out_fen - funds.refunded_fen, total: true },
  ]
}

export const listReceipts = (funds: Funds): Sum[] =>
  withTotal(funds.sources.filter((s) => s.in_fen).map((s) => ({ name: sourceWords[s.source], fen: s.in_fen })))

/** listHouseholdSums names what homes paid to collections and what they gave besides, less refunds. */
export const listHouseholdSums = (funds: Funds): Sum[] => [
  { name: '筹资交的', fen: funds.collected_fen ?? 0 },
  { name: '另外自愿出的', fen: funds.gifts_fen ?? 0 },
]

/** listExpenses names what the server lists, and the rest of a very long ledger in one line. */
export function listExpenses(funds: Funds): Sum[] {
  const named = (funds.uses ?? []).map((use) => ({ name: use.note || '没有写用途', fen: use.amount_fen }))
  const rest = funds.out_fen - addUp(named)
  return withTotal(rest > 0 ? [...named, { name: '其他', fen: rest }] : named)
}
