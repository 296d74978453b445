import type { Schema } from '../api/client'
import { count } from '../words'
import { titleOf, type Question } from './answers'

type Rate = Schema['EstateSatisfaction']

export const sayBase = (rate: Rate): string => `${count(rate.satisfied)}/${count(rate.valid)} ${rate.unit}`

/** Words an estate's satisfaction rate with its base; empty where it has no figure. */
export const sayRate = (rate?: Rate | null): string =>
  rate?.valid ? `满意率 ${rate.satisfied_percent}%（${sayBase(rate)}）` : ''

export const NO_ESTATE_FIGURES =
  '匿名问卷只有一套全体的数字，不分小区统计，也不计入各小区的满意率。要各小区的满意率，请每个小区各发一份。'

/** Says which question of a draft gives the estate its rate. */
export function sayRateUse(questions: Question[], isOfPart: boolean): string {
  if (!questions.some((q) => q.type === 'satisfaction')) return ''
  if (questions.some((q) => q.consent)) return '问了改造意愿的问卷，不计入小区的满意率。'
  if (isOfPart) return '只调查部分楼栋或单元，不计入小区的满意率。'
  const overall = questions.find((q) => q.overall)
  if (overall) return `满意率按“${titleOf(overall)}”计算。`
  return '没有勾选总体评价题。要指定满意率按哪一题算，请点那一题的“修改”勾选。不指定的，按问改造总体的一题算；没有这样的题，就按第一道满意度题算。'
}
