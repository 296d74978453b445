import { api, want, type Schema } from '../api/client'
import { CODES } from '../words'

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

export const saveDraft = (id: string, body: Draft) =>
  want(api.PUT('/api/v1/staff/collections/{id}', { params: { path: { id } }, body }))

export const loadSlips = (id: string, query: { building?: string; property_id?: string }) =>
  api.GET('/api/v1/staff/collections/{id}/slips.pdf', { params: { path: { id }, query }, parseAs: 'blob' })

export const describeStatus = (c: Collection) => (c.paused ? '已暂停催缴' : CODES.collection_status[c.status])
