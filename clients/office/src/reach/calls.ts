import { onScopeDispose, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { asRefusal } from '../api/refusal'
import { CODES, area, count } from '../words'

export type Outcome = Schema['StaffPhoneCallBody']['outcome']
export const OUTCOMES = Object.keys(CODES.call_outcome) as Outcome[]

/** Heads and area in words, without whichever is zero. */
export const describeAmount = (heads: number, squareMetres: number) =>
  [heads && `${count(heads)} 户`, squareMetres && `${area(squareMetres)} ㎡`].filter(Boolean).join('、')

/** A vote's call list. The server knows the purpose and the open call; the browser stores nothing. */
export function useCallList(motionId: () => string) {
  const params = () => ({ path: { id: motionId() } })
  const ofCall = (call_id: string) => ({ path: { id: motionId(), call_id } })
  const list = shallowRef<Schema['ReachCallList']>()
  let timer = 0

  function hideNumber() {
    if (list.value) list.value = { ...list.value, call: undefined }
  }

  async function read() {
    list.value = await want(api.GET('/api/v1/staff/motions/{id}/call-list', { params: params() }))
  }

  async function openNext(early = false) {
    list.value = await want(api.POST('/api/v1/staff/motions/{id}/calls', { params: params(), body: { early } }))
    clearTimeout(timer)
    if (list.value.call) timer = window.setTimeout(hideNumber, list.value.call.hold_seconds * 1000)
  }

  const loaded = useQuery(async () => {
    await read()
    if (list.value?.purpose) await openNext()
    return true
  })

  const action = useAction(async (step: () => Promise<void>) => {
    try {
      await step()
    } catch (error) {
      // The purpose or the vote has ended, or another tab went on.
      if ([404, 409].includes(asRefusal(error).status)) await read()
      throw error
    }
  })
  const writeThen = (write: () => Promise<unknown>, follow: () => Promise<void> = openNext) =>
    action.run(async () => {
      await write()
      await follow()
    })

  onScopeDispose(() => clearTimeout(timer))
  return {
    list,
    loaded,
    busy: action.busy,
    refused: action.refused,
    next: (early: boolean) => action.run(() => openNext(early)),
    start: (purpose: string) =>
      writeThen(() =>
        want(api.POST('/api/v1/staff/motions/{id}/call-session', { params: params(), body: { purpose } })),
      ),
    stop: () =>
      writeThen(() => want(api.DELETE('/api/v1/staff/motions/{id}/call-session', { params: params() })), read),
    record: (id: string, body: { outcome: Outcome; no_sms?: boolean }) =>
      writeThen(() =>
        want(api.PUT('/api/v1/staff/motions/{id}/calls/{call_id}/outcome', { params: ofCall(id), body })),
      ),
    undo: (id: string) =>
      writeThen(() => want(api.DELETE('/api/v1/staff/motions/{id}/calls/{call_id}/outcome', { params: ofCall(id) }))),
  }
}

/** Reports the digit keys that are pressed outside text fields and dialogs. */
export function onDigit(handle: (digit: number) => void) {
  function listen(event: KeyboardEvent) {
    const typing = (event.target as Element).closest('input:not([type=checkbox]), textarea, dialog')
    if (typing || event.repeat || event.ctrlKey || event.altKey || event.metaKey || !/^\d$/.test(event.key)) return
    event.preventDefault()
    handle(Number(event.key))
  }
  window.addEventListener('keydown', listen)
  onScopeDispose(() => window.removeEventListener('keydown', listen))
}
