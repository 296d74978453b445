// What a ballot says of the lift plan that is voted on.
import type { Schema } from '../api/call'
import { namePaying, SUBSIDY_CAVEAT, sumToPay } from '../words/advance'
import { yuan, yuanOrWan } from '../words/amounts'
import { sayTerms, type Term } from './terms'

export type BallotLift = Schema['BallotLift']
export type Site = Pick<BallotLift, 'place' | 'size'>

export const listSiteFacts = ({ place, size }: Site = {}): string[] => [
  ...(place ? ['装在哪里：' + place] : []),
  ...(size ? ['有多大：' + size] : []),
]

export const OUTDATED = '方案后来有变动，请问问社区'

/** listOwnTerms says what the voter's homes pay and get. The first row is the large figure, if there is one. */
function listOwnTerms(lift: BallotLift): Term[] {
  const { share_fen: share, back_fen: back, compensation_fen: given, homes } = lift
  if (lift.shares_hidden) return [{ name: '出钱的事', value: '只问房主' }]
  if (!sumToPay(lift)) {
    if (given) return [{ name: '给您家补偿', value: yuan(given), note: '您家不用出钱', sum: true }]
    return [{ name: '您家', value: '不用出钱', sum: true }]
  }
  const note = homes > 1 ? `${homes}套房一共` : ''
  const terms: Term[] = [{ name: '您家' + namePaying(lift), value: yuan(sumToPay(lift)), note, sum: true }]
  if (back) terms.push({ name: '补贴到了退', value: yuan(back), note: SUBSIDY_CAVEAT })
  if (back) terms.push({ name: '最后实出', value: yuan(share) })
  if (given) terms.push({ name: '给您家补偿', value: yuan(given) })
  return terms
}

export const listLiftTerms = (lift: BallotLift): Term[] => [
  ...listOwnTerms(lift),
  ...(lift.place ? [{ name: '装在哪里', value: lift.place }] : []),
  ...(lift.size ? [{ name: '有多大', value: lift.size }] : []),
  { name: '总价', value: yuanOrWan(lift.cost_fen), note: `${lift.title}（第${lift.version}版）` },
]

export const sayLifts = (lifts?: BallotLift[] | null): string =>
  (lifts ?? []).flatMap((lift) => [...(lift.outdated ? [OUTDATED] : []), ...sayTerms(listLiftTerms(lift))]).join('。')

/** describeLiftOption divides the terms of a plan that is one of several options into its figure and a note. */
export function describeLiftOption(lift: BallotLift): { figure?: Term; note: string } {
  const terms = listLiftTerms(lift)
  const figure = terms.find((term) => term.sum)
  const lines = terms
    .filter((term) => term !== figure)
    .map((t) => `${t.name}：${t.value}${t.note ? '，' + t.note : ''}`)
  return {
    figure: figure && { ...figure, note: '' },
    note: [figure?.note, ...lines, lift.outdated && OUTDATED].filter(Boolean).join('\n'),
  }
}
