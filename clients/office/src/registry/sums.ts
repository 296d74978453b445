const WAN = 1_000_000 // fen in 万元
const HUNDRED_YUAN = 10_000

/**
 * Chooses one unit for sums of fen that stand together: 万元 where two decimals state each exactly, else 元.
 * Nothing is rounded.
 */
export function chooseUnit(sums: number[]): { unit: string; format: (fen: number) => string } {
  const isInWan = sums.some((fen) => fen >= WAN) && sums.every((fen) => fen % HUNDRED_YUAN === 0)
  const digits = { minimumFractionDigits: isInWan ? 0 : 2, maximumFractionDigits: 2 }
  return {
    unit: isInWan ? '万元' : '元',
    format: (fen) => (fen / (isInWan ? WAN : 100)).toLocaleString('zh-CN', digits),
  }
}
