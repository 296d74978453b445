import { api, type Schema } from '../api/client'
import type { Scheme } from '../schemes/scheme'
import { area, CODES, dateOf, yuan } from '../words'

export type Collection = Schema['CollectionBody']
export type Detail = Schema['StaffCollectionDetail']
export type Home = Schema['StaffCollectionHomeBody']
export type Draft = Schema['StaffCollectionRequest']

export const percent = (hundredths: number) => `${hundredths / 100}%`

/** What a home has answered, while that still matters. */
export function findReply(home: Home): { words: string; look: string } | undefined {
  if (home.said_paid_on) return { words: '说已交', look: 'wait' }
  if (home.declined) return { words: home.decline_noted_at ? '不出（代记）' : '这次不出', look: 'none' }
  return home.promised_fen > home.asked_fen - home.open_fen ? { words: '愿意出', look: 'note' } : undefined
}

export const listSaidPaid = (homes: Home[]): string[] =>
  homes.filter((home) => home.said_paid_on).map((home) => home.label)

export const describeHome = (home: Home): string =>
  [
    home.exempt && '免交',
    home.reason,
    home.arriving_fen && `${yuan(home.arriving_fen)} 元待复核`,
    home.checked_area_m2 && `面积已更正为 ${area(home.checked_area_m2)} ㎡`,
    home.refund_claim_fen && `应退 ${yuan(home.refund_claim_fen)} 元`,
    home.refund_to_seller && '退款归原产权人',
    home.leaving_fen && `退还 ${yuan(home.leaving_fen)} 元待复核`,
    home.reversing_fen && `冲销 ${yuan(home.reversing_fen)} 元待复核`,
  ]
    .filter(Boolean)
    .join('，')

export function groupByStairwell(homes: Home[]): Home[][] {
  const groups = new Map<string, Home[]>()
  for (const home of homes) {
    const key = JSON.stringify([home.building, home.unit])
    groups.set(key, [...(groups.get(key) ?? []), home])
  }
  return [...groups.values()]
}

export function toDraft(c: Detail): Draft {
  const { title, basis, amount_fen, due_on, target_bp, include_accessories, whole_yuan, exemptions } = c
  const scope = { type: c.scope.type, id: c.scope.id }
  return { scope, title, basis, amount_fen, due_on, target_bp, include_accessories, whole_yuan, exemptions }
}

const DAYS_TO_PAY = 30

/** The first of a scheme's works. Residents read the collection's title as what their money is for. */
function nameWorks(scheme: Scheme): string {
  const MOST_NAMED = 3
  const names = [...new Set(scheme.contents.filter((line) => line.state === 'planned').map((line) => line.name))]
  return names.slice(0, MOST_NAMED).join('、') + (names.length > MOST_NAMED ? `等${names.length}项` : '')
}

/**
 * The collection of a scheme's residents' part: each home is asked for the average that the owners were told,
 * rounded up to a yuan.
 */
export function proposeDraft(scheme: Scheme): Draft {
  return {
    scope: { type: scheme.scope.type, id: scheme.scope.id },
    title: nameWorks(scheme) + '改造居民出资',
    basis: 'per_home',
    amount_fen: Math.ceil((scheme.residents_part?.per_home_fen ?? 0) / 100) * 100,
    due_on: dateOf(new Date(Date.now() + DAYS_TO_PAY * 86_400_000)),
  }
}

export const loadSlips = (id: string, query: { building?: string; property_id?: string }) =>
  api.GET('/api/v1/staff/collections/{id}/slips.pdf', { params: { path: { id }, query }, parseAs: 'blob' })

export const describeStatus = (c: Collection) => (c.paused ? '已暂停催缴' : CODES.collection_status[c.status])

export const explainPause = (c: Collection): string =>
  c.paused_by_vote ? '改造方案的表决已撤销、被推翻或结果待定' : '小区的改造项目已终止'
