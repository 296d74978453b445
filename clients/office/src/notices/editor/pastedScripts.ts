// Writes superscripts and subscripts as characters, so that 10³ does not become 103.
import { readStyle, type Page } from './pastedStyles'

const PLAIN = '0123456789+-=()'
const SCRIPTS = {
  super: { signs: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾', mark: '^' },
  sub: { signs: '₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎', mark: '_' },
}
type Script = keyof typeof SCRIPTS

function findScript(element: Element, page: Page): Script | undefined {
  if (element.matches('sup, sub')) return element.tagName === 'SUP' ? 'super' : 'sub'
  if (element.matches('td, th, tr')) return undefined // there vertical-align places the whole text
  const position = readStyle(element, '(?:vertical-align|font-variant-position)', page)
  return position === 'super' || position === 'sub' ? position : undefined
}

/** Returns raised or lowered words as plain text. `before` is the text that precedes them. */
function spell(words: string, script: Script, before: string): string {
  const { signs, mark } = SCRIPTS[script]
  const plain = words.replace(/[！-～]/g, (wide) => wide.normalize('NFKC')).replace(/[−–]/g, '-')
  if (/^[\d+\-=()]+$/.test(plain)) return Array.from(plain, (sign) => signs[PLAIN.indexOf(sign)]).join('')
  // Signs such as # or [1] cannot be taken for a part of their neighbours, and PM2.5 and 1st are written so anyway.
  const isSign = !/^[\da-z.+-]|[\da-z]$/i.test(plain)
  const isIndex = script === 'sub' && !/\d$/.test(before)
  return isSign || isIndex || /^(st|nd|rd|th)$/.test(plain) ? words : `${mark}(${plain})`
}

/** Replaces the superscripts and subscripts inside an element, and returns how many it found. */
export function replaceScripts(parent: Element, page: Page): number {
  let found = 0
  for (const element of parent.children) {
    const script = findScript(element, page)
    if (!script) {
      found += replaceScripts(element, page)
      continue
    }
    const before = element.ownerDocument.createRange()
    before.setStart(element.closest('p, td, li, div, body')!, 0)
    before.setEndBefore(element)
    element.textContent = element.textContent!.replace(/\S+/g, (words) => spell(words, script, before.toString()))
    found++
  }
  return found
}
