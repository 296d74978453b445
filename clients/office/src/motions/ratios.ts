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

/** A rate as the server worked it out, in the form of its papers. It leaves out one without a base. */
export const rateWords = (basisPoints?: number | null): string =>
  typeof basisPoints === 'number' ? (basisPoints / 100).toFixed(2) + '%' : '—'
