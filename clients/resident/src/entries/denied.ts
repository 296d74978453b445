// One's denied entries, for a page whose own answer lacks them.
import { computed, type ComputedRef } from 'vue'
import { call } from '../api/call'
import { useQuery } from '../use/query'
import type { Entry } from '../words/entries'

export function useDenied(isWanted: (entry: Entry) => boolean): {
  denied: ComputedRef<Entry[]>
  showDenied: () => Promise<void>
} {
  const { data, show } = useQuery(
    () => 'denied',
    () => call('get', '/api/v1/me/entries', { query: { denied: true } }),
  )
  return { denied: computed(() => data.value?.items.filter(isWanted) ?? []), showDenied: show }
}
