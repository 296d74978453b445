import { computed, shallowRef, type ComputedRef } from 'vue'
import { asRefusal } from '../api/refusal'
import { endingsVersion, type Preview } from '../endings/endings'

const DOUBLE_CLICK_MS = 400

/** Stores a change of a home. One with consequences shows them first, and is stored when submitted again unchanged. */
export function usePreviewed<Sheet extends Preview>(
  typed: () => unknown,
  send: (dryRun: boolean) => Promise<Sheet>,
  done: (home: Sheet) => void,
): { preview: ComputedRef<Sheet | undefined>; submit: () => Promise<void> } {
  const shown = shallowRef<{ of: string; home: Sheet }>()
  const preview = computed(() => (shown.value?.of === JSON.stringify(typed()) ? shown.value.home : undefined))
  // What was sent without an answer. It may be stored, so a dry run would take it for a colleague's change.
  let unanswered = ''

  async function submit(): Promise<void> {
    const of = JSON.stringify(typed())
    if (!preview.value && of !== unanswered) {
      const home = await send(true)
      if (home.consequences?.length || of !== JSON.stringify(typed())) {
        await new Promise((resolve) => setTimeout(resolve, DOUBLE_CLICK_MS))
        shown.value = { of, home }
        return
      }
    }
    try {
      done(await send(false))
    } catch (failure) {
      const { code, status } = asRefusal(failure)
      unanswered = code === 'not_reached' || status >= 500 ? of : ''
      throw failure
    }
    endingsVersion.value++
  }
  return { preview, submit }
}
