import { CODES, fullDayAndTime, yuan } from '../words'
import { isEmpty, isFields, valueAt, type Fields } from './edits'
import { LABELS, WORD_LISTS } from './labels'

const captionOf = (item: Fields) => String(item.title ?? item.label ?? item.name ?? '')

/** Names a field, and the member of a list that it belongs to. */
export function describePath(root: unknown, path: string[]): string {
  const words = path.map((key, i) => {
    const list = valueAt(root, path.slice(0, i))
    if (!Array.isArray(list)) return LABELS[key]
    const item = valueAt(list, [key])
    return isFields(item) ? captionOf(item) || `第 ${list.indexOf(item) + 1} 项` : '已删除的一项'
  })
  return words.filter(Boolean).join(' · ') || '其他内容'
}

export function describeValue(key: string, value: unknown): string {
  if (isEmpty(value)) return '（空）'
  if (typeof value === 'boolean') return value ? '是' : '否'
  if (typeof value === 'number') {
    if (key.endsWith('_fen')) return yuan(value) + ' 元'
    return String(/_bp$|_hundredths$|^coefficient/.test(key) ? value / 100 : value)
  }
  if (Array.isArray(value)) {
    if (key === 'file_ids') return `${value.length} 份`
    return value.map((item) => describeValue(key, item)).join(typeof value[0] === 'number' ? '/' : '\n')
  }
  return isFields(value) ? describeFields(key, value) : describeText(key, String(value))
}

function describeFields(key: string, fields: Fields): string {
  const caption = captionOf(fields)
  const parts = Object.entries(fields).map(([name, value]) => {
    if (/^-?\d+$/.test(name)) return `${name} 层 ${describeValue(key, value)}`
    return LABELS[name] && !isEmpty(value) && value !== caption && `${LABELS[name]}：${describeValue(name, value)}`
  })
  return [caption, ...parts].filter(Boolean).join('，') || '已选择'
}

function describeText(key: string, text: string): string {
  if (/^\d{4}-\d\d-\d\dT\S+$/.test(text) && Date.parse(text)) return fullDayAndTime(text)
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
