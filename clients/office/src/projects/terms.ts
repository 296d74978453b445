import type { Schema } from '../api/client'

export type Terms = Schema['StaffProjectTerms']

const STORED = [
  'batch_year',
  'name',
  'number',
  'address',
  'nature',
  'has_maintenance_fund',
  'managed_before',
  'managed_after',
  'original_unit',
  'party',
  'latitude',
  'longitude',
  'override_reason',
  'works_done_bp',
  'paid_bp',
  'works',
  'dates',
  'total_fen',
  'money_fen',
  'responsible_unit',
  'responsible_person',
  'contractor',
  'designer',
  'supervisor',
]

/** What the ledger holds of a project. A form sends back what it does not ask, because saving replaces all of it. */
export function termsOf(project: Schema['StaffProjectBody']): Terms {
  const names = [...STORED, ...project.overrides]
  const given = Object.entries(project).filter(
    ([name, value]) => names.includes(name) && value !== null && value !== '',
  )
  return Object.fromEntries(given) as unknown as Terms
}
