// The ways from page to page. A mini-program keeps at most ten pages; we keep few.
import { showFailure, type Failure } from './failure'
import { shieldFromSecondTap } from './taps'

type Parts = Record<string, string | undefined>

export function address(page: string, parts: Parts = {}): string {
  const query = Object.entries(parts)
    .filter(([, v]) => v)
    .map(([k, v]) => `${k}=${encodeURIComponent(v!)}`)
  return '/pages/' + page + (query.length ? '?' + query.join('&') : '')
}

const mostPages = 10
/** fail is silent only when the same page is being opened already. */
const fail = (failure: Failure) =>
  /locked/.test(failure.errMsg ?? '') || showFailure('这一页没有打开', '请再点一次。还不行，就关掉重新打开。')

export function go(page: string, parts?: Parts): void {
  if (getCurrentPages().length >= mostPages) return replaceBy(page, parts)
  shieldFromSecondTap()
  uni.navigateTo({ url: address(page, parts), fail })
}

/** replaceBy leaves the present page for good: back does not lead to it. */
export function replaceBy(page: string, parts?: Parts): void {
  shieldFromSecondTap()
  uni.redirectTo({ url: address(page, parts), fail })
}

/** returnTo leaves a form for the page about its subject. If that opened the form, it is not stacked a second time. */
export function returnTo(page: string, parts?: Parts): void {
  const pages = getCurrentPages()
  if (pages[pages.length - 2]?.route === 'pages/' + page) goBack()
  else replaceBy(page, parts)
}

export function goHome(): void {
  shieldFromSecondTap()
  uni.reLaunch({ url: address('home/index'), fail })
}

export function goBack(): void {
  shieldFromSecondTap()
  if (getCurrentPages().length > 1) uni.navigateBack({ fail })
  else goHome()
}
