// The form of one key of a message template.
import type { Schema } from '../api/client'

type Field = Schema['MessagesTemplateField']

/** TYPED is the choice of typed wording, and what begins such a value in the API. */
export const TYPED = '='

export interface FieldForm {
  id: string // the key
  label: string
  choice: string
  wording: string
}

export function newFieldForm({ key: id, label, value, choices, wording_rule }: Field): FieldForm {
  const isListed = choices.some((choice) => choice.value === value)
  if (isListed || !wording_rule) return { id, label, choice: isListed ? value : '', wording: '' }
  return { id, label, choice: TYPED, wording: value.slice(TYPED.length) }
}

export const encodeValue = ({ choice, wording }: FieldForm) => (choice === TYPED ? TYPED + wording.trim() : choice)

/** showSample returns what the resident would read in one of the sample messages. */
export function showSample(field: Field, { choice, wording }: FieldForm, sample: number): string {
  if (choice === TYPED) return wording
  return field.choices.find(({ value }) => value === choice)?.samples[sample] ?? ''
}
