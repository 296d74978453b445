// Reads typed numbers for both clients. Digits are shifted as text, so nothing is rounded.

/** A number in hundredths (fen for money), or why it cannot be read. An empty field has neither. */
export interface NumberReading {
  value?: number
  problem?: string
}

const LARGEST = 1_000_000_000_000 // the server's quantity.MaxFen
const LONGEST = 40
const POWERS: Record<string, number> = { 百: 2, 千: 3, 万: 4, 萬: 4, w: 4, 百万: 6, 千万: 7, 亿: 8 }
const SUM = /^(?:人民币|rmb)? ?[¥￥]?(.*?)([百千]?万|[百千萬w亿])? ?(?:[元圆]整?|块钱?)?$/
// A comma or a space may only separate thousands: 12,5 could mean 12.5 or 125.
const DECIMAL = /^(?=\.?\d)(\d*|[1-9]\d{0,2}(?:(?:, ?| )\d{3})+)(?:\.(\d*))?$/

function foldWidth(typed: string): string {
  return typed
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/。/g, '.')
    .replace(/[\u200b-\u200f\u202a-\u202e]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .toLowerCase()
}

/** Reads a decimal times ten to the given power; `problems` has the words for the kind of field. */
function readDecimal(text: string, power: number, problems: { unreadable: string; tooFine: string }): NumberReading {
  if (/^[-−负]/.test(text)) return { problem: '不能是负数' }
  const parts = DECIMAL.exec(text)
  if (!parts) return { problem: problems.unreadable }
  const [, whole = '', decimals = ''] = parts
  const places = power + 2
  if (decimals.length > places) return { problem: problems.tooFine } // zeros too: 12.000 may mean 12,000
  const value = Number(whole.replace(/\D/g, '') + decimals.padEnd(places, '0'))
  return value > LARGEST ? { problem: '不能超过100亿' } : { value }
}

/** Reads a sum such as 12000, ￥12,000.50 or 1.5万元 as fen. */
export function readSum(typed: string): NumberReading {
  const text = foldWidth(typed)
  if (!text) return {}
  if (text.length > LONGEST) return { problem: '太长了，请只填一个数' }
  const [, number = '', multiplier = ''] = SUM.exec(text) ?? []
  return readDecimal(number.trim(), POWERS[multiplier] ?? 0, {
    unreadable: '没认出这个数，请写成12000或1.2万这样',
    tooFine: '小数位太多，最小到1分',
  })
}

/** Reads a quantity, percentage or coefficient as hundredths. The field's own unit may follow it. */
export function readHundredths(typed: string, unit = ''): NumberReading {
  const text = foldWidth(typed)
  if (!text) return {}
  const suffix = foldWidth(unit)
  const number = text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text
  return readDecimal(number.trim(), 0, { unreadable: '没认出这个数，请写成12或1.25这样', tooFine: '最多两位小数' })
}
