// A text that stays on the phone when its page is left, until the server has taken it.
import { ref, watch, type Ref } from 'vue'
import { readStored, removeStored, writeStored } from '../platform/store'

/** useKeptText returns the text of the write with this name. The name may change once, when the page loads. */
export function useKeptText(name: () => string): Ref<string> {
  const text = ref('')
  watch(name, (now) => (text.value = readStored<string>('draft.' + now) ?? ''), { immediate: true, flush: 'sync' })
  watch(text, (words) => (words ? writeStored('draft.' + name(), words) : removeStored('draft.' + name())))
  return text
}

/** offerText puts words into the form of a write, unless others are waiting there. */
export function offerText(name: string, words: string): void {
  if (!readStored<string>('draft.' + name)) writeStored('draft.' + name, words)
}
