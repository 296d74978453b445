import { CODES, yuan } from '../words'
import type { Pledge } from './purpose'

const isInKind = (pledge: Pledge): boolean => pledge.sources.every(({ source }) => source === 'in_kind')

/** Labour and goods need no price, and are then never shown as a sum. */
export const isUnpriced = (pledge: Pledge): boolean => isInKind(pledge) && !pledge.amount_fen

export const formatPledged = (pledge: Pledge): string => (isUnpriced(pledge) ? '不折价' : yuan(pledge.amount_fen))

export const formatReceived = (pledge: Pledge): string => (isInKind(pledge) ? '' : yuan(pledge.received_fen))

const IN_KIND_STATUSES: Record<string, string> = { part_received: '部分提供', received: '已提供' }

/** Labour and goods are never said to be 到账. */
export function nameStatus(pledge: Pledge): string {
  if (pledge.purpose.type === 'lift' && pledge.status === 'pledged') return '答应出'
  return (isInKind(pledge) && IN_KIND_STATUSES[pledge.status]) || CODES.pledge_status[pledge.status]!
}

export function nameKind(offer: Pledge): string {
  if (!isInKind(offer)) return '出钱'
  return offer.offer ? CODES.offer[offer.offer]! : '出力或出物'
}

/** A voucher's kind. A receipt of labour or goods is 折价. */
export const nameVoucher = ({ kind, source }: { kind: string; source: string }): string =>
  kind === 'receipt' && source === 'in_kind' ? '折价' : CODES.voucher[kind]!
