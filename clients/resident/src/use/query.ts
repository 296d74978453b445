// What a page shows: at once what was there last, then what is there now.
import { onUnmounted, ref, watch, type Ref } from 'vue'
import { Refused, Unanswered } from '../api/call'
import { answered } from '../api/write'
import { onLineBack } from '../platform/line'
import { readStored, removeStored, writeStored } from '../platform/store'
import { noteCurrentPage } from './visits'

declare const __BUILD__: string // see vite.config.ts

interface Kept<T> {
  build: string
  at: number // milliseconds
  data: T
}
const fresh = 5000 // milliseconds in which the page before has just asked the same
const started = Date.now() // `answered` knows of no write before this

/** freshSince is the time from which an answer needs no second request. */
const freshSince = (): number => Math.max(started, answered.value, Date.now() - fresh)

/** keepSeen keeps an answer for the page that shows it next. */
export function keepSeen(name: string, data: unknown): void {
  writeStored('seen.' + name, { build: __BUILD__, at: Date.now(), data })
}

/** readKept drops an answer that another build has cached, because it may have another shape. */
function readKept<T>(name: string): Kept<T> | undefined {
  const kept = readStored<Kept<T>>('seen.' + name)
  if (!kept || kept.build === __BUILD__) return kept
  removeStored('seen.' + name)
  return undefined
}

/** readSeen is what a page showed last, for when there is no line. */
export const readSeen = <T>(name: string): T | undefined => readKept<T>(name)?.data

const underWay = new Map<string, { since: number; answer: Promise<unknown> }>()

/** loadOnce joins a request of the same name that began after the last write, such as a page's and its button's. */
function loadOnce<T>(name: string, load: () => Promise<T>): Promise<T> {
  const running = underWay.get(name)
  if (running && running.since > freshSince()) return running.answer as Promise<T>
  const answer = load()
  const forget = () => underWay.get(name)?.answer === answer && underWay.delete(name)
  underWay.set(name, { since: Date.now(), answer })
  answer.then(forget, forget)
  return answer
}

/**
 * useQuery keeps the old answer until the new one is there. `show` is for a page
 * that opens, `refresh` asks in any case, as it does by itself after each write.
 */
export function useQuery<T>(name: () => string, load: () => Promise<T>, { followsWrites = true } = {}) {
  const data = ref<T>() as Ref<T | undefined>
  const at = ref(0)
  const failed = ref<Refused | Unanswered>()
  let asked = false
  const refresh = () => takeAnswer(load)
  async function takeAnswer(request: () => Promise<T>) {
    asked = true
    try {
      data.value = await request()
      at.value = Date.now()
      failed.value = undefined
      keepSeen(name(), data.value)
      noteCurrentPage()
    } catch (e) {
      if (!(e instanceof Refused || e instanceof Unanswered)) throw e
      failed.value = e
    }
  }
  async function show() {
    const last = readKept<T>(name())
    if (last) [data.value, at.value] = [last.data, last.at]
    asked = true
    if (!last || last.at < freshSince()) await takeAnswer(() => loadOnce(name(), load))
    else noteCurrentPage()
  }
  onUnmounted(watch(answered, () => asked && followsWrites && refresh()))
  // Without anything to show yet, the page itself begins again.
  onUnmounted(onLineBack(() => failed.value && data.value && refresh()))
  return { data, at, failed, refresh, show }
}
