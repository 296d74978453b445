import type { Schema } from '../api/client'

type Unit = Schema['StaffAssessedBody']
type Indicator = Schema['StaffIndicatorBody']

/** The indicators that have data. The others have no score, although the API says 0. */
export const listMeasured = (unit?: Unit): Indicator[] => (unit?.indicators ?? []).filter((i) => !i.evidence.no_data)

/** Whether a period has anything on a unit: an indicator, points by hand or an objection. */
export const hasData = (unit: Unit): boolean => !!(listMeasured(unit).length || unit.items.length || unit.objection)

/** The indicator that lost the most points, if any lost some. */
export function findWeakest(unit?: Unit): Indicator | undefined {
  const lossOf = (i: Indicator): number => i.weight - i.score
  return listMeasured(unit)
    .filter((i) => lossOf(i) > 0)
    .sort((a, b) => lossOf(b) - lossOf(a))[0]
}

/** Why a unit has no score. */
export const explainNoScore = (unit: Unit): string =>
  listMeasured(unit).length ? '计分指标没有数据' : '这一期没有数据'

/** An indicator's points, or its percentage where it earns none. */
export function describeIndicator(i: Indicator, hidePoints: boolean): string {
  if (i.evidence.no_data) return ''
  const percent = `${i.value?.toFixed(2)}%`
  if (hidePoints) return percent
  return i.weight ? `${i.score} / ${i.weight} 分` : percent + '，不计分'
}
