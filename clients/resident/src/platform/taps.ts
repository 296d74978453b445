// Many residents tap twice. The second tap must not land on whatever the first one brought up.
import { ref } from 'vue'

const doubleTap = 700 // milliseconds
let lastTap = 0
let timer: ReturnType<typeof setTimeout> | undefined

/** shielded is true while every screen is covered by a pane that takes no taps. */
export const shielded = ref(false)

export const noteTap = (): void => void (lastTap = Date.now())

let lastTarget = { name: '', at: 0 }

/** isSecondTap reports whether the same thing was tapped a moment ago; for what a second tap would undo. */
export function isSecondTap(name: string): boolean {
  if (name === lastTarget.name && Date.now() - lastTarget.at < doubleTap) return true
  lastTarget = { name, at: Date.now() }
  return false
}

/** shieldFromSecondTap is for the moment at which a screen changes; it does nothing unless a tap was just made. */
export function shieldFromSecondTap(): void {
  const left = lastTap + doubleTap - Date.now()
  if (left <= 0) return
  shielded.value = true
  clearTimeout(timer)
  timer = setTimeout(() => (shielded.value = false), Math.min(left, doubleTap))
}
