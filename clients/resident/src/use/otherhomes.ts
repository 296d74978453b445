// An owner's other homes in the estate, and the one tap that binds them.
import { computed, ref } from 'vue'
import { call, type Schema } from '../api/call'
import { showDialog } from '../platform/dialog'
import { sayHowTold } from '../platform/news'
import { shieldFromSecondTap } from '../platform/taps'
import { sayHomes } from '../words/homes'
import { useQuery } from './query'
import { useWrite } from './write'

export type OtherHome = NonNullable<Schema['ResidentHomeBody']['other_homes']>[number]
type Binding = Schema['ResidentTieBody']

const MOST_AT_ONCE = 200 // the rest is offered again

/** useOtherHomes loads the offer when `show` is called. */
export function useOtherHomes() {
  const { data, show } = useQuery(
    () => 'other-homes',
    () => call('get', '/api/v1/me/other-homes', {}),
  )
  return { homes: computed(() => data.value?.items ?? []), show }
}

/** useAddHomes binds offered homes. `done` runs if any is verified; a dialog names those that have to wait. */
export function useAddHomes(done?: () => void) {
  const answered = ref<Binding[]>([])
  const added = computed(() => answered.value.filter((b) => b.status === 'verified'))
  const { running, refused, held, submit, again } = useWrite(() => 'other-homes', receive)
  const trouble = computed(() => refused.value || (held.value ? '还没有加上，有网时会自动加，也可以再点一次' : ''))

  let isAsking = false // a page further back may show the same offer

  function receive({ items }: { items: Binding[] }) {
    if (!isAsking) return
    isAsking = false
    shieldFromSecondTap() // the offer leaves, and something else moves under the finger
    answered.value = items
    const pending = items.filter((b) => b.status !== 'verified')
    if (pending.length) {
      const content = `${sayHomes(pending)}，可以带身份证、房产证到社区核实。核实了${sayHowTold('binding_verified')}。`
      showDialog({ title: '还要社区核实', content, confirm: '知道了' })
    }
    if (added.value.length) done?.()
  }

  function add(homes: OtherHome[]) {
    isAsking = true
    if (held.value) return again()
    const body = { property_ids: homes.slice(0, MOST_AT_ONCE).map((h) => h.property_id) }
    return submit('您要加的房子', 'me/index', 'post', '/api/v1/me/other-homes', { body })
  }
  return { add, added, running, trouble }
}
