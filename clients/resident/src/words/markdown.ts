// The office's text as paragraphs: only "# " headings and pipe tables are markup, as on the server.
// A table is too wide for a phone: each row becomes a heading and one line a column.

export interface Paragraph {
  words: string
  head: boolean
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

function readRow(columns: string[], line: string): Paragraph[] {
  const [first, ...rest] = splitCells(line)
  const words = rest.flatMap((cell, i) => (cell ? sayCell(columns[i + 1] ?? '', cell) : [])).join('\n')
  return [
    { words: first, head: true },
    { words, head: false },
  ]
}

/** paragraphsOf reads headings, lines and tables; every other character stays as it was typed. */
export function paragraphsOf(text: string): Paragraph[] {
  const lines = linesOf(text)
  const paragraphs: Paragraph[] = []
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]
    if (!beginsTable(line, lines[i + 1])) {
      paragraphs.push({ words: line.replace(HEADING, ''), head: HEADING.test(line) })
      continue
    }
    const columns = splitCells(line)
    i++
    // A row names the other columns itself.
    paragraphs.push({ words: lines[i + 1]?.includes('|') ? columns[0] : columns.join('　'), head: false })
    while (lines[i + 1]?.includes('|')) paragraphs.push(...readRow(columns, lines[++i]))
  }
  return paragraphs.filter((p) => p.words.trim())
}
