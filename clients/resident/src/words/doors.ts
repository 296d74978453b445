// Finds the doors in a text, so that no line ends inside one. It only affects the layout.

/** A stretch of a text. A door has the style that keeps it whole. */
export interface Piece {
  text: string
  style: string
}

// words/plain.ts puts \u200b before the numbers of a headline.
const DIGITS = '\\u200b?\\d{1,5}'
const NAME = '\\u200b?[\\dA-Z一二三四五六七八九十]{1,4}'
const SIDE = '[东西南北中左右]'
const BUILDING = `(?:(?:${NAME}|${SIDE})[期区])?(?:${NAME}-)?${NAME}(?:栋|幢|座|号楼)`
const UNIT = `(?:${NAME}|${SIDE})单元`
const FLOOR = `(?:负|地下)?${NAME}[楼层]`
const NUMBER = `(?:商铺|门面|车位|车库|储藏室|附|负)?-?[A-Z]?${DIGITS}(?:-${DIGITS})?[A-Z]?[室号]?`
const ROOM = `(?:${FLOOR})?(?:${SIDE}{1,2}户|${NUMBER})?`
const DASHED = `${DIGITS}-${DIGITS}-${DIGITS}`
const DOOR = new RegExp(`((?:${BUILDING}(?: ?${UNIT}|${NAME}门)?|${UNIT})${ROOM}|${DASHED})`)

const WHOLE = 'white-space:nowrap'
// A longer door may be wider than a small phone in large type. It moves as a whole, and wraps only if it must.
const LONG = 'display:inline-block;max-width:100%'
const WIDEST = 7 // in Chinese characters, of which a digit takes a little over half

function styleOf(door: string): string {
  const shown = door.replace(/\u200b/g, '')
  const width = shown.length - 0.45 * shown.replace(/[^ -~]/g, '').length
  return width > WIDEST ? LONG : WHOLE
}

/** splitAtDoors joins the values that a template shows side by side. It returns no pieces if they name no door. */
export function splitAtDoors(values: unknown[]): { text: string; pieces?: Piece[] } {
  const text = values.join('')
  const parts = text.split(DOOR)
  if (parts.length === 1) return { text }
  const pieces = parts.map((part, at) => ({ text: part, style: at % 2 ? styleOf(part) : '' }))
  return { text, pieces: pieces.filter((piece) => piece.text) }
}

/** markDoorsInHtml does the same for the texts between the tags of a notice. */
export const markDoorsInHtml = (html: string): string =>
  html.replace(/>[^<]+/g, (text) =>
    text.replace(new RegExp(DOOR, 'g'), (door) => `<span style="${styleOf(door)}">${door}</span>`),
  )
