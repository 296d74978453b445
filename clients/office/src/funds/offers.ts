import { CODES, yuan } from '../words'
import type { Pledge } from './purpose'

const isInKind = (pledge: Pledge): boolean => pledge.sources.every(({ source }) => source === 'in_kind')

/** Labour and goods need no price, and are then never shown as a sum. */
export const isUnpriced = (pledge: Pledge): boolean => isInKind(pledge) && !pledge.amount_fen

export const formatPledged = (pledge: Pledge): string => (isUnpriced(pledge) ? '不折价' : yuan(pledge.amount_fen))

export const formatReceived = (pledge: Pledge): string =>
  isUnpriced(pledge) ? '' : yuan(pledge.received_fen - pledge.refunded_fen)

export function nameKind(offer: Pledge): string {
  if (!isInKind(offer)) return '出钱'
  return offer.offer ? CODES.offer[offer.offer]! : '出力或出物'
}

function describeSum(offer: Pledge): string {
  if (isUnpriced(offer)) return ''
  const sum = yuan(offer.amount_fen) + ' 元'
  if (isInKind(offer)) return '折 ' + sum
  if (offer.status === 'received') return '已交 ' + sum
  return offer.status === 'part_received' ? `${sum}，已交 ${formatReceived(offer)} 元` : sum
}

/** An offer's sum, if it has one, and its giver's words. */
export const describeOffer = (offer: Pledge): string => [describeSum(offer), offer.note].filter(Boolean).join('，')
