import { api, want } from '../api/client'
import type { WayOwner } from './errand'

/** An estate as the owner of a next step. */
export function newEstateOwner(id: string, name: string): WayOwner {
  const params = { path: { id } }
  const loadNext = async () => (await want(api.GET('/api/v1/staff/estates/{id}/way', { params }))).next
  return { name, home: '/estates/' + id, loadNext }
}
