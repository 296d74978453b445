// Where a home stands with its lift, in words.
import type { Schema } from '../api/call'
import { namePaying, sumToPay } from './advance'
import { sayCompensation, yuan, yuanOrWan } from './amounts'
import { dated } from './dates'

export type Share = Schema['ResidentMyShareBody']

export const OWNERS_ONLY = '装电梯的事，只问房主'

/** sayAdvance says what a lift's account has paid out while no works are recorded; else it is empty. */
export const sayAdvance = ({ advance_fen: fen }: { advance_fen?: number }): string =>
  fen ? `电梯的钱已经付出去${yuanOrWan(fen)}，还没登记开工` : ''

export function sayEnded(mine: Share): string {
  if (mine.status === 'withdrawn') return '这个方案撤回了'
  if (mine.other_in_force) return '本单元已经定了另一个方案'
  return mine.vote_ended ? '这个方案的投票已撤销或被取代' : '这个方案投票没有通过'
}

/** sayReason says why a plan was withdrawn; it is empty if that is not known. */
export const sayReason = (reason?: string): string => (reason ? '原因：' + reason : '')

export const liftSuspended = '装电梯暂停了，先不用签字、交钱'

/** priceOf is what a signature commits a home to. A settlement can lower it; what it adds is asked for separately. */
export const priceOf = (mine: Share): number => Math.min(sumToPay(mine), mine.settled_part_fen ?? Infinity)

/** paysFirst is true while the price includes an advance of the subsidy, as the plan computed it. */
export const paysFirst = (mine: Share): boolean => !!mine.back_fen && priceOf(mine) === sumToPay(mine)

/** sayStanding explains a lapse, a joining or another variant, and a price that follows a settlement. */
export function sayStanding(mine: Share): string {
  const share = sumToPay(mine)
  const { note = '', settled_part_fen: part = share } = mine
  if (part === share) return note
  const more = part > share ? '多出的部分，您同意了才用交。' : ''
  return `${note}协议上写的是${yuan(share)}；电梯已经结算，按实际花的钱算是${yuan(part)}。${more}`
}

/** whyNothingToPay says why a home is not asked for money; empty when it is. */
export function whyNothingToPay(mine: Share): string {
  if (mine.ended) return sayEnded(mine)
  if (mine.suspended) return liftSuspended
  if (mine.shares_hidden) return '装电梯出钱的事，只问房主'
  const given = mine.compensation?.answer === 'refused' ? '' : sayCompensation(mine.compensation_fen)
  if (!mine.joins) return '您家不参加，不用出钱' + given
  return sumToPay(mine) ? '' : '装电梯，您家不用出钱' + given
}

/** whyNoSignature says why the reader cannot sign on the phone; empty when she can. */
export function whyNoSignature(mine: Share): string {
  if (mine.agreement?.accept)
    return mine.agreement.channel === 'paper' && mine.denied?.length ? '社区登记了您家的签字' : '您家已经签了字'
  if (whyNothingToPay(mine)) return whyNothingToPay(mine)
  if (mine.relation !== 'owner') return '这个字要房主来签'
  return mine.paper_only ? '单位的房子，请把盖章的协议交给社区' : ''
}

/** sayOwnPaper says that the home signed an agreement which is older than our text; else it is empty. */
export function sayOwnPaper({ agreement }: Share): string {
  if (!agreement?.outside || !agreement.accept) return ''
  return `社区登记：您家${dated(agreement.signed_on)}签过纸质协议。内容以那份纸为准，手机上没有。`
}

export const maySign = (mine: Share): boolean => mine.verdict === 'passed' && !whyNoSignature(mine)

/** isVoteOver is true once the vote has a result. */
export const isVoteOver = (mine: Share): boolean => mine.verdict === 'passed' || mine.verdict === 'undetermined'

/** whyNoQuestion says why the reader is not asked whether the home would pay its share. */
export function whyNoQuestion(mine: Share): string {
  if (mine.shares_hidden) return OWNERS_ONLY
  if (whyNothingToPay(mine)) return whyNothingToPay(mine)
  if (mine.relation !== 'owner') return OWNERS_ONLY
  if (mine.agreement?.accept) return '您家已经签了字'
  if (mine.way.stage === 'plan') return mine.answer ? '您家回过话了，要改请找社区' : '您家出不出钱，请直接跟社区说'
  if (isVoteOver(mine)) return '投票已经结束了'
  return mine.way.stage === 'vote' ? '已经发起投票了，以投票为准' : '现在不用再说愿不愿意'
}

export function sayAnswer(mine: Share): string {
  const { answer } = mine
  if (!answer) return ''
  if (answer.decline_noted_at) return '社区替您家记下了，不愿意出'
  if (answer.pledge_noted_at) return '社区替您家记下了，愿意出'
  if (answer.will_pay === 'no') return '记下了，您家不愿意出'
  return answer.min_homes || answer.max_fen !== undefined
    ? '记下了，您家有条件地愿意'
    : `记下了，您家愿意${namePaying(mine)}${yuan(sumToPay(mine))}`
}

/** explainAnswer names the conditions of the home's answer, a co-owner who gave it, and what follows. */
export function explainAnswer(mine: Share): string {
  const { min_homes: homes, max_fen: most, answered_by: by } = mine.answer!
  return [
    homes ? `至少${homes}户一起出。` : '',
    most === undefined ? '' : `您家最多${namePaying(mine)}${yuan(most)}。`,
    by ? `这是${by}在手机上说的。` : '',
    '社区看得到。发起投票以前，还可以改。',
  ].join('')
}

/** sayIdle says where a home stands while the reader has no next step. Beside an advance, it does not reassure. */
export function sayIdle(mine: Share, idle = '您现在不用做什么'): string {
  if (mine.ended) return sayEnded(mine)
  if (mine.suspended) return liftSuspended
  if (mine.paper_waiting) return '您家纸上的签字，社区正在核对'
  if (mine.refused) return '您家说了不签'
  const isUnsigned = mine.way.stage === 'agreement' && sumToPay(mine) > 0 && !mine.agreement?.accept
  return (isUnsigned && whyNoSignature(mine)) || (mine.way.paid_without_works ? '' : idle)
}
