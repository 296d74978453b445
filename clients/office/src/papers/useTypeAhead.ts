import { nextTick, onMounted, onUnmounted, ref, type Ref } from 'vue'

const TAKES_KEYS = 'input:not([type=radio]), textarea, select, dialog, [role=radiogroup], [role=group], [data-keys]'
const RESUMES = /^(Arrow.*|Backspace|Delete|Home|End|Tab|Escape)$/

/**
 * Keeps a fast typist's keys with the paper that they are meant for. Keys pressed during a request are held, and
 * replayed after it. Once something has gone wrong, characters and Enter are ignored until the clerk reacts:
 * they would otherwise complete a wrong door, or answer for the previous one. A character that is typed while the focus
 * is in no field, as after a dialog, goes to where the typing was.
 */
export function useTypeAhead(
  form: Ref<HTMLElement | undefined>,
  field: Ref<HTMLInputElement | undefined>,
  commands = ['Enter'], // the named keys that wait their turn like characters
) {
  const isEntry = (key: string) => key.length === 1 || commands.includes(key)
  const isHalted = ref(false)
  let held: string[] = []
  let requests = 0
  let lastFocused: HTMLElement | undefined

  /** Drops the held keys. If they began a door, its remainder must not be taken for a whole one. */
  function discard() {
    if (held.some((key) => key.length === 1)) isHalted.value = true
    held = []
  }
  function halt() {
    held = []
    isHalted.value = true
  }
  function resume() {
    isHalted.value = false
  }

  /** Holds the keys while a request runs. */
  async function holdDuring(request: () => Promise<void>) {
    requests++
    try {
      await request()
      await nextTick()
    } finally {
      requests--
    }
    while (!requests && held.length) {
      replay(held.shift()!)
      await nextTick() // the key may move the focus
    }
  }

  function replay(key: string) {
    const target = document.activeElement!
    const isHandled = !target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
    if (isHandled) return
    const input = field.value
    if (!input || target !== input || (key.length > 1 && key !== 'Backspace')) return halt()
    input.value = key === 'Backspace' ? input.value.slice(0, -1) : input.value + key
    input.dispatchEvent(new Event('input'))
  }

  /** Whether a character would reach no field, although the form is in sight and no dialog covers it. */
  function isStray({ key, target }: KeyboardEvent): boolean {
    const isInUse = !!form.value?.offsetParent && !document.querySelector('dialog[open]')
    return isInUse && /^\S$/.test(key) && !(target as Element).closest(TAKES_KEYS)
  }

  function intercept(event: KeyboardEvent) {
    const { key, target } = event
    if (event.ctrlKey || event.altKey || event.metaKey || event.isComposing) return
    if (event.isTrusted && isStray(event)) {
      event.preventDefault()
      event.stopPropagation()
      if (isHalted.value) return
      if (requests) return void held.push(key)
      const place = lastFocused?.isConnected ? lastFocused : field.value
      place?.focus()
      return replay(key)
    }
    // A button that is disabled while it saves leaves the focus on the body.
    if (target !== document.body && !form.value?.contains(target as Node)) return
    if (RESUMES.test(key)) resume()
    else if (!isEntry(key)) return
    if (key === 'Escape') return void (held = [])
    if (!requests && !isHalted.value) return
    event.preventDefault()
    event.stopPropagation()
    if (!isHalted.value && !event.repeat) held.push(key)
  }

  function noteFocus({ target }: FocusEvent) {
    const element = target as HTMLElement
    const isOfPaper = form.value?.contains(element) && !element.closest('dialog')
    if (isOfPaper && element.matches(TAKES_KEYS)) lastFocused = element
  }

  onMounted(() => {
    addEventListener('focusin', noteFocus)
    addEventListener('keydown', intercept, true)
    addEventListener('click', resume, true)
  })
  onUnmounted(() => {
    removeEventListener('focusin', noteFocus)
    removeEventListener('keydown', intercept, true)
    removeEventListener('click', resume, true)
  })
  return { isHalted, holdDuring, halt, resume, discard }
}
