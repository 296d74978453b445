/** One changed field. In a path, a member of a list is named by its id. */
export interface Edit {
  path: string[]
  from: unknown
  to: unknown
  /** The field as the server stored it when it was edited, which may be with more than the form sent. */
  stored?: unknown
  /** The field in one's own save that had no answer yet. */
  sent?: unknown
}
export type Fields = Record<string, unknown>

/** Fields whose parts only make sense together. */
const WHOLE = ['scope', 'audience', 'unit', 'sharing', 'yearlySharing', 'subsidy', 'owners']

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
export const isEmpty = (value: unknown) => (Array.isArray(value) ? !value.length : (value ?? '') === '')
export const copy = <T>(value: T): T => (value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T))
const idOf = (item: unknown) => (isFields(item) ? String(item.id ?? item.code ?? item.property_id ?? '') : '')
const keysOf = (a: object, b: object) => Object.keys({ ...a, ...b })

const isInstant = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(value)
/** The server adds the label to what is named by its type and id. */
const isFilledIn = (fields: Fields, key: string) => key === 'label' && 'type' in fields && 'id' in fields

/** Compares deeply; a missing value equals an empty one, and an instant is the same in every time zone. */
export function isSame(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => isSame(item, b[i]))
  if (isFields(a) && isFields(b)) return keysOf(a, b).every((key) => isFilledIn(a, key) || isSame(a[key], b[key]))
  if (isInstant(a) && isInstant(b)) return Date.parse(a) === Date.parse(b)
  return a === b || (isEmpty(a) && isEmpty(b))
}

function haveSameMembers(a: unknown[], b: unknown[]): boolean {
  const ids = a.map(idOf)
  return ids.every(Boolean) && new Set(ids).size === ids.length && isSame(ids, b.map(idOf))
}

export function listEdits(from: unknown, to: unknown, path: string[] = []): Edit[] {
  if (isSame(from, to)) return []
  if (path.some((key) => WHOLE.includes(key))) return [{ path, from, to }]
  if (isFields(from) && isFields(to)) {
    return keysOf(from, to).flatMap((key) => listEdits(from[key], to[key], [...path, key]))
  }
  if (Array.isArray(from) && Array.isArray(to) && haveSameMembers(from, to)) {
    return from.flatMap((item, i) => listEdits(item, to[i], [...path, idOf(item)]))
  }
  return [{ path, from, to }]
}

const beginsWith = (path: string[], start: string[]) => start.every((key, i) => key === path[i])

/**
 * Compares what a clerk has typed and what a colleague has saved, both begun from `opened`. Returns the colleague's
 * edits that leave the typing alone, and the fields where the two differ, from the colleague's value to the clerk's.
 */
export function compareEdits(opened: Fields, typed: Fields, latest: Fields): { theirs: Edit[]; conflicts: Edit[] } {
  const mine = listEdits(opened, typed)
  const theirs: Edit[] = []
  const conflicts = new Map<string, Edit>()
  for (const edit of listEdits(opened, latest)) {
    const met = mine.find(({ path }) => beginsWith(path, edit.path) || beginsWith(edit.path, path))
    const path = met && met.path.length < edit.path.length ? met.path : edit.path
    const conflict = { path, from: valueAt(latest, path), to: valueAt(typed, path) }
    if (!met) theirs.push(edit)
    else if (!isSame(conflict.from, conflict.to)) conflicts.set(path.join(' '), conflict)
  }
  return { theirs, conflicts: Array.from(conflicts.values()) }
}

/** Returns the fields that opened empty and were typed into, while a colleague changed their masked stored value. */
export function findMaskedConflicts(opened: Fields, typed: Fields, latest: Fields, masked: Edit[]): Edit[] {
  const opensEmpty = (path: string[]): boolean => valueAt(opened, path) === '' && valueAt(latest, path) === ''
  return masked
    .filter(({ path }) => opensEmpty(path) && !isEmpty(valueAt(typed, path)))
    .map(({ path, to }) => ({ path, from: to, to: valueAt(typed, path) }))
}

export function valueAt(root: unknown, path: string[]): unknown {
  return path.reduce((value, key) => {
    if (Array.isArray(value)) return value.find((item) => idOf(item) === key)
    return isFields(value) ? value[key] : undefined
  }, root)
}

/** False when the member of a list that an edit belongs to is gone. */
export const isApplicable = (state: Fields, edit: Edit) => isFields(valueAt(state, edit.path.slice(0, -1)))

/** Changes a form's state. A list at the top is filled in place, because a `reactive` one cannot be replaced. */
export function applyEdits(state: Fields, edits: Edit[]) {
  for (const { path, to } of edits) {
    const parent = valueAt(state, path.slice(0, -1))
    const key = path[path.length - 1]!
    if (!isFields(parent) || isSame(parent[key], to)) continue
    const present = parent[key]
    if (parent === state && Array.isArray(present) && Array.isArray(to)) present.splice(0, Infinity, ...copy(to))
    else parent[key] = copy(to)
  }
}
