// The home that a page about an estate or a stairwell speaks for, from the answer that fills the home screen.
import { computed, ref } from 'vue'
import type { PageParams } from '../platform/params'
import { useHome } from './home'

/** useHousehold reads the page's `id` as an estate or a stairwell, and its `home` as one of several homes there. */
export function useHousehold(place: 'estate_id' | 'unit_id') {
  const id = ref('')
  const chosen = ref<string>()
  const query = useHome()
  const homes = computed(() => query.data.value?.homes.filter((h) => h.status === 'verified' && h[place] === id.value))
  const home = computed(() => homes.value?.find((h) => h.property_id === chosen.value) ?? homes.value?.[0])
  const otherHomes = computed(() => homes.value?.filter((h) => h.property_id !== home.value?.property_id) ?? [])
  function readParams(params: PageParams) {
    id.value = params.id ?? ''
    chosen.value = params.home
  }
  return { id, home, otherHomes, readParams, overview: query.data, failed: query.failed, show: query.show }
}
