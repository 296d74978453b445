import { onScopeDispose, reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { asRefusal } from '../api/refusal'
import { isKept, readKept, writeKept, type Visit } from './kept'

const TRY_AGAIN = 30_000 // milliseconds

/** Notes visits at once and sends them when there is a signal. */
export function useVisits(sent: () => void) {
  const unsent = reactive<Visit[]>(readKept().unsent)
  const refused = ref('') // the server's word on the visits that it did not take, until the next one is noted
  let sending = false

  function keep() {
    writeKept({ ...readKept(), unsent: [...unsent] })
  }
  function note(visit: Visit) {
    refused.value = ''
    unsent.push(visit)
    keep()
    void send()
  }
  async function send() {
    if (sending || !unsent.length) return
    sending = true
    while (unsent[0]) {
      const { motion, voter, property, label, result, contacts, at } = unsent[0]
      const params = { path: { id: motion, voter_id: voter } }
      try {
        if (result) {
          await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/visits', { params, body: { result, at } }))
        } else {
          const body = { ...contacts, property_id: property, at }
          await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/occupancy', { params, body }))
        }
      } catch (error) {
        const why = asRefusal(error)
        if (why.status === 0 || why.status === 429 || why.status >= 500) break // later
        refused.value += `${label ?? ''}未保存：${why.problem.errors?.[0]?.message ?? why.message}。`
      }
      unsent.shift()
      keep()
    }
    sending = false
    if (!unsent.length) sent()
  }

  const timer = window.setInterval(() => {
    if (!isKept()) unsent.length = 0 // a day is over, on a page that was never closed
    void send()
  }, TRY_AGAIN)
  addEventListener('online', send)
  onScopeDispose(() => {
    clearInterval(timer)
    removeEventListener('online', send)
  })
  void send()
  return { unsent, refused, note }
}
