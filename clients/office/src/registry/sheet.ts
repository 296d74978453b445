import type { Finding } from '../parts/tables'
import { readNames } from '../parts/nameList'
import type { Rows } from './workbook'

export type { Finding }

/** A column that is worth seeing beside a finding, and how its cells are masked. */
export interface Column {
  letters: string
  heading: string
  mask: (text: string) => string
  number: boolean
}

const asIs = (text: string) => text
export const maskName = (text: string) =>
  text.length > 4 ? text : text.slice(0, 1) + '*'.repeat(Math.max(1, text.length - 1)) // an organisation is no person
const maskNames = (text: string) => readNames(text).names.map(maskName).join('、')
const maskNumber = (text: string) => '…' + text.slice(-4)
const maskPhone = (text: string) => (/^1\d{10}$/.test(text) ? text.slice(0, 3) + '****' + text.slice(-4) : text)

const ROOM = /房号|房间号|室号|户号|户室/
const KINDS: [RegExp, string, (text: string) => string, boolean][] = [
  [/^(楼栋|楼号|栋号|幢号|楼幢|栋|幢|楼|座)号?$/, '楼栋', asIs, false],
  [/^单元/, '单元', asIs, false],
  [/楼层|^层$/, '楼层', asIs, false],
  [ROOM, '房号', asIs, false],
  [/面积(?!来源)/, '面积（㎡）', asIs, true],
  [/证件|身份证/, '证件号码', maskNumber, false],
  [/电话|手机/, '电话', maskPhone, false],
  [/产权人|业主|户主|姓名/, '产权人', maskNames, false],
]

/**
 * The columns of the row of headings, found by the word for a room's number,
 * and any other in which something was found.
 */
export function columnsOf(rows: Rows, findings: Finding[]): Column[] {
  const heading = [...rows.values()].slice(0, 12).find((row) => [...row.values()].some((text) => ROOM.test(text)))
  if (!heading) return []
  const columns: Column[] = []
  for (const [letters, text] of heading) {
    const kind = KINDS.find(([words]) => words.test(text.replace(/\s/g, '')))
    if (kind && !columns.some((c) => c.heading === kind[1])) {
      columns.push({ letters, heading: kind[1], mask: kind[2], number: kind[3] })
    }
  }
  for (const { column: letters, heading: name } of findings) {
    if (letters && !columns.some((c) => c.letters === letters)) columns.push({ letters, heading: name, mask: maskNumber, number: false })
  }
  return columns
}

/** The rows with a finding, and the neighbours of the one in focus; 0 stands for a gap between them. */
export function rowsToShow(findings: Finding[], rows: Rows, focused = 0): number[] {
  const wanted = new Set(findings.map((f) => f.row))
  for (const near of [focused - 1, focused + 1]) if (rows.has(near)) wanted.add(near)
  const sorted = [...wanted].sort((a, b) => a - b)
  return sorted.flatMap((row, i) => (i > 0 && row !== sorted[i - 1]! + 1 ? [0, row] : [row]))
}
