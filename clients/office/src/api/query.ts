import { onScopeDispose, reactive, ref, shallowRef, watch, watchEffect } from 'vue'
import { holdsOutdated, outdated } from '../drafts/origins'
import { asRefusal, type Refusal } from './refusal'

const AGAIN = 10 // seconds after which a call that got no answer is sent again

/** The queries that wait to ask again, for whatever on a page has no place of its own to say so. */
export const unanswered = reactive(new Set<symbol>())

/**
 * Loads what a page shows, again whenever something that `load` reads at once
 * changes. The old answer stays until the new one is there. Without a connection,
 * after 429, and when a write has found it outdated, it asks again by itself.
 */
export function useQuery<T>(load: () => Promise<T>) {
  const data = shallowRef<T>()
  const failed = shallowRef<Refusal>()
  const loading = ref(true)
  const name = Symbol('query')
  let latest = 0
  let timer = 0

  async function refresh() {
    const turn = ++latest
    clearTimeout(timer)
    loading.value = true
    try {
      const answer = await load()
      if (turn !== latest) return
      data.value = answer
      failed.value = undefined
      unanswered.delete(name)
    } catch (error) {
      if (turn !== latest) return
      failed.value = asRefusal(error)
      const { code, status, retryAfter } = failed.value
      if (code !== 'not_reached' && status !== 429 && status < 500) return void (loading.value = false)
      unanswered.add(name)
      timer = window.setTimeout(refresh, 1000 * (retryAfter || AGAIN))
    }
    loading.value = false
  }

  watchEffect(() => void refresh())
  watch(outdated, () => holdsOutdated(data.value) && refresh())
  onScopeDispose(() => {
    latest++
    clearTimeout(timer)
    unanswered.delete(name)
  })
  return { data, failed, loading, refresh }
}
