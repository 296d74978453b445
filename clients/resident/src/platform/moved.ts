// Pages of earlier releases that the paying page has taken over. Their addresses still open.
import { address } from './navigate'

const MOVED_TO_PAYING = /pages\/lift\/(topup|withdraw)$/

export function openMovedPage({ path, query }: { path: string; query: Record<string, string> }): void {
  if (MOVED_TO_PAYING.test(path)) uni.reLaunch({ url: address('lift/pay', query) })
}
