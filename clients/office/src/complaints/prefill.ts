/** What another page knows of a new case. It is passed in memory, because a resident's words belong in no address. */
export interface Prefill {
  channel: 'call' | 'walk_in'
  estate_id: string
  place: string
  text: string
}

let pending: Prefill | undefined

export function prefillCase(fields: Prefill): void {
  pending = fields
}

/** Returns the fields once. */
export function takePrefill(): Prefill | undefined {
  const fields = pending
  pending = undefined
  return fields
}
