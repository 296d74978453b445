import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { useAction } from './action'

const SAVE_AFTER = 2000 // milliseconds after the last key

/**
 * Saves a draft that is complete enough by itself: a moment after its last
 * change, at once by Ctrl+S, and when one leaves. `changed` says whether
 * something is not stored yet. `opened` says that the draft was just filled from
 * what is stored: looking at it must not write it, which would void its review.
 */
export function useDraft(draft: object, isComplete: () => boolean, store: () => Promise<unknown>) {
  const changed = ref(false)
  let timer = 0
  let asOpened = '' // until the first change
  const save = useAction(async () => {
    clearTimeout(timer)
    changed.value = false // what is typed meanwhile is a change again
    try {
      await store()
    } catch (error) {
      changed.value = true
      throw error
    }
  })
  function saveSoon(after = SAVE_AFTER) {
    clearTimeout(timer)
    if (!isComplete()) return
    timer = window.setTimeout(() => {
      if (save.busy.value) saveSoon()
      else if (changed.value) void save.run()
    }, after)
  }
  watch(draft, () => {
    if (asOpened === JSON.stringify(draft)) return
    asOpened = ''
    changed.value = true
    saveSoon()
  })

  function opened() {
    asOpened = JSON.stringify(draft)
    changed.value = false
  }

  /** Waits until what is on the screen is stored; false when that was refused. */
  async function stored(): Promise<boolean> {
    while (save.busy.value) await new Promise((resume) => setTimeout(resume, 50))
    if (changed.value) await save.run()
    return !changed.value
  }

  function key(event: KeyboardEvent) {
    if (event.key.toLowerCase() !== 's' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    if (isComplete()) void save.run()
  }
  onMounted(() => addEventListener('keydown', key))
  onBeforeUnmount(() => {
    removeEventListener('keydown', key)
    clearTimeout(timer)
    if (changed.value && isComplete()) void save.run()
  })
  return { save, changed, saveSoon, opened, stored }
}
