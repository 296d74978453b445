// What a collection asks of one's home.
import type { Schema } from '../api/call'
import { area, yuan } from './amounts'
import { dated, daysAhead } from './dates'

export type Collection = Schema['ResidentOwnCollectionBody']
type Home = Schema['AskedHomeBody']

export const isPayable = (c: Collection, home: Home): boolean => c.status === 'open' && !c.paused && home.unpaid_fen > 0

/** isReadOnly reports whether the reader is a relative in a home, who cannot answer for it. */
export const isReadOnly = (c: Collection, home: Home): boolean => !!c.read_only_property_ids?.includes(home.property_id)

/** hasWordOnly says that 我交了 has outlived the pledge, which lapsed when the collection ended. */
export const hasWordOnly = (home: Home): boolean => !!home.said_paid_on && !home.promised_fen

export const isUnanswered = (c: Collection, home: Home): boolean =>
  isPayable(c, home) && !home.declined && !hasWordOnly(home) && home.promised_fen < home.asked_fen

export function headOfAmount(c: Collection, home: Home): string {
  if (hasWordOnly(home)) return '您家说交了，社区还没登记'
  if (c.status !== 'open') {
    const ended = c.status === 'closed' ? '筹资结束了' : '筹资取消了'
    return ended + (home.refund_claim_fen ? `，该退给您家${yuan(home.refund_claim_fen)}` : '，不用再交')
  }
  if (home.refund_claim_fen) return `该退给您家${yuan(home.refund_claim_fen)}`
  if (!home.asked_fen) return '这次您家不用出'
  if (!home.unpaid_fen) return home.arriving_fen ? '您家交的钱，社区正在核对' : `您家的${yuan(home.asked_fen)}交齐了`
  if (c.paused) return '筹资暂停了，先不用交'
  if (home.decline_noted_at) return '社区替您家记下了，这次不出'
  if (home.declined) return '记下了，您家这次不出'
  if (!isUnanswered(c, home))
    return home.said_paid_on ? '您家说交了，社区还没登记' : `记下了，您家愿意出${yuan(home.asked_fen)}`
  if (isReadOnly(c, home)) return `小区改造，请房主出${yuan(home.unpaid_fen)}`
  return `小区改造，您家愿意${home.unpaid_fen < home.asked_fen ? '再' : ''}出${yuan(home.unpaid_fen)}吗？`
}

/** sayWhyNot explains why a home is not asked to pay; else it is empty. */
export function sayWhyNot(c: Collection, home: Home): string {
  if (hasWordOnly(home)) {
    return (c.status === 'open' ? '' : '筹资已经停了。') + '交过的，带上回单或收据问社区，不要再交一次。'
  }
  if (c.status !== 'open') return `原因：${c.end_reason}`
  if (!home.asked_fen) return (home.refund_claim_fen ? '这次您家不用出。' : '') + '邻居看不到，别家不用多出。'
  if (c.paused_by_vote) return '改造方案的投票结果现在不算数，还筹不筹，等社区通知。'
  if (c.paused) return '小区的改造项目停了，还筹不筹，等社区通知。'
  const noted = home.decline_noted_at && `这是社区${dated(home.decline_noted_at)}记的`
  if (isReadOnly(c, home)) {
    return noted ? noted + '，记错了请房主告诉社区。' : '您是家里人，只能看。出不出由房主定，没有手机的可以告诉社区。'
  }
  if (noted) return noted + '，记错了可以改。邻居看不到。'
  return home.declined ? '手机上不再催您。社区看得到，邻居看不到。' : ''
}

function explainAmount(c: Collection, home: Home): string {
  if (home.area_changed) return '您家的面积更正过，这还是原来的数，等社区核对了再来看'
  if (home.checked_area_m2) return `您家的面积更正为${area(home.checked_area_m2)}，社区核定是${yuan(home.asked_fen)}`
  if (home.asked_fen !== home.standard_fen) return `社区给您家单独核定，是${yuan(home.asked_fen)}`
  return c.basis_words + (c.basis !== 'per_home' && home.area_m2 ? `，您家${area(home.area_m2)}` : '')
}

export function factsOfAmount(c: Collection, home: Home): { name: string; value: string }[] {
  const sums = Object.entries({
    已经收到: home.received_fen,
    工物折价: home.in_kind_fen,
    正在核对: home.arriving_fen,
    还差: isPayable(c, home) && home.unpaid_fen < home.asked_fen ? home.unpaid_fen : 0,
    可以退回: home.refund_due_fen,
    还要等的: home.refund_claim_fen - home.refund_due_fen,
    正在退还: home.leaving_fen,
    正在更正: home.reversing_fen,
    已经退还: home.refunded_fen,
  }).flatMap(([name, fen]) => (fen ? [{ name, value: yuan(fen) }] : []))
  const terms = [
    { name: '怎么算', value: explainAmount(c, home) },
    { name: '哪天交', value: daysAhead(c.due_on) < 0 ? '现在还可以交' : dated(c.due_on) + '前' },
  ]
  return [{ name: '做什么', value: c.title }, ...(isPayable(c, home) ? terms : []), ...sums]
}

export function adviseOnAmount(c: Collection, home: Home): string {
  if (home.refund_claim_fen > home.refund_due_fen) return '账上的钱眼下不够退。该退的一直记着，什么时候退请问社区。'
  if (home.refund_due_fen) return (c.status === 'open' ? '您家交多了' : '筹的钱还有剩的') + '，请找社区办退钱。'
  return ''
}
