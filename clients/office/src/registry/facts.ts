import type { Schema } from '../api/client'

type Correction = Schema['StaffCorrectionBody']

/** What a form says of a home apart from its owners; all as typed. */
export const factsOf = (home?: Schema['StaffSheetBody']) => ({
  area_m2: home?.area_m2?.toString() ?? '',
  area_source: home ? home.area_source : 'registry',
  floor: home?.floor?.toString() ?? '',
  use: home ? home.use : 'residential',
  tenure: home?.tenure ?? '',
  certificate: '',
})
export type Facts = ReturnType<typeof factsOf>

/** The fields that are filled and differ from `before`, as the server takes them. */
export function changedFacts(facts: Facts, before?: Facts): Omit<Correction, 'reason'> {
  const changed = (Object.keys(facts) as (keyof Facts)[]).filter(
    (name) => facts[name] && facts[name] !== before?.[name],
  )
  return Object.fromEntries(
    changed.map((name) => [name, name === 'area_m2' || name === 'floor' ? Number(facts[name]) : facts[name]]),
  )
}
