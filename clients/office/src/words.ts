import codes from '../../words.json'

// Words for codes, numbers and dates, the same on every page.

/** The office's word for every code of the API, as the server writes it. */
export const CODES: Record<keyof typeof codes, Record<string, string>> = codes

const number = new Intl.NumberFormat('zh-CN')
const twoDecimals = new Intl.NumberFormat('zh-CN', { minimumFractionDigits: 2, maximumFractionDigits: 2 })

export const count = (n: number) => number.format(n)
export const area = (squareMetres: number) => twoDecimals.format(squareMetres)
/** The area of one or more homes with its unit. No home has 0 ㎡, so that sum means that none is known. */
export const homeArea = (squareMetres: number | null) => (squareMetres ? area(squareMetres) + ' ㎡' : '面积不明')
/** The area of some voters for a table's cell. */
export const votersArea = (of: { heads: number; area_m2: number }) =>
  of.area_m2 ? area(of.area_m2) : of.heads ? '不明' : '—'
export const yuan = (fen: number) => twoDecimals.format(fen / 100)

const DAY = 86_400_000
const EAST = 8 * 3_600_000 // China has one time zone; the computer's own may be set wrongly
const WEEKDAYS = ['周日', '周一', '周二', '周三', '周四', '周五', '周六']

/** The parts of an instant on a Chinese calendar. */
function inChina(instant: string | Date) {
  const t = new Date(new Date(instant).getTime() + EAST)
  return {
    year: t.getUTCFullYear(), month: t.getUTCMonth() + 1, day: t.getUTCDate(), weekday: WEEKDAYS[t.getUTCDay()]!,
    time: t.toISOString().slice(11, 16), days: Math.floor(t.getTime() / DAY),
  }
}

const HALF_YEAR = 183 // days

/** 12月21日; 今天, 明天 and 后天 where they are; the year only where it could be mistaken. */
export function day(instant: string | Date, now: Date = new Date()): string {
  const at = inChina(instant)
  const today = inChina(now)
  const near = ['今天', '明天', '后天'][at.days - today.days]
  if (near) return near
  const sameYear = at.year === today.year || Math.abs(at.days - today.days) < HALF_YEAR
  return (sameYear ? '' : at.year + '年') + `${at.month}月${at.day}日`
}

/** 2027年1月18日, for whatever is published, printed or confirmed: it is read on other days too. */
export function fullDay(instant: string | Date): string {
  const at = inChina(instant)
  return `${at.year}年${at.month}月${at.day}日`
}
export const fullDayAndTime = (instant: string | Date) => `${fullDay(instant)} ${inChina(instant).time}`

/** When something starts that is published now: a start in the past is a start at once. */
export const startWords = (instant: string) => (new Date(instant) <= new Date() ? '马上开始' : fullDayAndTime(instant) + ' 开始')

export const dayAndTime = (instant: string | Date) => `${day(instant)} ${inChina(instant).time}`
export const timeOf = (instant: string | Date) => inChina(instant).time
export const weekday = (instant: string | Date) => inChina(instant).weekday

/** YYYY-MM-DD of an instant, as fields for dates want it. */
export const dateOf = (instant: string | Date = new Date()) => toInput(instant).slice(0, 10)

/** Whole days from now to an instant, by the calendar. */
export const daysLeft = (instant: string | Date) => inChina(instant).days - inChina(new Date()).days

/** The value of <input type="datetime-local"> for an instant, and back. */
export const toInput = (instant: string | Date) =>
  new Date(new Date(instant).getTime() + EAST).toISOString().slice(0, 16)
export const fromInput = (local: string) => local + ':00+08:00'
