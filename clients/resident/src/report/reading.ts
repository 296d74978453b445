// What the server reads in words while they are typed. No report waits for it.
import { onUnmounted, ref, watch } from 'vue'
import { call, Refused, Unanswered, type Schema } from '../api/call'

type Area = { estate_id?: string; street_code?: string }

const typingPause = 1000 // milliseconds

/** useReading requests a reading when the typing pauses, and forgets it when the words or the area change. */
export function useReading(text: () => string, area: () => Area) {
  const reading = ref<Schema['ResidentSuggestedBody']>()
  const subject = () => JSON.stringify([text(), area()])
  let request: Promise<void> | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  async function load() {
    const requested = subject()
    try {
      const found = await call('post', '/api/v1/complaint-suggestions', { body: { text: text(), ...area() } })
      if (requested === subject()) reading.value = found
    } catch (e) {
      if (!(e instanceof Refused || e instanceof Unanswered)) throw e
      request = undefined // the general numbers serve until another try succeeds
    }
  }

  /** read requests the reading now, once for the same words. */
  async function read() {
    if (text().trim()) request ??= load()
    await request
  }

  function restart() {
    reading.value = undefined
    request = undefined
    clearTimeout(timer)
    timer = setTimeout(read, typingPause)
  }
  watch(subject, restart, { flush: 'sync', immediate: true })
  onUnmounted(() => clearTimeout(timer))

  return { reading, read }
}
