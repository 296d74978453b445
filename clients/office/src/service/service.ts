import { api, want, type Schema } from '../api/client'
import { dateOf } from '../words'

export type Motion = Schema['StaffMotionBody']
export type Service = Schema['StaffServiceBody']
export const STATES = ['served', 'announced', 'unserved'] as const

export const linkToUnserved = (id: string) => `/motions/${id}?tab=reach&state=unserved`

export const loadService = (id: string) =>
  want(api.GET('/api/v1/staff/motions/{id}/service', { params: { path: { id } } }))

export const loadServiceList = (id: string) =>
  api.GET('/api/v1/staff/motions/{id}/service.pdf', { params: { path: { id } }, parseAs: 'blob' })

/** Loads the voters whose ballots are still to be posted, or one voter. */
export async function loadRecipients(id: string, voter_id?: string) {
  const params = { path: { id }, query: { voter_id } }
  return (await want(api.GET('/api/v1/staff/motions/{id}/mailing', { params }))).items
}

/** Leaves today to the server, whose clock decides. */
export const servedOn = (day: string) => (day === dateOf() ? undefined : day)

/** Records many deliveries of one day, all or none. */
export function recordDeliveries(
  id: string,
  way: 'handed' | 'letter',
  day: string,
  items: Schema['StaffDeliveryItemBody'][],
) {
  const body = { way, served_on: servedOn(day), items }
  return want(api.POST('/api/v1/staff/motions/{id}/deliveries', { params: { path: { id } }, body }))
}
