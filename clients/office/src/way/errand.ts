import { onMounted, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Schema } from '../api/client'

export type NextStep = Schema['NextStepBody']

/** An estate or a lift: what it is called, the address of its page, and how to read its next step. */
export interface WayOwner {
  name: string
  home: string
  loadNext: () => Promise<NextStep | null>
}

/** The step that the clerk has left its owner's page for. ErrandBar leads on from it. */
export const errand = shallowRef<{ owner: WayOwner; step: NextStep }>()

export function beginErrand(owner: WayOwner, step: NextStep): void {
  errand.value = { owner, step }
}

/** Opens a form when the address names it (?do=code), and takes the name out of the address. */
export function onAskedForm(codes: string[], open: (code: string) => void): void {
  const route = useRoute()
  const router = useRouter()
  function openAsked(): void {
    const { do: asked, ...query } = route.query
    if (typeof asked !== 'string' || !codes.includes(asked)) return
    open(asked)
    void router.replace({ query })
  }
  onMounted(openAsked)
  watch(() => route.query.do, openAsked)
}
