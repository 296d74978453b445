import { dateOf } from '../words'

const MONTHS_BACK = 36

/** The months for which reports are offered, the present one first. */
export function listMonths(): { code: string; words: string }[] {
  const [year, thisMonth] = dateOf().split('-').map(Number) as [number, number]
  return Array.from({ length: MONTHS_BACK }, (_, back) => {
    const first = new Date(Date.UTC(year, thisMonth - 1 - back))
    return { code: first.toISOString().slice(0, 7), words: `${first.getUTCFullYear()}年${first.getUTCMonth() + 1}月` }
  })
}
