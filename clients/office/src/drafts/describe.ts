import { CODES, fullDay, fullDayAndTime, yuan } from '../words'
import { isEmpty, isFields, valueAt, type Edit, type Fields } from './edits'
import { LABELS, WORD_LISTS } from './labels'

/** A form's own words, by the keys of its fields. They go before the common ones. */
export interface Wording {
  labels?: Record<string, string>
  /** The words of a field's codes, or a function that puts its whole value into words. */
  values?: Record<string, Record<string, string> | ((value: never) => string)>
}
export interface Change {
  name: string
  from: string
  to: string
}

const LONGEST_IN_LINE = 40 // characters of a value

const captionOf = (item: Fields) => String(item.title ?? item.label ?? item.name ?? '')
/** A key in Chinese is its own label. */
const labelOf = (key: string, wording: Wording): string | undefined =>
  wording.labels?.[key] ?? (/\p{Script=Han}/u.test(key) ? key : LABELS[key])

/** Names a field, and the member of a list that it belongs to. */
export function describePath(root: unknown, path: string[], wording: Wording = {}): string {
  const words = path.map((key, i) => {
    const list = valueAt(root, path.slice(0, i))
    if (!Array.isArray(list)) return labelOf(key, wording)
    const item = valueAt(list, [key])
    return isFields(item) ? captionOf(item) || `第 ${list.indexOf(item) + 1} 项` : '已删除的一项'
  })
  const isRepeated = (word: string, i: number): boolean => !!words[i + 1]?.endsWith(word)
  return words.filter((word, i) => word && !isRepeated(word, i)).join(' · ') || '其他内容'
}

/** Puts the value at a path into words. The parts of a field such as `money_fen` are amounts too. */
export function describeAt(path: string[], value: unknown, wording: Wording = {}): string {
  const key = path.find((name) => name.endsWith('_fen')) ?? path[path.length - 1]!
  return describeValue(key, value, wording)
}

/** Puts edits into words that fit a line. */
export function describeChanges(root: unknown, edits: Edit[], wording: Wording): Change[] {
  return edits.map(({ path, from, to }) => {
    const [before, after] = [from, to].map((value) => describeAt(path, value, wording).replace(/\n/g, '、'))
    return { name: describePath(root, path, wording), from: shorten(before!, after!), to: shorten(after!, before!) }
  })
}

/** Cuts a long text down to where it differs from the other one. */
function shorten(text: string, other: string): string {
  const letters = Array.from(text)
  if (letters.length <= LONGEST_IN_LINE) return text
  const start = Math.max(0, Array.from(splitAtDifference(text, other)[0]!).length - LONGEST_IN_LINE / 4)
  const end = start + LONGEST_IN_LINE
  return (start ? '…' : '') + letters.slice(start, end).join('') + (end < letters.length ? '…' : '')
}

function describeValue(key: string, value: unknown, wording: Wording): string {
  if (isEmpty(value)) return '（空）'
  const words = wording.values?.[key]
  if (typeof words === 'function') return words(value as never)
  if (Array.isArray(value)) {
    if (key === 'file_ids') return `${value.length} 份`
    return value.map((item) => describeValue(key, item, wording)).join(typeof value[0] === 'number' ? '/' : '\n')
  }
  if (isFields(value)) return describeFields(key, value, wording)
  if (words?.[String(value)]) return words[String(value)]!
  if (typeof value === 'boolean') return value ? '是' : '否'
  return typeof value === 'number' ? describeNumber(key, value) : describeText(key, String(value))
}

function describeNumber(key: string, value: number): string {
  if (key.endsWith('_fen')) return yuan(value) + ' 元'
  if (key.endsWith('_bp')) return value / 100 + '%'
  return String(/_hundredths$|^coefficient/.test(key) ? value / 100 : value)
}

function describeFields(key: string, fields: Fields, wording: Wording): string {
  const caption = captionOf(fields)
  const parts = Object.entries(fields).map(([name, value]) => {
    if (/^-?\d+$/.test(name)) return `${name} 层 ${describeValue(key, value, wording)}`
    const label = labelOf(name, wording)
    return label && !isEmpty(value) && value !== caption && `${label}：${describeValue(name, value, wording)}`
  })
  return [caption, ...parts].filter(Boolean).join('，') || '已选择'
}

function describeText(key: string, text: string): string {
  if (/^\d{4}-\d\d-\d\dT\S+$/.test(text) && Date.parse(text)) return fullDayAndTime(text)
  if (/^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text)) return fullDay(text)
  if (key.endsWith('_id') || key === 'estate') return '已选择'
  const lists = WORD_LISTS[key] ?? (key in CODES ? [key as keyof typeof CODES] : [])
  return lists.map((list) => CODES[list][text]).find(Boolean) ?? text
}

/** Splits a text into what it begins with like the other one, what differs, and what both end with. */
export function splitAtDifference(text: string, other: string): string[] {
  const [a, b] = [Array.from(text), Array.from(other)]
  const most = Math.min(a.length, b.length)
  let head = 0
  let tail = 0
  while (head < most && a[head] === b[head]) head++
  while (head + tail < most && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++
  return [a.slice(0, head), a.slice(head, a.length - tail), a.slice(a.length - tail)].map((part) => part.join(''))
}
