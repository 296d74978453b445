// Dialogues are drawn by the screen itself: WeChat's own have small grey type that no style reaches.
import { computed, shallowRef } from 'vue'
import { shieldFromSecondTap } from './taps'

export interface Dialog {
  title: string
  sum?: string // in large figures, below the title
  content: string
  confirm: string
  cancel?: string
  /** A sheet rises from the bottom. Its last button cancels, since it lies over the one that was just tapped. */
  isSheet?: boolean
  /** Runs inside the tap, so it may call what WeChat allows only there. */
  answered?: (confirmed: boolean) => void
}

const queue = shallowRef<Dialog[]>([])

/** dialog is the one on the screen. It stays, also across pages, until it is answered. */
export const dialog = computed<Dialog | undefined>(() => queue.value[0])

/** showDialog queues a dialogue. One with the same words is replaced, and counts as declined. */
export function showDialog(next: Dialog): void {
  const same = queue.value.find((d) => d.title === next.title && d.content === next.content)
  queue.value = same ? queue.value.map((d) => (d === same ? next : d)) : [...queue.value, next]
  same?.answered?.(false)
  shieldFromSecondTap()
}

/** withdrawDialog removes a dialogue that no longer holds. */
export function withdrawDialog(past: Dialog): void {
  queue.value = queue.value.filter((d) => d !== past)
}

export function answerDialog(confirmed: boolean): void {
  const shown = dialog.value
  queue.value = queue.value.slice(1)
  shieldFromSecondTap()
  shown?.answered?.(confirmed)
}
