import { withCaveat, type Tally } from '../motions/tally'
import { CODES } from '../words'
import type { Question } from './questions'

export type Counted = NonNullable<Tally['options']>[number]

export const ranked = (tally: Tally) => [...(tally.options ?? [])].sort((a, b) => a.rank - b.rank)
export const withStanding = (tally: Tally, standing: Counted['standing']) =>
  ranked(tally).filter((o) => o.standing === standing)
export const namesOf = (options: Counted[]) => options.map((o) => o.label).join('、')

/** The standing of an option. Nobody is named elected while the outcome is undetermined. */
export function standingInWords(option: Counted, tally: Tally): string {
  if (option.withdrawn) return '已退出'
  if (tally.caveat && option.standing !== 'not_elected') return CODES.caveat[tally.caveat]!
  if (tally.outcome === 'undetermined') return '待定'
  return option.by_lot && option.standing === 'elected' ? '抽签当选' : CODES.option_standing[option.standing]!
}

/** The verdict of one question, with its winner or its seats. */
export const verdictOf = (question: Question, tally: Tally): string => withCaveat(tally, signedVerdict(question, tally))

function signedVerdict(question: Question, tally: Tally): string {
  const verdict = CODES.verdict[tally.outcome!]!
  if (tally.outcome === 'undetermined') return verdict
  if (!tally.quorum_met) return verdict + '，参与未达到法定比例'
  if (!tally.options?.length) return verdict
  const elected = withStanding(tally, 'elected')
  if (question.method === 'choose_one') return `${verdict}，${namesOf(elected) || '没有选项'}当选`
  if (!elected.length) return '无人当选'
  return `当选 ${elected.length} 名` + (tally.open_seats ? `，空缺 ${tally.open_seats} 名` : '')
}
