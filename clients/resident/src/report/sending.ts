// Sending words that may be about a danger: a report, an addition, 我也遇到 or 没办好.
import { computed, onUnmounted, reactive } from 'vue'
import { noteLost } from '../api/write'
import { useWrite } from '../use/write'

export type Sending = ReturnType<typeof useSending>

/** isReport recognizes these writes by their names. */
export const isReport = (write: { name: string }): boolean => write.name.split('.')[0] === 'report'

/** useSending is useWrite for SendScreen. A refusal that comes after the page was left goes to the home screen. */
export function useSending<Answer>(name: () => string, done: (answer: Answer) => void) {
  const write = useWrite(name, done)
  const unsent = computed(() => write.running.value || !!write.held.value || !!write.refused.value)
  let isLeft = false
  onUnmounted(() => (isLeft = true))

  function noteLateRefusal() {
    if (isLeft && write.refused.value) noteLost({ name: name(), words: '您说的', why: write.refused.value })
  }
  const submit: typeof write.submit = (...request) => write.submit(...request).then(noteLateRefusal)
  const again = () => write.again().then(noteLateRefusal)
  const dismissRefusal = () => (write.refused.value = '')

  return reactive({ ...write, unsent, submit, again, dismissRefusal })
}
