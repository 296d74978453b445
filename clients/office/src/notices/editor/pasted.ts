// Reads the clipboard of Word, WPS, Excel, a web page or a chat into the stored format.
import type { Block } from '../../../../resident/src/words/markdown'
import { drawBlanks, keepWritingRoom } from './pastedBlanks'
import { NOTES, removeStrokes, removeUnseen } from './pastedHidden'
import { writeOutLinks } from './pastedLinks'
import { replaceScripts } from './pastedScripts'
import { isListMarker, isOverflowing, readClasses, readStyle, type Page } from './pastedStyles'
import { readSigns, replaceSigns } from './pastedSymbols'
import { flattenTable, formatRows } from './pastedTable'

export interface Pasted {
  text: string
  notes: string[] // what the clerk should check
}

/** What an element hands down to its words. */
interface Format {
  isBold: boolean
  keepsLines: boolean
}

const BLOCK = /^(P|DIV|SECTION|ARTICLE|HEADER|FOOTER|H[1-6]|LI|[UOD]L|D[TD]|BLOCKQUOTE|PRE|CENTER|FIG\w+|ADDRESS|HR)$/
const LIST_NUMBER = /^[\s(（]*[\d一二三四五六七八九十]+[.．、)）]/
const SECTION = /^[一二三四五六七八九十]+、/

const newLine = (words: string, level = 0): Block => ({ words, level })

function readFormat(element: Element, outer: Format, page: Page): Format {
  const weight = readStyle(element, 'font-weight', page).replace('inherit', '')
  const spaces = readStyle(element, 'white-space(?:-collapse)?', page)
  return {
    isBold: weight ? /bold|[6-9]00/.test(weight) : outer.isBold || /^(B|STRONG)$/.test(element.tagName),
    keepsLines: spaces ? spaces.startsWith('pre') : outer.keepsLines || element.tagName === 'PRE',
  }
}

/** Writes out the numbers and bullets of lists. */
function markLists(body: HTMLElement, page: Page): void {
  body.querySelectorAll('li').forEach((item) => {
    const list = item.parentElement!
    if (!item.textContent!.trim() || readStyle(list, 'list-style(?:-type)?', page).includes('none')) return
    const place = Array.from(list.children).indexOf(item)
    const words = body.ownerDocument.createTreeWalker(item, NodeFilter.SHOW_TEXT)
    while (words.nextNode() && !words.currentNode.textContent!.trim());
    const marker = list.tagName === 'OL' ? `${Number(list.getAttribute('start') ?? 1) + place}. ` : '● '
    words.currentNode.textContent = marker + words.currentNode.textContent!.trimStart()
  })
  for (const marker of body.querySelectorAll('[style*="mso-list" i]')) {
    if (isListMarker(marker, page)) marker.textContent = marker.textContent!.replace(/[^、）]$/, '$& ')
  }
}

/** Returns the lines and tables inside an element. A line that is all bold is a heading. */
function readBlocks(root: Element, format: Format, page: Page): Block[] {
  const blocks: Block[] = []
  let words = ''
  let lightWords = ''

  function endLine(keepsEmpty = false): void {
    const line = keepWritingRoom(words)
      .replace(/[ \u00a0]+/g, ' ')
      .replace(/^[^\S\t]+|[^\S\t]+$/g, '')
    const isBold = /\p{L}/u.test(line) && !/[\p{L}\p{N}]/u.test(lightWords.replace(LIST_NUMBER, ''))
    if (line || keepsEmpty || words.includes('\u00a0')) blocks.push(newLine(line, isBold ? 1 : 0))
    words = ''
    lightWords = ''
  }

  function addText(text: string, { isBold, keepsLines }: Format): void {
    const lines = keepsLines ? text.split(/\r?\n/) : [text.replace(/[\t\r\n]+/g, ' ')]
    lines.forEach((line, i) => {
      if (i) endLine(true)
      words += line.replace(/[\u200b\ufeff]/g, '')
      if (!isBold) lightWords += line
    })
  }

  function addElement(element: Element, outer: Format): void {
    const tag = element.tagName
    if (tag === 'BR') return endLine(true)
    if (/^(IMG|V:IMAGEDATA)$/.test(tag)) page.notes.add('图片没有贴进来，请作为附件上传。')
    const inner = readFormat(element, outer, page)
    if (tag === 'TABLE') {
      endLine()
      blocks.push(...readTable(element as HTMLTableElement, inner, page))
      return
    }
    if (BLOCK.test(tag)) endLine()
    const first = blocks.length
    addChildren(element, inner)
    if (BLOCK.test(tag)) endLine()
    if (/^H\d$/.test(tag)) blocks.slice(first).forEach((block) => (block.level = 1))
  }

  function addChildren(parent: Element, inner: Format): void {
    for (const node of parent.childNodes) {
      if (node.nodeType === Node.TEXT_NODE) addText(removeStrokes(node.textContent!, page.notes), inner)
      if (node.nodeType === Node.ELEMENT_NODE) addElement(node as Element, inner)
    }
  }

  addChildren(root, format)
  endLine()
  return blocks
}

const isFilled = (block: Block): boolean => !!(block.rows || block.words.trim())

/** Reports whether a table only places a page's parts: in one column, around a table, or beside a long text. */
function isLayout(rows: Block[][][]): boolean {
  const LONG_TEXT = 3 // sentences on lines of their own
  const cells = rows.flat()
  const rowsOfSeveral = rows.filter((row) => row.filter((cell) => cell.length).length > 1).length
  const hasLongText = cells.some((cell) => cell.filter((line) => /[。：！]$/.test(line.words)).length >= LONG_TEXT)
  return !rowsOfSeveral || cells.flat().some((block) => block.rows) || (rowsOfSeveral === 1 && hasLongText)
}

/** Short cells that stood side by side stay on one line. */
function readLayoutRow(cells: Block[][]): Block[] {
  const blocks = cells.flat()
  const isOneLine = blocks.length > 1 && cells.every((cell) => cell.length < 2 && !cell[0]?.rows)
  return isOneLine ? [newLine(blocks.map((block) => block.words).join('　'))] : blocks
}

function readTable(table: HTMLTableElement, format: Format, page: Page): Block[] {
  const readCell = (cell: Element): Block[] => readBlocks(cell, readFormat(cell, format, page), page).filter(isFilled)
  const caption = table.caption ? readCell(table.caption) : []
  const cells = Array.from(table.rows, (row) => Array.from(row.cells))
  const contents = cells.map((row) => row.map(readCell))
  if (isLayout(contents)) return [...caption, ...contents.flatMap(readLayoutRow)]

  const { above, rows, below, isSplit, sums } = flattenTable(
    cells.map((row, y) =>
      row.map((cell, x) => ({
        lines: contents[y]![x]!.map((line) => line.words),
        rowSpan: cell.rowSpan || cells.length, // 0 reaches to the end
        colSpan: cell.colSpan,
        isOverflowing: isOverflowing(cell, page),
      })),
    ),
  )
  if (isSplit) page.notes.add('合并的单元格已拆开，请核对。')
  if (sums.length) page.notes.add(`合并格里的数额只写一次，并注明了“合一格”：${sums.join('、')}。`)
  const lines = new Map(contents.flat(2).map((line) => [line.words, line]))
  const findLine = (words: string): Block => lines.get(words)!
  const grid = rows.length ? [{ ...newLine(''), rows }] : []
  return [...caption, ...above.map(findLine), ...grid, ...below.map(findLine)]
}

/** Official papers set 一、二、 in a heavier font without making them bold, and plain text has no weights. */
function markSections(blocks: Block[]): void {
  const lines = blocks.filter(isFilled)
  const sections = lines.filter((line) => SECTION.test(line.words.trim()))
  const isHeading = (line: Block): boolean => {
    const next = lines[lines.indexOf(line) + 1]
    return /^[^，。；：！？\t]{3,24}：?$/.test(line.words.trim()) && !!next && !sections.includes(next)
  }
  if (sections.every(isHeading)) sections.forEach((line) => (line.level = 1))
}

function formatBlocks(blocks: Block[]): string {
  markSections(blocks)
  const parts = blocks.map(({ words, level, rows }) => {
    if (rows) return `\n${formatRows(rows)}\n`
    return level && words.trim() ? '# ' + words.trim() : words
  })
  return parts.join('\n').replace(/\n{3,}/g, '\n\n')
}

function readPage(html: string): { blocks: Block[]; page: Page; scripts: number } {
  const isBareRows = /<t[rd][\s>]/i.test(html) && !/<table[\s>]/i.test(html)
  const parsed = new DOMParser().parseFromString(isBareRows ? `<table>${html}</table>` : html, 'text/html')
  const page = { styles: readClasses(parsed), notes: new Set<string>() }
  removeUnseen(parsed.body, page)
  replaceSigns(parsed.body, '', page)
  const scripts = replaceScripts(parsed.body, page)
  markLists(parsed.body, page)
  drawBlanks(parsed.body, page)
  writeOutLinks(parsed.body, page)
  return { blocks: readBlocks(parsed.body, { isBold: false, keepsLines: false }, page), page, scripts }
}

/** Returns HTML as text without markup, if it has struck-out, raised or lowered words; otherwise ''. */
export function readMarkedText(html: string): string {
  const { blocks, page, scripts } = readPage(html)
  if (!scripts && !page.notes.has(NOTES.struck) && !page.notes.has(NOTES.deleted)) return ''
  const lines = blocks.flatMap(({ words, rows }) => rows?.map((row) => row.join('\t')) ?? words)
  return lines.join('\n').trim()
}

export function readHtml(html: string): Pasted {
  const { blocks, page } = readPage(html)
  // In a notice that is bold throughout, a sentence is no heading.
  const lines = blocks.filter((block) => block.words)
  if (lines.every((line) => line.level)) {
    for (const line of lines) if (/[，。；：！]/.test(line.words)) line.level = 0
  }
  return { text: formatBlocks(blocks).replace(/^\n+|\n+$/g, ''), notes: [...page.notes] }
}

/** Rows between tabs stay as they are: the server makes them a table. */
export function readPlainText(text: string): Pasted {
  const notes = new Set<string>()
  if (/\S\t+\S.*\r?\n\t+\S/.test(text)) notes.add('表格里有空着的格子。原来是合并单元格的，请补上内容。')
  const lines = readSigns(removeStrokes(text, notes), '', notes).split(/\r\n?|\n/)
  return { text: formatBlocks(lines.map((line) => newLine(line))), notes: [...notes] }
}
