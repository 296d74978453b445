// What a collection asks of one's home, and how one pays.
import type { Schema } from '../api/call'
import { area, yuan } from './amounts'
import { dated } from './dates'
import { factsOfTransfer, type PaymentFact } from './pledge'

export type Collection = Schema['ResidentOwnCollectionBody']
type Home = Schema['AskedHomeBody']

export const isPayable = (c: Collection, home: Home): boolean => c.status === 'open' && !c.paused && home.unpaid_fen > 0

export function headOfAmount(c: Collection, home: Home): string {
  if (c.status !== 'open') {
    const ended = c.status === 'closed' ? '筹资结束了' : '筹资取消了'
    return ended + (home.refund_claim_fen ? `，该退给您家${yuan(home.refund_claim_fen)}` : '，不用再交')
  }
  if (home.refund_claim_fen) return `该退给您家${yuan(home.refund_claim_fen)}`
  if (!home.asked_fen) return '这次您家不用出'
  if (!home.unpaid_fen) return home.arriving_fen ? '您家交的钱，社区正在核对' : `您家的${yuan(home.asked_fen)}交齐了`
  if (c.paused) return '筹资暂停了，先不用交'
  return (home.promised_fen === home.asked_fen ? '记下了，您家愿意出' : '您家应出') + yuan(home.asked_fen)
}

export function explainAmount(c: Collection, home: Home): string {
  if (c.status !== 'open') return `原因：${c.end_reason}`
  if (!home.asked_fen) return (home.refund_claim_fen ? '这次您家不用出。' : '') + '只有您家和社区知道，别家不用多出。'
  if (c.paused_by_vote) return '改造方案的投票结果现在不算数，还筹不筹，等社区通知。'
  if (c.paused) return '小区的改造项目停了，还筹不筹，等社区通知。'
  if (home.area_changed) return '您家的面积更正过，这还是原来的数，等社区核对了再来看。'
  if (home.checked_area_m2)
    return `您家的面积更正为${area(home.checked_area_m2)}，社区核定应出${yuan(home.asked_fen)}。`
  if (home.asked_fen !== home.standard_fen) return `社区给您家单独核定，应出${yuan(home.asked_fen)}。`
  return c.basis_words + (c.basis !== 'per_home' && home.area_m2 ? `，您家${area(home.area_m2)}。` : '。')
}

export function factsOfAmount(c: Collection, home: Home): PaymentFact[] {
  const sums = Object.entries({
    已经收到: home.received_fen,
    正在核对: home.arriving_fen,
    还差: isPayable(c, home) && home.unpaid_fen < home.asked_fen ? home.unpaid_fen : 0,
    可以退回: home.refund_due_fen,
    还要等的: home.refund_claim_fen - home.refund_due_fen,
    正在退还: home.leaving_fen,
    已经退还: home.refunded_fen,
  }).flatMap(([name, fen]) => (fen ? [{ name, value: yuan(fen) }] : []))
  if (!isPayable(c, home)) return sums
  return [
    ...sums,
    { name: '什么时候交', value: dated(c.due_on) + '前' },
    { name: '怎么交', value: c.pay_to ? '到社区交，或转账' : '到社区交' },
    ...(c.pay_to ? factsOfTransfer(c.pay_to, home.unpaid_fen, home.remit_code) : []),
  ]
}

export function adviseOnAmount(c: Collection, home: Home): string {
  if (home.refund_claim_fen > home.refund_due_fen) return '账上的钱眼下不够退。该退的一直记着，什么时候退请问社区。'
  if (home.refund_due_fen) return (c.status === 'open' ? '您家交多了' : '筹的钱还有剩的') + '，请找社区办退钱。'
  return isPayable(c, home) ? '手机上不收钱，不要转给个人。' : ''
}
