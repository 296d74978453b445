/** Points to the first CheckedInput with a problem, for an action that submits no form. Returns false if it did. */
export function checkFields(container: HTMLElement | undefined): boolean {
  const fields = Array.from(container?.querySelectorAll<HTMLInputElement>('input, textarea') ?? [])
  return fields.every((field) => !field.validity.customError || field.reportValidity())
}

const rowKeys = new WeakMap<object, symbol>()

/** Returns a `v-for` key for a row without an id, so that its typed text stays when another row is removed. */
export function keyOfRow(row: object): symbol {
  if (!rowKeys.has(row)) rowKeys.set(row, Symbol())
  return rowKeys.get(row)!
}
