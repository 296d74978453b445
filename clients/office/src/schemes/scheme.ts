import type { Schema } from '../api/client'
import { CODES } from '../words'

export type Scheme = Schema['SchemeBody']
export type Entry = Schema['SchemeEntryBody']
export type Fund = Schema['SchemeFundBody']
export type Content = Schema['StaffSchemeContentBody']

/** How the tag of a vote looks. */
export const LOOKS: Record<Scheme['verdict'], string> = { none: 'none', pending: 'wait', passed: 'done', not_passed: 'none', undetermined: 'wait', annulled: 'wait', replaced: 'wait' }
export const STATES = CODES.scheme_state as Record<NonNullable<Entry['state']>, string>
export const SOURCES = CODES.source as Record<Fund['source'], string>

/** What of a stored scheme is written back when it is changed. */
export const draftOf = (s: Scheme) => ({
  title: s.title, focus: s.focus ?? '', coverage: s.coverage ?? '', measures: s.measures ?? '', starts_on: s.starts_on ?? '', ends_on: s.ends_on ?? '',
  contents: s.contents.map(({ code, state, quantity_hundredths, estimate_fen, note }): Entry => ({ code, state, quantity_hundredths, estimate_fen, ...(note && { note }) })),
  funds: s.funds, drawings: s.drawings,
})
export type Draft = ReturnType<typeof draftOf>
export const newDraft = (): Draft => ({ title: '', focus: '', coverage: '', measures: '', starts_on: '', ends_on: '', contents: [], funds: [], drawings: [] })
