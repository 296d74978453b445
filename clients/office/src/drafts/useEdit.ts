import createClient, { type Client } from 'openapi-fetch'
import { reactive, shallowReactive, watch } from 'vue'
import { send, writeCount } from '../api/client'
import { MERGED, Refusal } from '../api/refusal'
import type { paths } from '../api/schema'
import { describeChanges, type Change, type Wording } from './describe'
import {
  applyEdits,
  compareEdits,
  copy,
  findMaskedConflicts,
  listEdits,
  valueAt,
  type Edit,
  type Fields,
} from './edits'
import { markOutdated, originOf, readAgain, type Origin, type Send } from './origins'
import type { Kept } from './useKept'
import { advanceDraft, CONFLICT_OPEN } from './versions'

// No save undoes a change that its author has not seen: a write carries the version that its form opened with.

export type Writer = Pick<Client<paths>, 'PUT' | 'PATCH' | 'POST'>
export interface EditOptions<R> extends Wording {
  /**
   * Fields that the form does not show, but whose changes the conflict's line should name. A field that opens empty
   * because it is only known masked has its masked value here, under the same path.
   */
  others?: (record: R) => object
  /** Reads the record as it is now, where the read that it came from cannot be repeated. */
  read?: (record: R) => Promise<R | undefined>
}

/** The part of an edit that dialogs and ConflictNote use. */
export interface OpenEdit {
  form: object
  wording: Wording
  /** Set from a refused save until the next one succeeds. */
  overtaken?: { by: string; changes: Change[] }
  /** The fields that both have changed: `from` is the colleague's value, `to` the clerk's. */
  conflicts: Edit[]
  /** Names what keeps the form's typing, so that a colleague's changes are not kept as the clerk's. */
  keepIn(kept: Kept | undefined): void
  open(): void
  listTyped(): Edit[]
  choose(conflict: Edit, keepsMine: boolean): void
}
export interface RecordEdit<R, F extends object = object> extends OpenEdit, Writer {
  form: F
  /** The record under the version that is sent. What a save sends but the form does not show comes from here. */
  record: R
  open(record?: R): void
  /** Takes the answer to one's own write, in a form that stays open or writes again. */
  advance(record: R): void
}

function newWriter(fetch: Send): Writer {
  const { PUT, PATCH, POST } = createClient<paths>({ baseUrl: location.origin, fetch })
  return { PUT, PATCH, POST }
}

/** Sends a write with a version, and advances that version if the write is stored. */
async function sendGuarded(request: Request, held: Origin): Promise<Response> {
  const url = new URL(request.url)
  request.headers.set('If-Match', held.tag)
  const answer = await send(request)
  const tag = answer.headers.get('ETag')
  if (!answer.ok || !tag || url.searchParams.get('dry_run') === 'true') return answer
  advanceDraft(url.pathname, held.tag, tag)
  held.tag = tag
  return answer
}

async function nameColleague(refused: Response): Promise<string> {
  const { changed_by: name } = (await refused.json()) as { changed_by?: string }
  return name || '同事'
}

const refuseStale = (by: string): Refusal =>
  new Refusal(409, 'draft_changed', `${by}刚才改了这条记录，您的操作没有生效。页面已更新，请核对后再操作。`)

/** Creates a record by PUT. It has no version yet. */
export const writeNew: Writer = newWriter(send)

function refreshPage(origin: Origin): void {
  markOutdated(origin)
  writeCount.value++ // the colleague's
}

/** Writes to a record without a form. If a colleague was first, the write is refused and the page loads again. */
export function writeTo(record: object): Writer {
  const held = { ...originOf(record) }
  return newWriter(async (request) => {
    const answer = await sendGuarded(request, held)
    if (answer.status !== 412) return answer
    refreshPage(held)
    throw refuseStale(await nameColleague(answer))
  })
}

/**
 * Holds a form that edits a record, which is any object of an answer. The form is filled by `formOf` when the record
 * is first there, and at each `open`. Save through the edit's own PUT and PATCH. If a colleague was first, her changes
 * are merged into the form and the save is refused; show a ConflictNote, or pass the edit to a dialog.
 */
export function useEdit<R extends object, F extends object>(
  current: () => R | undefined,
  formOf: (record: R) => F,
  options: EditOptions<R> = {},
): RecordEdit<R, F> {
  const form = reactive({}) as Fields
  const fill = (record: R): Fields => copy(formOf(record)) as Fields
  let opened: R | undefined // as it was read
  let base: Fields = {} // the form without her typing
  let held: Origin | undefined
  let kept: Kept | undefined

  function advance(record: R): void {
    edit.record = record
    base = fill(record)
  }

  function adopt(record: R): void {
    advance(record)
    opened = record
    held = undefined
  }

  function open(record = current()): void {
    if (!record) return
    adopt(record)
    for (const key of Object.keys(form)) delete form[key]
    Object.assign(form, copy(base))
    edit.overtaken = undefined
    edit.conflicts = []
  }

  function takeOver(theirs: Edit[]): void {
    if (kept) kept.rebase(() => applyEdits(form, theirs))
    else applyEdits(form, theirs)
  }

  function merge(latest: R, by: string): void {
    const { theirs, conflicts } = compareEdits(base, copy(form), fill(latest))
    const others = options.others?.(latest)
    const otherEdits = listEdits(options.others?.(edit.record), others)
    conflicts.push(...findMaskedConflicts(base, copy(form), fill(latest), otherEdits))
    const inForm = describeChanges(form, theirs, options)
    const named = [...inForm, ...describeChanges(form, conflicts, options)].map(({ name }) => name)
    const outside = describeChanges(others, otherEdits, options)
    adopt(latest)
    takeOver(theirs)
    edit.overtaken = { by, changes: [...inForm, ...outside.filter(({ name }) => !named.includes(name))] }
    edit.conflicts = conflicts
  }

  function choose(conflict: Edit, keepsMine: boolean): void {
    const mine = { ...conflict, to: copy(valueAt(form, conflict.path)) } // she may have typed on
    takeOver([{ ...conflict, to: valueAt(base, conflict.path) }])
    if (keepsMine) applyEdits(form, [mine])
    edit.conflicts = edit.conflicts.filter((other) => other !== conflict)
  }

  async function write(request: Request): Promise<Response> {
    if (edit.conflicts.length) throw new Refusal(409, '', CONFLICT_OPEN)
    if (!opened) throw new Refusal(409, '', '内容还没有载入，请稍后再保存。')
    held ??= { ...originOf(opened) }
    const origin = held
    const answer = await sendGuarded(request, origin)
    if (answer.ok) edit.overtaken = undefined
    if (answer.status !== 412) return answer
    const by = await nameColleague(answer)
    const latest = await (options.read ? options.read(edit.record) : (readAgain(origin) as Promise<R | undefined>))
    refreshPage(origin)
    if (!latest) throw new Refusal(409, 'draft_changed', `${by}刚才改了这条记录，没有保存。请返回，核对后重新填写。`)
    merge(latest, by)
    throw new Refusal(412, MERGED, `${by}刚才改了这条记录，请核对后再保存。`)
  }

  const edit: RecordEdit<R, F> = shallowReactive({
    ...newWriter(write),
    form: form as F,
    record: undefined as unknown as R,
    wording: options,
    conflicts: [],
    keepIn: (keeper) => (kept = keeper),
    listTyped: () => listEdits(base, form),
    open,
    advance,
    choose,
  })
  open()
  watch(current, () => opened || open(), { flush: 'sync' })
  return edit
}
