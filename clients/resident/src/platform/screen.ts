// How large somebody reads, and where WeChat's own menu stands.
import { ref } from 'vue'
import { readStored, writeStored } from './store'

const largeFrom = 1.3 // WeChat's own font scale from which words are large here too

function firstSize(): boolean {
  const chosen = readStored<boolean>('large')
  if (chosen !== undefined) return chosen
  // #ifdef MP-WEIXIN
  return ((uni.getAppBaseInfo() as { fontSizeScaleFactor?: number }).fontSizeScaleFactor ?? 1) >= largeFrom
  // #endif
  // #ifdef H5
  return false
  // #endif
}

export const large = ref(firstSize())

export function switchSize(): void {
  large.value = !large.value
  writeStored('large', large.value)
}

/** barTop is the height of the phone's own status line above the bar, in pixels. */
export function barTop(): number {
  // #ifdef MP-WEIXIN
  return uni.getWindowInfo().statusBarHeight ?? 0
  // #endif
  // #ifdef H5
  return 0
  // #endif
}

export const scrollToTop = (): void => void uni.pageScrollTo({ scrollTop: 0, duration: 0, fail: () => undefined }) // only a comfort
