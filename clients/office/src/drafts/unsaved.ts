import { shallowReactive } from 'vue'
import type { Edit } from './edits'

// What was typed into forms and is not saved yet. It lives in the tab's memory. Only for a reload
// does it pass through sessionStorage, and then without the fields that identify a person.

export interface Unsaved {
  edits: Edit[]
  /** Edits of fields that somebody else has changed too. Only the clerk's choice applies them. */
  conflicts: Edit[]
  version?: string // of what was edited
  dialog?: { page: string; title: string }
  partial?: boolean // a reload has dropped personal fields
}
interface Handover {
  owner: string
  at: number
  forms: [string, Unsaved][]
}

const KEY = 'gongdi.office.unsaved'
const HANDOVER_LASTS = 30 * 60_000 // milliseconds
const PERSONAL =
  /phone|name|number|_person$|^(owners|people|document|principal|agent|holder|payee|payer|present|certificate|answers)$/

export const unsaved = shallowReactive(new Map<string, Unsaved>())
let owner = '' // the id of an account

/** Forgets all forms, unless they are this account's. */
export function keepOnlyFor(account: string) {
  if (account !== owner) unsaved.clear()
  owner = account
}

const isImpersonal = (edit: Edit) => !edit.path.some((key) => PERSONAL.test(key))
const hasPersonal = (form: Unsaved) => ![...form.edits, ...form.conflicts].every(isImpersonal)
const withoutPersonal = (form: Unsaved): Unsaved => ({
  ...form,
  edits: form.edits.filter(isImpersonal),
  conflicts: form.conflicts.filter(isImpersonal),
  partial: form.partial || hasPersonal(form),
})

function handOver() {
  const forms = Array.from(unsaved, ([name, form]): [string, Unsaved] => [name, withoutPersonal(form)])
  const handover: Handover = { owner, at: Date.now(), forms: forms.filter(([, f]) => f.edits[0] ?? f.conflicts[0]) }
  if (owner && handover.forms.length) sessionStorage.setItem(KEY, JSON.stringify(handover))
}

function takeOver() {
  const text = sessionStorage.getItem(KEY)
  sessionStorage.removeItem(KEY)
  const handover = JSON.parse(text ?? 'null') as Handover | null
  if (!handover || Date.now() - handover.at > HANDOVER_LASTS) return
  owner = handover.owner
  for (const [name, form] of handover.forms) unsaved.set(name, form)
}

takeOver()
addEventListener('pagehide', handOver)
addEventListener('pageshow', () => sessionStorage.removeItem(KEY)) // from the browser's cache, with its memory
addEventListener('beforeunload', (event) => {
  if (!Array.from(unsaved.values()).some(hasPersonal)) return
  event.preventDefault()
  event.returnValue = '有未保存的内容' // Chromium before 119 asks only with this
})
