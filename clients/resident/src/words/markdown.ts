// The office's text as paragraphs: only "# " headings and pipe tables are markup, as on the server.
// Of a table that is too wide for a phone, each row becomes a heading and one line a column.

export interface Paragraph {
  words: string
  head: boolean
  rows?: string[][] // of a table that fits
}

function splitCells(line: string): string[] {
  return line
    .trim()
    .replace(/^\||\|$/g, '')
    .split('|')
    .map((cell) => cell.trim())
}

const HEADING = /^#{1,6}[ \t]+(?=\S)/

function beginsTable(head: string, rule = ''): boolean {
  if (!head.includes('|') || !rule.includes('|') || HEADING.test(head)) return false
  const cells = splitCells(rule)
  return cells.length === splitCells(head).length && cells.every((cell) => /^:?-+:?$/.test(cell))
}

const linesOf = (text: string): string[] => text.split(/\r\n|[\r\n\u2028\u2029]/)

export const hasTable = (text: string): boolean => linesOf(text).some((line, i, all) => beginsTable(line, all[i + 1]))

/** sayCell turns the column 收入（元） and the cell 5,000.00 into 收入：5,000.00元. */
function sayCell(column: string, cell: string): string {
  const [, name, unit] = /^(.+)（(.+)）$/.exec(column) ?? []
  if (unit && /^[-−]?[\d,.]+$/.test(cell)) return `${name}：${cell}${unit}`
  return column ? `${column}：${cell}` : cell
}

/** One line of a text, or one table with its head first. */
export interface Block {
  words: string
  level: number // of a heading; 0 for none
  rows?: string[][]
}

/** blocksOf reads headings, lines and tables; every other character stays as it was typed. */
export function blocksOf(text: string): Block[] {
  const lines = linesOf(text)
  const blocks: Block[] = []
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!
    if (!beginsTable(line, lines[i + 1])) {
      blocks.push({ words: line.replace(HEADING, ''), level: HEADING.exec(line)?.[0].trim().length ?? 0 })
      continue
    }
    const rows = [splitCells(line)]
    i++
    while (lines[i + 1]?.includes('|')) rows.push(splitCells(lines[++i]!))
    const width = Math.max(...rows.map((row) => row.length))
    blocks.push({ words: '', level: 0, rows: rows.map((row) => row.concat(Array(width - row.length).fill(''))) })
  }
  return blocks
}

function readRow(columns: string[], [first = '', ...rest]: string[]): Paragraph[] {
  const words = rest.flatMap((cell, i) => (cell ? sayCell(columns[i + 1] ?? '', cell) : [])).join('\n')
  return [
    { words: first, head: true },
    { words, head: false },
  ]
}

function readBlock({ words, level, rows }: Block): Paragraph[] {
  if (!rows) return [{ words, head: level > 0 }]
  const [columns = [], ...below] = rows
  // A row names the other columns itself.
  const head = { words: below.length ? columns[0]! : columns.join('　'), head: false }
  return [head, ...below.flatMap((row) => readRow(columns, row))]
}

/** paragraphsOf is a text as it is read aloud. */
export const paragraphsOf = (text: string): Paragraph[] => layOut(text, 0)

const widthOf = (cell: string): number => cell.length - 0.4 * (cell.match(/[ -~]/g)?.length ?? 0)

/** layOut keeps the tables that fit a line of so many characters. */
export function layOut(text: string, line = 15): Paragraph[] {
  const fits = (rows: string[][]): boolean =>
    rows[0]!.reduce((sum, _, i) => sum + 1 + Math.max(...rows.map((row) => widthOf(row[i]!))), 0) <= line
  return blocksOf(text)
    .flatMap((block) =>
      block.rows && fits(block.rows) ? { words: '', head: false, rows: block.rows } : readBlock(block),
    )
    .filter((p) => p.rows || p.words.trim())
}
