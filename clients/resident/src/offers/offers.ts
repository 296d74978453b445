// What a resident offers to her estate of her own accord, in everyday words.
import type { IconName } from '../parts/icons'
import { sayHowTold } from '../platform/news'
import { yuan } from '../words/amounts'
import { headOfPledge, isEnded, isPassedOn, paid, type Pledge } from '../words/pledge'

export type Kind = 'money' | 'labour' | 'goods'

export const KINDS: Record<Kind, { name: string; icon: IconName; question: string }> = {
  money: { name: '出钱', icon: 'wallet', question: '想说的话' },
  labour: { name: '出力', icon: 'hammer', question: '您能帮什么忙？' },
  goods: { name: '出东西', icon: 'package', question: '您能出什么东西？' },
}

/** isOffer reports whether a pledge is to an estate, and answers no collection. */
export const isOffer = (pledge: Pledge): boolean => pledge.purpose.type === 'estate' && !pledge.collection_id

/** isInKind reports whether an offer is labour or goods, so that there is nothing to pay. */
export const isInKind = (pledge: Pledge): boolean =>
  isOffer(pledge) && pledge.sources.every(({ source }) => source === 'in_kind')

/** findKind returns nothing for labour or goods where nobody has said which. */
export const findKind = (offer: Pledge): Kind | undefined => (isInKind(offer) ? offer.offer : 'money')

export function nameOffer(offer: Pledge): string {
  if (!isInKind(offer)) return '出' + yuan(offer.amount_fen)
  const name = offer.offer ? KINDS[offer.offer].name : '出力或出东西'
  return offer.amount_fen ? `${name}，折${yuan(offer.amount_fen)}` : name
}

export function sayState(offer: Pledge): string {
  if (offer.status === 'withdrawn') return '收回了，不用出了'
  if (offer.status === 'pledged') return '等社区确认' + sayHowTold('offer')
  if (offer.status === 'confirmed') return '社区确认了，谢谢您'
  return headOfPledge(offer, false)
}

/** sayOffer says in one sentence what was offered, and where that stands. */
export const sayOffer = (offer: Pledge): string => `${nameOffer(offer)}：${sayState(offer).split('，')[0]}`

export const mayWithdraw = (offer: Pledge): boolean =>
  !isEnded(offer) && !isPassedOn(offer) && !paid(offer) && (!!offer.gift || !offer.own?.away)
