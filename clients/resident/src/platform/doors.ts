// What the templates call once doors.ts, beside vite.config.ts, has rewritten them.
import { h, type App, type VNode } from 'vue'
import { splitAtDoors } from '../words/doors'

// #ifdef H5
/** In a browser one function draws all texts, which keeps the first script small. */
function DoorText({ values }: { values: unknown[] }): VNode | string {
  const { text, pieces } = splitAtDoors(values)
  if (!pieces) return text
  const children = pieces.map((piece) => (piece.style ? h('span', { style: piece.style }, piece.text) : piece.text))
  return h('span', children)
}
// #endif

export function provideDoors(app: App): void {
  app.config.globalProperties.$splitAtDoors = splitAtDoors
  // #ifdef H5
  app.config.globalProperties.$DoorText = DoorText
  // #endif
}
