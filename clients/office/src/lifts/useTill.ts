import { computed, nextTick, ref } from 'vue'
import { useRoute } from 'vue-router'
import type { Voucher } from '../funds/twins'
import { onAskedForm } from '../way/errand'
import type LiftTill from './LiftTill.vue'
import type { Page } from './terms'

const COLLECTING = ['collect_payments', 'collect_balances']

/** Says when a lift's page shows the strip of payments: while they are its next step, and once the clerk asks. */
export function useTill(page: () => Page) {
  const route = useRoute()
  const till = ref<InstanceType<typeof LiftTill>>()
  const isTillOpen = ref(false) // it stays while she types, although her first payment changes the next step
  const typedHome = ref<string>()
  const isCollecting = computed((): boolean => COLLECTING.includes(page().way.next?.code ?? ''))
  const showsTill = computed((): boolean => isCollecting.value || isTillOpen.value)
  const isOwed = computed((): boolean => page().homes.some((home) => home.owed_fen))
  async function openTill(door: string, corrected?: Voucher): Promise<void> {
    isTillOpen.value = true
    await nextTick()
    await (corrected ? till.value!.correct(corrected) : till.value!.begin(door))
  }
  onAskedForm(COLLECTING, () => void openTill(String(route.query.door ?? '')))
  function markTyped(propertyId?: string): void {
    typedHome.value = propertyId
    if (propertyId) isTillOpen.value = true
  }
  return { till, isTillOpen, typedHome, isCollecting, showsTill, isOwed, openTill, markTyped }
}
