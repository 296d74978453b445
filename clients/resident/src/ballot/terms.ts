// The rows of a ballot's table.
import type { Motion } from '../words/motion'

export type Term = NonNullable<Motion['scheme_terms']>[number]

export const sayTerms = (terms: Term[]): string[] =>
  terms.flatMap((term) => [`${term.name}，${term.value}`, ...(term.note ? [term.note] : [])])
