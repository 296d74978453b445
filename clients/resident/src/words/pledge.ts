// What a home has promised to pay, and how it pays.
import type { Schema } from '../api/call'
import { sayWaiting } from '../paying/bill'
import { namePaying } from './advance'
import { yuan } from './amounts'
import { sayExpectedRefund, sayOutdated, sayOwnBalance, sayRefund, type Settlement } from './settlement'

export type Pledge = Schema['PledgeBody']

export const isEnded = (p: Pledge): boolean => ['withdrawn', 'lapsed', 'refunded'].includes(p.status)

/** pledgeFor finds a home's pledge to a lift that stands; else the last whose money went back, or has to. */
export function pledgeFor(pledges: Pledge[], plan: string, home?: string): Pledge | undefined {
  const ofHome = pledges.filter((p) => p.purpose.id === plan && p.contributor.property_id === home)
  const found = ofHome.some((p) => !p.gift) ? ofHome.filter((p) => !p.gift) : ofHome
  return found.find((p) => p.settlement) ?? found.find((p) => !isEnded(p)) ?? found.filter(given).slice(-1)[0]
}

/** given is all that ever came: money, labour and goods. */
export const given = (p: Pledge): number => p.received_fen + p.in_kind_fen

/** paid is what counts towards a pledge: all that came and did not go back. */
export const paid = (p: Pledge): number => given(p) - p.refunded_fen

/** sayBeside names the refunds, labour and goods that stand beside the money received, each after a comma. */
export const sayBeside = (p: Pledge): string =>
  (p.refunded_fen ? `，退回了${yuan(p.refunded_fen)}` : '') + (p.in_kind_fen ? `，出工、出物折价${yuan(p.in_kind_fen)}` : '')

export const stillToPay = (p: Pledge): number => p.owed_fen

/** settlementOf is the settlement that applies to a pledge: none while it is outdated or its balance is not asked for. */
export const settlementOf = (p?: Pledge): Settlement | undefined => (p?.settlement?.outdated || p?.settlement?.paused ? undefined : p?.settlement)

const NOT_ASKED = {
  other_variant: '您家后来选了另一个方案。一部电梯只交一份钱，最后按生效的方案交。',
  joining_pending: '您家是后加入的，大家签齐以后再交钱。',
  paused: '这次筹资暂停了，请等社区通知。',
  vote_challenged: '有票查实作废，装电梯的投票结果还定不下来，请等街道通知。',
}

/** sayWhyNotAsked explains why a pledge, or the balance of its settlement, is not asked for; else it is empty. */
export function sayWhyNotAsked(p: Pledge): string {
  if (p.not_asked_because && p.to_come_fen) return NOT_ASKED[p.not_asked_because]
  if (!p.settlement?.outdated) return ''
  return sayOutdated(p.settlement) + (p.owed_fen ? '签字答应的那一份还是要交。' : '')
}

/** sayClaim says how much of a pledge's claim can be refunded now. */
export function sayClaim(p: Pledge): string {
  const { refund_claim_fen: claim = 0, refund_due_fen: due, settlement } = p
  if (p.awaits_settlement) return '社区先算账，再退钱。花掉的钱由各户分担，最后退多少，算完账才定。'
  if (!settlement?.outdated || due >= claim) return sayRefund(claim, due)
  return due ? `现在能退${yuan(due)}，请找社区办；其余的等重新算账。` : '退钱要等重新算账以后。'
}

/** sayLeaving tells of a refund or a reversal that awaits its check; else it is empty. */
export function sayLeaving({ leaving_fen: refund, reversing_fen: reversal }: Pledge): string {
  if (reversal) return `有${yuan(reversal)}可能记错了，社区正在核对`
  return refund ? `退给您家${yuan(refund)}，社区正在核对` : ''
}

/** sayEnd says why a pledge has ended. Only a pledge to a collection lapses without a reason of its own. */
function sayEnd(p: Pledge): string {
  if (p.status !== 'lapsed') return '收回了'
  return `${p.lapse_reason ?? '这次筹资结束了'}，答应的钱作废了`
}

/** headOfPledge says in one sentence where a pledge stands. */
export function headOfPledge(p: Pledge, signed: boolean): string {
  if (p.own?.payments_only && p.received_fen) return `您交过${yuan(p.received_fen)}`
  if (p.own?.seller_pays) return '这笔钱由原房主出，您不用交'
  if (p.not_asked_because && p.to_come_fen) return '这笔钱现在不用交'
  if (p.bill && sayWaiting(p.bill)) return sayWaiting(p.bill)
  if (p.bill?.arriving_fen) return `社区登记了${yuan(p.bill.arriving_fen)}，还差${yuan(p.bill.to_come_fen)}`
  if (sayLeaving(p) && !p.refund_claim_fen) return sayLeaving(p)
  if (p.settlement && !p.settlement.outdated) return sayOwnBalance(p.settlement)
  if (p.settlement && p.refund_claim_fen) return sayExpectedRefund(p.refund_claim_fen)
  if (p.settlement && !p.owed_fen) return '电梯的账要重算，现在不用交钱'
  if (p.status === 'refunded') return `${yuan(p.refunded_fen)}退给您了`
  const claim = p.refund_claim_fen ?? p.refund_due_fen
  if (claim && p.awaits_settlement) return `${p.lapse_reason ?? '这个电梯方案停下了'}，估计退您家${yuan(claim)}`
  if (isEnded(p)) return sayEnd(p) + (claim ? `，${yuan(claim)}要退给您` : paid(p) ? '，现在没有能退的钱' : '，不用出了')
  if (p.refund_claim_fen && p.collection_id) return `该退给您家${yuan(p.refund_claim_fen)}` // also when it has ended
  if (p.refund_claim_fen) return `您家多交了，应退${yuan(p.refund_claim_fen)}`
  const rest = paid(p) < p.amount_fen ? `，还差${yuan(p.amount_fen - paid(p))}` : ''
  if (p.in_kind_fen && !p.received_fen) return `记下了${sayBeside(p)}${rest}`
  if (!rest) return `${yuan(p.received_fen)}收到了${sayBeside(p)}`
  if (paid(p)) return `收到了${yuan(p.received_fen)}${sayBeside(p)}${rest}`
  if (signed && !p.gift) return `签好了，您家${namePaying(p)}${yuan(p.amount_fen)}`
  const sum = namePaying(p) + yuan(p.amount_fen)
  return p.own?.pledged_by ? `${p.own.pledged_by}替您家答应${sum}` : `记下了，您家愿意${sum}`
}

/** isPassedOn says that somebody else owes the rest of a pledge and gets its refunds. */
export const isPassedOn = (p: Pledge): boolean => !!(p.own?.payments_only || p.own?.seller_pays)

/** sayWhosePledge explains a pledge that has changed hands, or that somebody else made; empty for any other. */
export function sayWhosePledge({ own, in_kind_fen: inKind }: Pledge): string {
  if (own?.payments_only) return '这里只有您自己交的钱。以后补钱、退钱都归现在的房主；另有约定的，请告诉社区。'
  if (own?.seller_pays) return '社区登记了你们的约定：补钱、退钱都归原房主。'
  const author = own?.pledged_by ? `这是${own.pledged_by}在手机上答应的。` : ''
  return author + (own?.paid_by_others_fen ? `收到的钱${inKind ? '和折价' : ''}里，有${yuan(own.paid_by_others_fen)}是别人为这一户交的。` : '')
}

/** hasCertificate is false where one has nothing to pay and has paid nothing oneself. */
export const hasCertificate = (p: Pledge): boolean => given(p) > (p.own?.paid_by_others_fen ?? 0) || !!stillToPay(p)

/** adviseOnPledge says what follows for a pledge that has no bill. */
export function adviseOnPledge(p: Pledge, signed: boolean): string {
  if (p.refund_claim_fen) return sayClaim(p)
  if (isEnded(p) || isPassedOn(p)) return p.refund_due_fen ? '请找社区办退钱。' : ''
  if (!stillToPay(p)) return ''
  if (p.sources.every((s) => s.source === 'in_kind')) return '出工、出物，请找社区商量。'
  const when = '现在不用交，要交时首页能看到。'
  if (signed || p.own?.away) return when + '不要转给个人。'
  return when + (p.purpose.type === 'lift' ? '没有签字以前，这只是个打算。方案改了，或者投票没有通过，就作废。' : '交钱以前可以收回。')
}
