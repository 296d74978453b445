// A vote on hold, in everyday words.
import type { Schema } from '../api/call'
import { moment } from './dates'

type Hold = Schema['Hold']

const causes: Record<Hold['reason'], (hold: Hold) => string> = {
  restored: (hold) => `社区的系统坏过一次，${moment(hold.from)}以后投的票可能没有存上。`,
  outage: (hold) => `社区的系统从${moment(hold.from)}到${moment(hold.until)}停过，那时投不了票。`,
  evidence_broken: () => '这次投票的记录有对不上的地方，要请街道查清楚。',
  denial_open: () => '有房主说社区登记的不是自己签的，街道正在核实。',
}

/** sayHold explains a hold; `open` is true while ballots are still taken. */
export function sayHold(hold: Hold, open: boolean): string {
  const cause = causes[hold.reason]?.(hold) ?? '' // a newer server may know other reasons
  if (hold.reason === 'denial_open') return cause + '核实完、数完票，才出结果。'
  const meanwhile = hold.reason === 'restored' ? '这里没写“投好了”，就请再投一次。' : '现在照常可以投。'
  return `${cause}${open ? meanwhile : ''}街道定了怎么办，才出结果。`
}
