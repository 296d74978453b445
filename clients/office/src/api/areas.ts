import { api, want, type Schema } from './client'
import { useQuery } from './query'

export type Area = Schema['IdentityDivision'] & { depth: number }

/** One's own part of the division as a list, each area before those within it. */
export async function loadAreas(): Promise<Area[]> {
  const flat = (area: Schema['IdentityDivision'], depth: number): Area[] => [Object.assign(area, { depth }), ...area.children.flatMap((child) => flat(child as Schema['IdentityDivision'], depth + 1))]
  return (await want(api.GET('/api/v1/staff/areas'))).flatMap((area) => flat(area, 0))
}

/** The county with its profile, and what the reader may change of it. */
export const useCounty = () => useQuery(() => want(api.GET('/api/v1/staff/county')))
