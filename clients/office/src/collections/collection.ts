import { api, want, type Schema } from '../api/client'
import type { Scheme } from '../schemes/scheme'
import { CODES, dateOf } from '../words'

export type Collection = Schema['CollectionBody']
export type Detail = Schema['StaffCollectionDetail']
export type Home = Schema['StaffCollectionHomeBody']
export type Draft = Schema['StaffCollectionRequest']

export const percent = (hundredths: number) => `${hundredths / 100}%`

export const STATES = {
  paid: '已交齐',
  waiting: '待复核',
  partly: '交了部分',
  promised: '已认缴',
  none: '未交',
  exempt: '免交',
}

export function stateOf(home: Home): keyof typeof STATES {
  if (home.exempt) return 'exempt'
  if (home.arriving_fen) return 'waiting'
  if (home.received_fen) return home.unpaid_fen ? 'partly' : 'paid'
  return home.promised_fen ? 'promised' : 'none'
}

export function toDraft(c: Detail): Draft {
  const { title, basis, amount_fen, due_on, target_bp, include_accessories, exemptions } = c
  const scope = { type: c.scope.type, id: c.scope.id }
  return { scope, title, basis, amount_fen, due_on, target_bp, include_accessories, exemptions }
}

const DAYS_TO_PAY = 30

/** The collection of a scheme's residents' part: each home is asked for the average that the owners were told. */
export function proposeDraft(scheme: Scheme): Draft {
  return {
    scope: { type: scheme.scope.type, id: scheme.scope.id },
    title: [...scheme.title.replace(/方案$/, '')].slice(0, 96).join('') + '居民出资',
    basis: 'per_home',
    amount_fen: scheme.residents_part?.per_home_fen ?? 0,
    due_on: dateOf(new Date(Date.now() + DAYS_TO_PAY * 86_400_000)),
  }
}

export const saveDraft = (id: string, body: Draft) =>
  want(api.PUT('/api/v1/staff/collections/{id}', { params: { path: { id } }, body }))

export const loadSlips = (id: string, query: { building?: string; property_id?: string }) =>
  api.GET('/api/v1/staff/collections/{id}/slips.pdf', { params: { path: { id }, query }, parseAs: 'blob' })

export const describeStatus = (c: Collection) => (c.paused ? '已暂停催缴' : CODES.collection_status[c.status])

export const explainPause = (c: Collection): string =>
  c.paused_by_vote ? '改造方案的表决已撤销、被推翻或结果待定' : '小区的改造项目已终止'
