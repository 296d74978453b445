// A lift's variant, what one's home pays under it, and one's pledges: the same for all its screens.
import { computed, ref } from 'vue'
import { call } from '../api/call'
import { loadAllPages } from '../api/pages'
import { onPageLoad, type PageParams } from '../platform/params'
import { useQuery } from './query'

/** useShare reads the page's `id` as a variant, and its `home` as one of several homes in the stairwell. */
export function useShare() {
  const id = ref('')
  const home = ref<string>()
  const { data, at, failed, show, refresh } = useQuery(() => `share.${id.value}.${home.value ?? ''}`, () =>
    call('get', '/api/v1/lift-plans/{id}/my-share', { path: { id: id.value }, query: { property_id: home.value } }),
  )
  function readParams(q: PageParams) {
    id.value = q.id ?? ''
    home.value = q.home
  }
  return { id, params: computed(() => ({ id: id.value, home: home.value })), mine: data, at, failed, show, refresh, readParams }
}

/** usePlanAndShare loads a variant and one's share in it, once `open` has named them. */
export function usePlanAndShare() {
  const share = useShare()
  const { id, params, mine } = share
  const plan = useQuery(() => 'lift.' + id.value, () => call('get', '/api/v1/lift-plans/{id}', { path: { id: id.value } }))
  function open(q: PageParams) {
    share.readParams(q)
    show()
  }
  const show = () => Promise.all([plan.show(), share.show()])
  const refresh = () => Promise.all([plan.refresh(), share.refresh()])
  const failed = computed(() => plan.failed.value ?? share.failed.value)
  return { id, params, plan: plan.data, mine, failed, open, show, refresh }
}

/** useLift is usePlanAndShare for the variant that the page names. */
export function useLift() {
  const lift = usePlanAndShare()
  onPageLoad(lift.open)
  return lift
}

export function usePledges() {
  const query = useQuery(() => 'pledges', () => loadAllPages((page) => call('get', '/api/v1/pledges', { query: page })))
  return { ...query, all: computed(() => query.data.value?.items ?? []) }
}
