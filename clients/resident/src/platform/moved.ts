// Pages of earlier releases that other pages have taken over. Their addresses still open.
import { address } from './navigate'

const MOVED: Record<string, string> = {
  'lift/topup': 'lift/pay',
  'lift/withdraw': 'lift/pay',
  'lift/pledge': 'lift/wish',
  'lift/official': 'lift/steps',
  'lift/unsign': 'lift/sign',
}

export function openMovedPage({ path, query }: { path: string; query: Record<string, string> }): void {
  const page = MOVED[path.replace(/^.*pages\//, '')]
  if (page) uni.reLaunch({ url: address(page, query) })
}
