import { computed, type ComputedRef } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'

export type Audience = Schema['AudienceBody']

/** An estate or a building as an audience, with its name. */
export async function loadAudience(type: 'estate' | 'building', id: string): Promise<Audience> {
  const { label } = await want(api.GET('/api/v1/staff/audience', { params: { query: { type, id } } }))
  return { type, id, label }
}

/** The whole of an estate as an audience, with its name. */
export const loadEstateAudience = (id: string): Promise<Audience> => loadAudience('estate', id)

/** The id of the estate that an audience is or lies in; a street or community has none. */
export function useEstateOf(read: () => Audience | undefined): ComputedRef<string | undefined> {
  const type = computed(() => read()?.type)
  const id = computed(() => read()?.id ?? '')
  const around = useQuery(async () => {
    if (type.value !== 'building' && type.value !== 'unit') return undefined
    const query = { type: type.value, id: id.value }
    return (await want(api.GET('/api/v1/staff/audience', { params: { query } }))).estate_id
  })
  return computed(() => (type.value === 'estate' ? id.value : around.data.value))
}
