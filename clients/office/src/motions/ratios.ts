/** The usual ratios, in rising order. */
export const RATIOS: Record<string, string> = {
  '1/2': '一半',
  '3/5': '五分之三',
  '2/3': '三分之二',
  '70/100': '70%',
  '3/4': '四分之三',
  '80/100': '80%',
  '85/100': '85%',
  '90/100': '90%',
  '95/100': '95%',
  '1/1': '100%',
}

export const ratioWords = (ratio: readonly number[]): string => RATIOS[ratio.join('/')] ?? ratio.join('/')

/** Rounded down, so that what falls short of a ratio never looks as if it reached it. */
export function share(part: number, whole: number): string {
  if (!whole) return '—'
  return (Math.floor((Math.round(part * 100) * 10_000) / Math.round(whole * 100)) / 100).toFixed(2) + '%'
}
