/** The usual ratios, in rising order. */
export const RATIOS: Record<string, string> = {
  '1/2': '一半',
  '3/5': '五分之三',
  '2/3': '三分之二',
  '7/10': '70%',
  '3/4': '四分之三',
  '4/5': '80%',
  '17/20': '85%',
  '9/10': '90%',
  '19/20': '95%',
  '1/1': '100%',
}

export const ratioWords = (ratio: readonly number[]): string => RATIOS[ratio.join('/')] ?? ratio.join('/')
