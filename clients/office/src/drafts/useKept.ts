import { nextTick, onScopeDispose, reactive, shallowReactive, watch } from 'vue'
import { applyEdits, isApplicable, isEmpty, isSame, listEdits, valueAt, type Edit, type Fields } from './edits'
import { unsaved, type Unsaved } from './unsaved'
import { conflictedDrafts, editedDrafts, seenBody, versionOf } from './versions'

export interface KeptOptions {
  /** On a draft's page: its id, which is empty until it is stored. */
  draftId?: () => string | undefined
  /** Tells apart new drafts that begin from different things. */
  variant?: string
  dialog?: Unsaved['dialog']
  /** The form opens with a record's values, so an empty field is one that somebody has emptied. */
  isOfRecord?: boolean
  /** Rewrites a copy of the state as it will be when the page is loaded again. */
  normalize?: (state: Fields) => void
}
export type Kept = ReturnType<typeof useKept>

/** The names of the forms that are on the screen. */
export const openForms = shallowReactive(new Set<string>())

const SECRET = /password|secret/

let gestures = 0
for (const type of ['input', 'change', 'click', 'keydown', 'paste', 'drop'])
  addEventListener(type, () => gestures++, true)

/**
 * Keeps what is typed into a form until it is saved; `fields` holds the form's refs and reactive objects.
 * Call `open` once they are filled and before they are shown, and `finish` when the server has them.
 * Show a KeptNote, and key the form's elements by `turn`.
 */
export function useKept(kind: string, fields: object, options: KeptOptions = {}) {
  const { variant = '', dialog, isOfRecord, normalize } = options
  const draftId = () => options.draftId?.() ?? ''
  const state = reactive(fields) as Fields
  const readVersion = () => options.draftId && (draftId() ? versionOf(draftId()) : 'new')
  const shown = shallowReactive({ restored: false, partial: false, conflicts: [] as Edit[], turn: 0 })
  let name = '' // while it is open
  let base: Fields = {}
  let untouchedAt = -1 // until the next gesture, a change is a default that came late
  let inFlight: Fields | undefined // the state in a save that has no answer yet

  function read(): Fields {
    const now = JSON.parse(JSON.stringify(state, (key, value: unknown) => (SECRET.test(key) ? undefined : value)))
    normalize?.(now)
    return now
  }

  function rename() {
    openForms.delete(name)
    name = `${kind} ${draftId() || variant}`
    if (dialog) openForms.add(name)
  }

  /** A field of a draft's form, such as draft.title, as the server stores it under the same name. */
  const readStored = (path: string[]) => (path.length > 1 ? valueAt(seenBody(draftId()), path.slice(1)) : undefined)

  /** Whether the clerk has changed something since the form was opened or saved. */
  const isEdited = () => untouchedAt !== gestures && listEdits(base, read()).length > 0

  function record() {
    if (!name) return
    unsaved.delete(name)
    rename() // a new draft gets its id
    if (untouchedAt === gestures) base = read()
    const { conflicts, partial } = shown
    const edits = listEdits(base, read()).map((edit) => ({
      ...edit,
      stored: readStored(edit.path),
      sent: valueAt(inFlight, edit.path),
    }))
    if (edits.length || conflicts.length)
      unsaved.set(name, { edits, conflicts, partial, dialog, version: readVersion() })
  }

  function apply(edits: Edit[]) {
    applyEdits(state, edits)
    void nextTick(() => applyEdits(state, edits)) // a watcher may have cleared a dependent field
    shown.turn++
    record()
  }

  /** Whether somebody else has changed the field since it was edited here. */
  function isOvertaken({ path, from, stored, sent }: Edit): boolean {
    const present = valueAt(base, path)
    if (isSame(present, from) || (sent !== undefined && isSame(present, sent))) return false
    if (dialog) return isOfRecord || !isEmpty(present) // a dialog's proposed values may come after it has opened
    return !!options.draftId && (stored === undefined || !isSame(stored, readStored(path)))
  }

  function open() {
    rename()
    base = read()
    const left = unsaved.get(name)
    const isNew = (edit: Edit) => !isSame(valueAt(base, edit.path), edit.to)
    const isStillOnPage = left && dialog && !isOfRecord && !left.edits.some(isNew)
    if (isStillOnPage) applyEdits(base, left.edits.map(reverse))
    const isUnchanged = !!left?.version && left.version === readVersion()
    const fits = (edit: Edit) => isApplicable(base, edit) && (isUnchanged || !isOvertaken(edit))
    const edits = left?.edits.filter(isNew) ?? []
    shown.conflicts = [...(left?.conflicts.filter(isNew) ?? []), ...edits.filter((edit) => !fits(edit))]
    shown.restored = edits.some(fits)
    shown.partial = !!left?.partial
    untouchedAt = shown.restored ? -1 : gestures
    apply(edits.filter(fits))
  }

  /** Notes that the state is being sent, and returns it. */
  function sending(): Fields {
    inFlight = read()
    record()
    return inFlight
  }

  /** Notes that the server has the given state, and that the form stays open. */
  function saved(sent = read()) {
    base = sent
    inFlight = undefined
    shown.restored = shown.partial = false
    record()
  }

  /** Makes a change that is not the clerk's typing, so it is neither kept nor discarded. */
  function rebase(change: () => void) {
    const before = read()
    change()
    applyEdits(base, listEdits(before, read()))
    record()
  }

  /** Forgets the form for good: it was sent, or its draft deleted. */
  function finish() {
    unsaved.delete(name)
    openForms.delete(name)
    name = ''
  }

  function discard() {
    shown.restored = shown.partial = false
    apply(listEdits(read(), base))
  }

  function resolve(keepMine: boolean) {
    const mine = keepMine ? shown.conflicts : []
    shown.conflicts = mine.filter((edit) => !isApplicable(state, edit))
    apply(mine)
  }

  const editedId = () => name && draftId()
  const conflictedId = () => (shown.conflicts.length ? editedId() : undefined)
  editedDrafts.add(editedId)
  conflictedDrafts.add(conflictedId)
  watch([state, draftId], record)
  onScopeDispose(() => {
    editedDrafts.delete(editedId)
    conflictedDrafts.delete(conflictedId)
    openForms.delete(name)
  })
  const steps = { open, sending, saved, rebase, finish, discard, resolve }
  return Object.assign(shown, { kind, draftId, read, isEdited, ...steps })
}

const reverse = ({ path, from, to }: Edit): Edit => ({ path, from: to, to: from })
