// The strip above a page that shows what was there last.
import { Unanswered } from '../api/call'
import { moment } from './dates'

/** sayStale is 没有网，这是今天上午9:05的内容; empty while the page is fresh. */
export function sayStale(failed: Error | undefined, at: number): string {
  if (!failed) return ''
  const why = failed instanceof Unanswered && failed.network ? '没有网' : failed.message
  return `${why}，这是${moment(at)}的内容`
}
