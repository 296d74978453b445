// What a collection asks of one's home, and how one pays.
import type { Schema } from '../api/call'
import { area, yuan } from './amounts'
import { dated } from './dates'
import { factsOfTransfer, type PaymentFact } from './pledge'

export type Collection = Schema['ResidentOwnCollectionBody']
type Home = Schema['AskedHomeBody']

export function headOfAmount(c: Collection, home: Home): string {
  if (c.status !== 'open') {
    const ended = c.status === 'closed' ? '筹资结束了' : '筹资取消了'
    return ended + (home.refund_due_fen ? `，退给您家${yuan(home.refund_due_fen)}` : '，不用再交')
  }
  if (!home.asked_fen) return '这次您家不用出'
  if (!home.unpaid_fen) return home.arriving_fen ? '您家交的钱，社区正在核对' : `您家的${yuan(home.asked_fen)}交齐了`
  return (home.promised_fen === home.asked_fen ? '记下了，您家愿意出' : '您家应出') + yuan(home.asked_fen)
}

export function explainAmount(c: Collection, home: Home): string {
  if (c.status !== 'open') return `原因：${c.end_reason}`
  if (!home.asked_fen) return '只有您家和社区知道，别家不用多出。'
  if (home.asked_fen !== home.standard_fen) return '这是社区给您家单独核定的数。'
  return c.basis_words + (c.basis !== 'per_home' && home.area_m2 ? `，您家${area(home.area_m2)}。` : '。')
}

export function factsOfAmount(c: Collection, home: Home): PaymentFact[] {
  const isPayable = c.status === 'open' && home.unpaid_fen > 0
  const sums = Object.entries({
    已经收到: home.received_fen,
    正在核对: home.arriving_fen,
    还差: isPayable && home.unpaid_fen < home.asked_fen ? home.unpaid_fen : 0,
    可以退回: home.refund_due_fen,
    正在退还: home.leaving_fen,
    已经退还: home.refunded_fen,
  }).flatMap(([name, fen]) => (fen ? [{ name, value: yuan(fen) }] : []))
  if (!isPayable) return sums
  return [
    ...sums,
    { name: '什么时候交', value: dated(c.due_on) + '前' },
    { name: '怎么交', value: c.pay_to ? '到社区交，或转账' : '到社区交' },
    ...(c.pay_to ? factsOfTransfer(c.pay_to, home.unpaid_fen, home.remit_code) : []),
  ]
}

export function adviseOnAmount(c: Collection, home: Home): string {
  if (home.refund_due_fen)
    return (c.status === 'open' ? '您家交多了' : '剩下的钱按各家交的比例退') + '，请找社区办退钱。'
  return c.status === 'open' && home.unpaid_fen ? '手机上不收钱，不要转给个人。' : ''
}
