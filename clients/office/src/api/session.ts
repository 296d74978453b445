import { computed, reactive } from 'vue'
import { keepOnlyFor } from '../drafts/unsaved'
import { dropPage } from '../grid/offline'
import { prunePapers } from '../papers/pileStore'
import type { components } from './schema'

export type StaffMember = components['schemas']['StaffMemberBody']

// The token lives as long as the tab. Nothing else is kept in the browser, but
// what grid/kept.ts, drafts/unsaved.ts and papers/pileStore.ts say.
const KEY = 'gongdi.office.token'
/** Where a grid worker's doors are kept. In the demo the phone's pages share this storage. */
export const GRID_DOORS = 'gongdi.grid'
const WORKER = 'gongdi.worker' // whose doors a phone keeps

export const session = reactive({
  token: sessionStorage.getItem(KEY) ?? '',
  member: undefined as StaffMember | undefined,
  /** The server no longer knows the token: somebody logs in again over the page. */
  ended: false,
  /** Who it is could not be asked: a grid worker goes on with the doors that the phone keeps. */
  unasked: false,
})

/** The account can do nothing until it has changed its password or enrolled a second factor. */
export const mustSecure = computed(() => !!(session.member?.must_change_password || session.member?.must_enrol_totp))

let enteredAgain: Array<() => void> = []

/** Waits until the same person has logged in again, so that a call can be repeated. */
export function waitForLogIn(): Promise<void> {
  session.ended = true
  return new Promise((resolve) => enteredAgain.push(resolve))
}

/** Ends the log-in, and keeps the page and its unsaved forms for the same person. */
export function dropToken(): void {
  sessionStorage.removeItem(KEY)
  session.token = ''
  session.ended = true
}

export function enter(token: string, member: StaffMember) {
  const somebodyElse = session.member !== undefined && session.member.id !== member.id
  sessionStorage.setItem(KEY, token)
  keepOnlyFor(member.id)
  const worker = member.role === 'grid' ? member.id : ''
  if (localStorage.getItem(WORKER) !== worker) for (const key of [WORKER, GRID_DOORS]) localStorage.removeItem(key) // somebody else's
  if (worker) localStorage.setItem(WORKER, worker)
  prunePapers(member.id).catch(console.error)
  if (somebodyElse) return location.assign('/office/') // nothing of the one before stays
  Object.assign(session, { token, member, ended: false, unasked: false })
  if (mustSecure.value) return // the waiting requests would be refused
  enteredAgain.forEach((resolve) => resolve())
  enteredAgain = []
}

/** Forgets everything: the page is loaded anew, so no list stays in memory. */
export async function leave() {
  session.token = '' // what is still on its way is not kept any more
  keepOnlyFor('')
  sessionStorage.clear()
  localStorage.clear()
  await prunePapers().catch(console.error)
  await dropPage().catch(console.error) // it holds nothing personal
  location.assign('/office/')
}
