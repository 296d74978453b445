// A stairwell's organiser, as one of its owners may know him.
import { computed } from 'vue'
import { call, Refused } from '../api/call'
import { useQuery } from './query'

/** useOrganiser drops the cached answer once the server refuses, so that a former owner reads no doors. */
export function useOrganiser(place: () => { unit_id: string; property_id?: string }) {
  const query = useQuery(
    () => `organiser.${place().unit_id}.${place().property_id ?? ''}`,
    () => {
      const { unit_id, property_id } = place()
      return call('get', '/api/v1/units/{unit_id}/organiser', { path: { unit_id }, query: { property_id } })
    },
  )
  const lead = computed(() => (query.failed.value instanceof Refused ? undefined : query.data.value))
  return { ...query, lead }
}
