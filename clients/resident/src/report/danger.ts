// What the server reads in somebody's words, and their answer to whether anybody is in danger now.
import { computed, reactive, ref, watch } from 'vue'
import { call, Refused, Unanswered, type Schema } from '../api/call'

export type DangerAnswer = 'yes' | 'unsure' | 'no'
type Area = { estate_id?: string; street_code?: string }

const patience = 5000 // milliseconds; after them the words go up unasked, and the server raises their danger

/** useDangerCheck forgets the reading and the answer whenever the words change. */
export function useDangerCheck(text: () => string, area: () => Area) {
  const reading = ref<Schema['ResidentSuggestedBody']>()
  const answer = ref<DangerAnswer>()
  const asking = ref(false) // the question is on the screen
  const kind = computed(() => reading.value?.danger)
  const denied = computed(() => !!kind.value && answer.value === 'no')

  function forget() {
    reading.value = undefined
    answer.value = undefined
    asking.value = false
  }
  watch(text, forget, { flush: 'sync' })

  async function load() {
    const body = { text: text(), ...area() }
    try {
      const found = await call('post', '/api/v1/complaint-suggestions', { body })
      if (body.text === text()) reading.value = found
    } catch (e) {
      if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    }
  }

  async function read() {
    if (!text().trim()) return
    let timer: ReturnType<typeof setTimeout> | undefined
    await Promise.race([load(), new Promise((done) => (timer = setTimeout(done, patience)))])
    clearTimeout(timer)
  }

  /** ask opens the question if the words suggest a danger, and reports whether they do. */
  async function ask(): Promise<boolean> {
    if (!reading.value) await read()
    asking.value = !!kind.value
    return asking.value
  }

  return reactive({ reading, answer, asking, kind, denied, read, ask })
}
