// The money of a renewal or a lift: where it came from and what it was spent on.
import type { Schema } from '../api/call'
import { yuan } from './amounts'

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

/** listBalance leaves out what was spent until some is recorded, because the ledger cannot tell that it is 0. */
export function listBalance(funds: Funds): Sum[] {
  if (!funds.in_fen) return []
  const rest = funds.in_fen - funds.out_fen - funds.refunded_fen
  return [
    { name: '已经到账', fen: funds.in_fen },
    ...(funds.out_fen ? [{ name: '已经花了', fen: funds.out_fen }] : []),
    ...(funds.refunded_fen ? [{ name: '退给出资人', fen: funds.refunded_fen }] : []),
    { name: funds.awaits_expenses ? '还没登记去向' : '账上还剩', fen: rest, total: true },
  ]
}

const RESIDENTS_SOURCES: Source[] = ['cash', 'hpf', 'maintenance_fund', 'donation']

/** nameLedger says whose money an estate's ledger holds. It is seldom all that the works cost. */
export const nameLedger = ({ sources }: Funds): string =>
  sources.every((s) => RESIDENTS_SOURCES.includes(s.source)) ? '居民出的钱' : '社区经手的钱'

export function explainBalance({ in_fen: received, in_kind_fen: inKind }: Funds): string {
  const labour = inKind ? `出工、出物折合${yuan(inKind)}，不是现钱，不算在里面。` : ''
  return (received ? '' : '还没有登记到账的钱。') + labour
}

export function explainExpenses(funds: Funds): string {
  if (funds.awaits_expenses) return `改造完工了，社区还没有登记${funds.out_fen ? '完' : ''}这些钱花到哪里`
  return funds.out_fen ? '已经付出去的数' : '社区还没有登记支出'
}

/** listPlanned ends with the plan's own total, if it is known, which the sources need not add up to. */
export function listPlanned({ planned = [], planned_total_fen: total }: Funds): Sum[] {
  const sums = planned.map((sum) => ({ name: sourceWords[sum.source], fen: sum.amount_fen }))
  const gap = (total ?? 0) - addUp(sums)
  if (!total || (sums.length === 1 && !gap)) return sums
  const rest = sums.length && gap > 0 ? [{ name: '还没有着落', fen: gap }] : []
  return [...sums, ...rest, { name: '一共', fen: total, total: true }]
}

export const listReceipts = (funds: Funds): Sum[] =>
  withTotal(funds.sources.filter((s) => s.in_fen).map((s) => ({ name: sourceWords[s.source], fen: s.in_fen })))

/** listHouseholdSums names what homes paid to collections and what they gave besides. */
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
