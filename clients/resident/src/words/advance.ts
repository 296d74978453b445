// What a home pays first, gets back and bears in the end, when the homes advance a lift's subsidy.
import { yuan } from './amounts'

/** OwnPart is a home's share, net of the subsidy, and the part of the subsidy that it advances. */
export interface OwnPart {
  share_fen?: number
  back_fen?: number
}

export const SUBSIDY_CAVEAT = '补贴要等装好才发，没发够就少退'

/** sumToPay is what a home pledges, signs for and is billed. */
export const sumToPay = ({ share_fen = 0, back_fen = 0 }: OwnPart): number => share_fen + back_fen

export const namePaying = ({ back_fen }: OwnPart): string => (back_fen ? '先交' : '出')

/** listAdvanceSums returns the large figure, then the sums below it. toCome is what a bill still asks for. */
export function listAdvanceSums(own: OwnPart, toCome = sumToPay(own)): { name: string; fen: number }[] {
  const whole = sumToPay(own)
  const isPartlyPaid = toCome !== whole
  return [
    ...(isPartlyPaid ? [{ name: '还要交', fen: toCome }] : []),
    { name: isPartlyPaid ? '一共先交' : '先交', fen: whole },
    { name: '补贴到了以后退回', fen: own.back_fen ?? 0 },
    { name: '最后实出', fen: own.share_fen ?? 0 },
  ]
}

/** sayAdvanceSums is the same as lines to read aloud or to paste, with the caveat. */
export const sayAdvanceSums = (own: OwnPart, toCome?: number): string[] => [
  ...listAdvanceSums(own, toCome).map(({ name, fen }) => `${name}：${yuan(fen)}`),
  SUBSIDY_CAVEAT + '。',
]

/** saySettledAdvance tells a home that advanced the subsidy what a settlement leaves open. */
export const saySettledAdvance = (outsideFen: number): string =>
  outsideFen
    ? '到了的补贴已经减掉。以后再有补贴到，社区会再算一次。'
    : '补贴还没到，没有算在里面。到了以后，社区再算一次，退您家先垫的钱。'
