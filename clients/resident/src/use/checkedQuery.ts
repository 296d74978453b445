// For what may have been withdrawn or corrected: the stored copy never passes for the current one.
import { computed, ref } from 'vue'
import { moment } from '../words/dates'
import { sayStale } from '../words/stale'
import { useQuery } from './query'

const patience = 1500 // milliseconds for which the stored copy is held back

/** useCheckedQuery is useQuery, but shows the stored copy only on a slow or dead line, under a `strip` that says so. */
export function useCheckedQuery<T>(name: () => string, load: () => Promise<T>) {
  const query = useQuery(name, load)
  const state = ref<'asking' | 'slow' | 'done'>('asking')
  const data = computed(() => (state.value === 'asking' ? undefined : query.data.value))
  const strip = computed(() =>
    state.value === 'slow'
      ? `正在看有没有改动，这是${moment(query.at.value)}的内容`
      : sayStale(query.failed.value, query.at.value),
  )

  async function show(): Promise<void> {
    const timer = setTimeout(() => (state.value = 'slow'), patience)
    try {
      await query.show()
    } finally {
      clearTimeout(timer)
      state.value = 'done'
    }
  }
  return { data, failed: query.failed, strip, show }
}
