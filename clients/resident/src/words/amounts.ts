// Money and areas in words; what is computed with stays in fen.

/** yuanAndFen is 36,750.00元, for sums that stand in a column. */
export function yuanAndFen(fen: number): string {
  const digits = String(Math.abs(fen)).padStart(3, '0')
  const whole = digits.slice(0, -2).replace(/\B(?=(\d{3})+$)/g, ',')
  return `${fen < 0 ? '−' : ''}${whole}.${digits.slice(-2)}元`
}

/** yuan is 36,750元 or 41,176.47元: never rounded. */
export const yuan = (fen: number): string => yuanAndFen(fen).replace('.00元', '元')

/** parseYuan reads a typed sum as fen; undefined unless it is above zero and has at most two decimals. */
export function parseYuan(typed: string): number | undefined {
  const text = typed.replace(/[０-９．]/g, (c) => String.fromCharCode(c.charCodeAt(0) - 0xfee0)).replace('。', '.').trim()
  const [, whole, decimals = ''] = /^(\d{1,9}|\d{1,3}(?:,\d{3}){1,2})(?:\.(\d{0,2}))?元?$/.exec(text) ?? []
  return (whole && Number(whole.replace(/,/g, '') + decimals.padEnd(2, '0'))) || undefined
}

/** area is 94.75平方米. */
export const area = (squareMetres: number): string => `${squareMetres}平方米`

/** receiptNumber is the beginning of a version's digest, which one can read out: 843A D05F. */
export const receiptNumber = (digest: string): string =>
  digest.replace(/\W/g, '').slice(0, 8).toUpperCase().replace(/(.{4})(?=.)/, '$1 ')
