// Writes out the address of each link, because a notice is plain text and is also read on paper.
import type { Page } from './pastedStyles'

const toBare = (address: string): string => address.toLowerCase().replace(/^[a-z]+:(\/\/)?|\/$/g, '')

/** Returns the address that a reader can use, or '' for one such as a file on the writer's computer. */
function readAddress(href: string): string {
  if (/^(mailto|tel):/i.test(href)) return href.replace(/^\w+:|\?.*/g, '')
  const address = href.replace(/^\/\//, 'https://')
  // The server ends a link at any other character.
  return /^https?:\/\/./i.test(address) ? address.replace(/[^\w\-.~:/?#@&+=%]/gu, escapeCharacter) : ''
}

const escapeCharacter = (character: string): string =>
  Array.from(
    new TextEncoder().encode(character),
    (byte) => '%' + byte.toString(16).toUpperCase().padStart(2, '0'),
  ).join('')

export function writeOutLinks(body: Element, page: Page): void {
  for (const link of body.querySelectorAll('a[href]')) {
    const href = link.getAttribute('href')!.trim()
    const words = link.textContent!.trim()
    const leadsNowhere = /^(#|javascript:|$)/i.test(href)
    if (leadsNowhere || words.toLowerCase().includes(toBare(href))) continue
    const address = readAddress(href)
    if (!address) {
      if (words) page.notes.add('有的链接不是完整的网址，只贴进了文字。')
      continue
    }
    if (words.includes(address)) continue
    link.append(`（${address}）`)
    page.notes.add('链接的地址已写在文字后面。')
  }
}
