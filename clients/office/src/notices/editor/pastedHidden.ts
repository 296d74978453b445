// Removes from pasted HTML what its author did not mean residents to read: comments, and deleted, struck-out and
// hidden parts.
import { isListMarker, isOverflowing, readStyle, type Page } from './pastedStyles'
import { placeCells } from './pastedTable'

export const NOTES = {
  comment: '批注没有贴进来。',
  deleted: '修订时删除的文字没有贴进来。',
  struck: '划掉的文字没有贴进来。',
  hidden: '隐藏的文字没有贴进来。',
  cells: '表格里隐藏的行、列没有贴进来，请核对合计。',
  clipped: '单元格里没显示全的文字也贴进来了，请核对。',
}

const hasWords = (element: Element): boolean => !!element.textContent!.trim()
const isUndisplayed = (element: Element, page: Page): boolean =>
  element.hasAttribute('hidden') || readStyle(element, 'display', page) === 'none'

/** The styles MsoCommentText and MsoCommentReference prove nothing: words copied out of a comment keep them. */
function isComment(element: Element, page: Page): boolean {
  if (element.matches('a[href*="#_msocom_"], .msocomanchor, .msocomtxt')) return true
  if (element.matches('.MsoCommentReference') && /^\[[^\]]*\d\]$/.test(element.textContent!.trim())) return true
  return readStyle(element, 'mso-(?:element|special-character)', page).startsWith('comment')
}

/** A <del> without an author or a time is text that a web page shows struck through. */
const isDeleted = (element: Element): boolean =>
  element.matches('.msoDel, .TrackChangeTextDeletion, del[cite], del[datetime]')

const readDecoration = (element: Element, page: Page): string => readStyle(element, 'text-decoration(?:-line)?', page)

/** A struck-out row counts in its cells, which keep their places. */
function isStruck(element: Element, page: Page): boolean {
  if (element.tagName === 'TR') return false
  const decoration = readDecoration(element, page)
  if (element.matches('s, strike, del')) return decoration !== 'none'
  const ofRow = element.matches('td, th') ? readDecoration(element.parentElement!, page) : ''
  return (decoration + ofRow).includes('line-through')
}

/** A spreadsheet gives a cell the style of its first words, and later words say that they are not struck out. */
function emptyStruckCell(cell: Element, page: Page): void {
  const standing = Array.from(cell.children).filter((part) => readDecoration(part, page) === 'none')
  cell.replaceChildren(...standing)
}

function isHidden(element: Element, page: Page): boolean {
  const hiddenFrom = readStyle(element, 'mso-hide', page)
  if (hiddenFrom === 'screen') return false // Word shows and prints it, and hides it only in its web view
  return hiddenFrom === 'all' || isUndisplayed(element, page) || readStyle(element, 'visibility', page) === 'hidden'
}

/** Excel hides the part of a text that does not fit its cell. Word's cells have paragraphs, and Excel's have none. */
function isClipped(element: Element, page: Page): boolean {
  const isInBareCell = !!element.closest('td, p, div')?.matches('td')
  const isCut = readStyle(element, 'display', page) === 'none' && !readStyle(element, 'mso-hide', page)
  return element.tagName === 'SPAN' && isInBareCell && isCut
}

/** Reports for each <col> of a table whether it is hidden. */
function readColumns(table: HTMLTableElement, page: Page): boolean[] {
  const columns = Array.from(table.querySelectorAll('col')).filter((column) => column.closest('table') === table)
  return columns.flatMap((column) => Array<boolean>(column.span).fill(isUndisplayed(column, page)))
}

/** Removes hidden rows and columns. A merged cell keeps its words and the places that are left of it. */
function removeHiddenCells(table: HTMLTableElement, page: Page): void {
  const rows = Array.from(table.rows)
  const shownRows = rows.filter((row) => !isUndisplayed(row, page))
  const columns = readColumns(table, page)
  const hasHiddenColumn = columns.includes(true)
  const cells = rows.flatMap((row) => Array.from(row.cells))
  const hiddenCells = cells.filter((cell) => isUndisplayed(cell, page))
  if (shownRows.length === rows.length && !hasHiddenColumn && !hiddenCells.length) return

  const filled = cells.filter(hasWords)
  if (!hasHiddenColumn) hiddenCells.forEach((cell) => cell.remove()) // on a web page such a cell takes no place
  const grid = placeCells(
    rows.map((row) => Array.from(row.cells)),
    () => table.ownerDocument.createElement('td'),
  )
  // With more columns than cells, the hidden cells were not copied.
  const isShown = (x: number): boolean => !columns[x] || columns.length > grid[0]!.length
  for (const row of grid) {
    const isSpilling = (cell: Element, x: number): boolean => row[x - 1] !== cell && isOverflowing(cell, page)
    row.filter((cell, x) => !isShown(x) && isSpilling(cell, x)).forEach((cell) => (cell.textContent = ''))
  }
  const shown = shownRows.map((row) => grid[rows.indexOf(row)]!.filter((_, x) => isShown(x)))
  cells.forEach((cell) => cell.remove())
  shown.forEach((row, y) => {
    for (const cell of new Set(row)) {
      if (cell.parentNode) continue
      cell.colSpan = row.filter((other) => other === cell).length
      if (cell.rowSpan !== 1) cell.rowSpan = shown.filter((other) => other.includes(cell)).length
      shownRows[y]!.append(cell)
    }
  })
  if (filled.some((cell) => !cell.parentNode || !hasWords(cell))) page.notes.add(NOTES.cells)
}

function findReason(element: Element, page: Page): keyof typeof NOTES | undefined {
  if (isComment(element, page)) return 'comment'
  if (isDeleted(element)) return 'deleted'
  if (!isHidden(element, page)) return isStruck(element, page) ? 'struck' : undefined
  return isClipped(element, page) && !isStruck(element, page) ? 'clipped' : 'hidden'
}

function hasOnlyMarker(paragraph: Element, page: Page): boolean {
  const marker = Array.from(paragraph.querySelectorAll('span')).find((span) => isListMarker(span, page))
  return marker?.textContent!.trim() === paragraph.textContent!.trim()
}

function removeFrom(parent: Element, page: Page): void {
  if (parent.tagName === 'TABLE') removeHiddenCells(parent as HTMLTableElement, page)
  const before = parent.tagName === 'P' ? parent.textContent : undefined
  for (const element of Array.from(parent.children)) {
    const reason = findReason(element, page)
    if (reason && hasWords(element)) page.notes.add(NOTES[reason])
    if (!reason || reason === 'clipped') removeFrom(element, page)
    else if (reason === 'struck' && element.matches('td, th')) emptyStruckCell(element, page)
    else if (element.matches('td, th'))
      element.textContent = '' // its neighbours stay under their heads
    else element.remove()
  }
  const hasLostWords = !!before && before !== parent.textContent
  if (hasLostWords && hasOnlyMarker(parent, page)) parent.remove()
}

/** Removes the characters that a chat or a plain text strikes out with a combining stroke. */
export function removeStrokes(text: string, notes: Set<string>): string {
  const rest = text.replace(/.[\u0335\u0336]/gu, '')
  if (rest !== text) notes.add(NOTES.struck)
  return rest
}

/** Removes what is unseen from a page's body, and tells the clerk of each kind. */
export function removeUnseen(body: Element, page: Page): void {
  body.querySelectorAll('style, script, title, xml, noscript, rt, rp').forEach((element) => element.remove())
  removeFrom(body, page)
}
