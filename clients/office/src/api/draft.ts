import { computed, onBeforeUnmount, onMounted, reactive, ref, watch } from 'vue'
import type { Kept } from '../drafts/useKept'
import { isStale } from '../drafts/versions'
import { useAction } from './action'

const SAVE_AFTER = 2000 // milliseconds after the last key

/** The address of a draft that was first saved when its page was left, by that of the page. */
export const savedOnLeaving = reactive(new Map<string, string>())

/**
 * Saves a draft that is complete enough by itself: a moment after its last
 * change, at once by Ctrl+S, and when one leaves. `changed` says whether
 * something is not stored yet, as with an unanswered conflict. `opened` says that the draft was just filled from
 * what is stored: looking at it must not write it, which would void its review. A new draft is not stored for
 * what it was filled with.
 */
export function useDraft(draft: object, kept: Kept, isComplete: () => boolean, store: () => Promise<unknown>) {
  const isUnsaved = ref(false)
  const hasConflict = computed(() => kept.conflicts.length > 0)
  const changed = computed({
    get: () => isUnsaved.value || hasConflict.value,
    set: (value) => (isUnsaved.value = value),
  })
  let timer = 0
  let asOpened = '' // until the first change
  const save = useAction(async () => {
    clearTimeout(timer)
    changed.value = false // what is typed meanwhile is a change again
    try {
      const sent = kept.sending()
      await store()
      kept.saved(changed.value ? sent : undefined)
    } catch (error) {
      changed.value = true
      throw error
    }
  })
  function saveSoon(after = SAVE_AFTER) {
    clearTimeout(timer)
    if (!isComplete() || hasConflict.value) return
    timer = window.setTimeout(() => {
      if (save.busy.value) saveSoon()
      else if (changed.value && !isStale(kept.draftId())) void save.run()
    }, after)
  }
  watch(draft, () => {
    if (asOpened === JSON.stringify(draft)) return
    asOpened = ''
    changed.value = !!kept.draftId() || save.busy.value || kept.isEdited()
    saveSoon()
  })
  watch(hasConflict, () => {
    save.refused.value = undefined
    saveSoon()
  })

  function opened() {
    asOpened = JSON.stringify(draft)
    changed.value = false
    savedOnLeaving.clear()
    kept.open()
  }

  /** Waits until what is on the screen is stored; false when that was refused. */
  async function stored(): Promise<boolean> {
    while (save.busy.value) await new Promise((resume) => setTimeout(resume, 50))
    if (changed.value || !kept.draftId()) await save.run()
    return !changed.value
  }

  function key(event: KeyboardEvent) {
    if (event.key.toLowerCase() !== 's' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    if (isComplete()) void save.run()
  }
  onMounted(() => addEventListener('keydown', key))
  onBeforeUnmount(async () => {
    removeEventListener('keydown', key)
    clearTimeout(timer)
    const id = kept.draftId()
    if (!changed.value || hasConflict.value || !isComplete() || isStale(id)) return
    if ((await stored()) && !id) savedOnLeaving.set(`/${kept.kind}/new`, `/${kept.kind}/${kept.draftId()}/draft`)
  })
  return { save, changed, saveSoon, opened, stored }
}
