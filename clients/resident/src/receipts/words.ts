// What the check of a receipt says, in everyday words.
import type { Finding } from './verify'

export type Check = Finding | 'running' | 'no_receipt' | 'not_sealed' | 'unchecked'

export const checkWords: Record<Check, { head: string; line: string }> = {
  found: { head: '找到了，您家的票在结果里', line: '这部手机自己核对过了，和您最后交的那一票一样。' },
  missing: { head: '结果里，没有找到您家的票', line: '不是您按错了，要请社区查一查。' },
  replaced: { head: '您家后来又交了一票', line: '以后来那一票为准。请问问家里人，都没有交过，就找社区查一查。' },
  invalid: { head: '您家的票，按无效票算了', line: '后来有房主不同意，或者交的纸质票无效。不清楚，请问社区。' },
  voided: { head: '您这一票，被街道作废了', line: '不是您按错了。理由写在结果公告里，不清楚，请问社区。' },
  no_tree: { head: '这次的结果，手机核对不了', line: '请保存回执，再请社区帮您核对。' },
  no_receipt: { head: '这部手机没有回执', line: '票不是在这部手机上投的，或者退出过。请用投票的那部手机核对。' },
  not_sealed: { head: '结果还没有出来', line: '回执存在这部手机里，结果出来再核对。' },
  unchecked: { head: '还没核对，再试一次', line: '回执还存在这部手机里。' },
  running: { head: '正在核对', line: '请等一下。' },
}
