import { computed, shallowRef, type ComputedRef } from 'vue'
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

  async function submit(): Promise<void> {
    if (!preview.value) {
      const of = JSON.stringify(typed())
      const home = await send(true)
      if (home.consequences?.length || of !== JSON.stringify(typed())) {
        await new Promise((resolve) => setTimeout(resolve, DOUBLE_CLICK_MS))
        shown.value = { of, home }
        return
      }
    }
    done(await send(false))
    endingsVersion.value++
  }
  return { preview, submit }
}
