// What the check of a receipt says, in everyday words.
import type { Finding } from './verify'

export type Check = Finding | 'running' | 'no_receipt' | 'not_sealed' | 'unchecked'

const checkWords: Record<Check, { head: string; line: string }> = {
  found: { head: '找到了，您家的票在结果里', line: '这部手机自己核对过了，和您最后交的那一票一样。' },
  missing: { head: '结果里，没有找到您家的票', line: '不是您按错了，要请社区查一查。' },
  replaced: { head: '您家后来又交了一票', line: '以后来那一票为准。请问问家里人，都没有交过，就找社区查一查。' },
  invalid: { head: '您家的票，按无效票算了', line: '后来有房主不同意，或者纸上填的无效。不清楚，请问社区。' },
  voided: { head: '您这一票，被街道作废了', line: '不是您按错了。理由写在结果公告里，不清楚，请问社区。' },
  no_tree: { head: '这次的结果，手机核对不了', line: '请保存回执，再请社区帮您核对。' },
  no_receipt: { head: '没有您家的回执', line: '这部手机和街道的服务器上都没有查到。投过票的，请问社区。' },
  not_sealed: { head: '结果还没有出来', line: '结果出来再核对。' },
  unchecked: { head: '还没核对，再试一次', line: '不会改动您的票。' },
  running: { head: '正在核对', line: '请等一下。' },
}

export const COPY_NOTE = '这部手机没存回执，用的是街道服务器上的那一份。'

/** sayCheck claims less for the server's copy, which cannot show that the ballot is still the one that was cast. */
export const sayCheck = (check: Check, isCopy: boolean) =>
  isCopy && check === 'found'
    ? { head: checkWords.found.head, line: '请看看下面的选择和回执号，和投票时不一样，就问社区。' }
    : checkWords[check]
