// Keeps the blanks of a reply slip, which Word and web pages draw as underlined spaces or as lines.
import { readStyle, type Page } from './pastedStyles'

const LONGEST = 20 // underscores; more would not fit a line on a phone
const LINE = '_'.repeat(8) // for a blank whose width is unknown
const SPACES = /[ \t\u00a0\u2002\u2003\u3000]+/g

const measure = (spaces: string): number => spaces.replace(/[\u2003\u3000]/g, '  ').replace(/\t/g, '    ').length

function hasBorder(element: Element, side: string, page: Page): boolean {
  const border = readStyle(element, `border(?:-${side})?(?:-style)?`, page)
  return /solid|dotted|dashed|double/.test(border)
}

const isRuled = (element: Element, page: Page): boolean =>
  hasBorder(element, 'bottom', page) && !hasBorder(element, 'right', page) && !hasBorder(element, 'top', page)

function isUnderlined(element: Element, page: Page): boolean {
  const decoration = readStyle(element, 'text-decoration(?:-line)?', page)
  const hasLeader = /\d \w/.test(readStyle(element, 'mso-tab-count', page)) // as in "1 dotted"
  if (hasLeader || (element.matches('span, font') && isRuled(element, page))) return true
  return decoration ? decoration.includes('underline') : element.tagName === 'U'
}

/** Reports whether an element without words stands for a blank: a field, a ruled span, or a ruled cell after a label. */
function isEmptyField(element: Element, page: Page): boolean {
  if (element.matches('input:not([type]), input[type=text]')) return true
  if (element.textContent!.trim() || element.querySelector('img') || !isRuled(element, page)) return false
  const label = element.previousElementSibling
  const followsLabel = !!label?.textContent!.trim() && !hasBorder(label, 'bottom', page)
  return element.tagName === 'TD' ? followsLabel : element.tagName === 'SPAN'
}

function drawUnderlined(text: string): string {
  const unwrapped = text.replace(/[ \t]*[\r\n]\s*?(?=[^ \t\r\n]|$)/g, ' ')
  return unwrapped.replace(SPACES, (spaces) => {
    const isBlank = measure(spaces) > 1 || unwrapped === '\u00a0'
    return isBlank ? '_'.repeat(Math.min(measure(spaces), LONGEST)) : spaces
  })
}

/** Writes the blanks inside an element as underscores. */
export function drawBlanks(parent: Element, page: Page, isInUnderline = false): void {
  for (const node of Array.from(parent.childNodes)) {
    if (node.nodeType === Node.TEXT_NODE && isInUnderline) node.textContent = drawUnderlined(node.textContent!)
    if (node.nodeType !== Node.ELEMENT_NODE) continue
    const element = node as Element
    if (element.matches('a[href]') || element.tagName === 'O:P') continue // Word's paragraph mark holds a space
    if (!isEmptyField(element, page)) {
      const isPlainAgain = readStyle(element, 'text-decoration(?:-line)?', page) === 'none'
      const isInherited = isInUnderline && !isPlainAgain
      drawBlanks(element, page, isInherited || isUnderlined(element, page))
    } else if (element.tagName === 'INPUT') element.replaceWith(element.getAttribute('value') || LINE)
    else element.textContent = LINE
  }
}

// Spaces that are left for writing without a line: in brackets, before a part of a date or door, or between two labels.
const GAP = '[ \\u00a0]*\\u00a0[ \\u00a0]+'
const WRITING_ROOM = new RegExp(
  `(?<=[（(])${GAP}(?=[）)])|(?<![\\d \\u00a0])${GAP}(?=[年月日栋幢室](?!期)|单元|号楼)|(?<=[：:])${GAP}(?=\\p{L}{1,6}：)`,
  'gu',
)

/** Widens the room for writing in a line to full-width spaces, which no page merges. */
export const keepWritingRoom = (line: string): string =>
  line.replace(WRITING_ROOM, (spaces) => '\u3000'.repeat(Math.ceil(Math.min(spaces.length, LONGEST) / 2)))
