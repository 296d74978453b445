// The editor's document, and the stored text that it stands for: lines, "# " headings and pipe tables.
import { Schema, type Node } from 'prosemirror-model'
import { TableMap, tableNodes } from 'prosemirror-tables'
import { blocksOf } from '../../../../resident/src/words/markdown'

export const schema = new Schema({
  nodes: {
    doc: { content: 'block+' },
    paragraph: {
      group: 'block',
      content: 'inline*',
      attrs: { isApart: { default: false } }, // an empty line stands before it
      parseDOM: [{ tag: 'p', getAttrs: (p) => ({ isApart: p.className === 'apart' }) }],
      toDOM: (node) => ['p', { class: node.attrs.isApart ? 'apart' : null }, 0],
    },
    heading: {
      group: 'block',
      content: 'text*',
      defining: true,
      attrs: { level: { default: 1 } },
      parseDOM: [{ tag: 'h1, h2, h3, h4, h5, h6' }],
      toDOM: () => ['h2', 0],
    },
    ...tableNodes({ tableGroup: 'block', cellContent: 'paragraph+', cellAttributes: {} }),
    text: { group: 'inline' },
    line_break: { group: 'inline', inline: true, leafText: () => '\n', parseDOM: [{ tag: 'br' }], toDOM: () => ['br'] },
  },
})

const newLine = (type: string, words: string, attrs = {}): Node =>
  schema.node(type, attrs, words ? schema.text(words) : [])

export function newTable(rows: string[][]): Node {
  const newCell = (words: string): Node => schema.node('table_cell', null, newLine('paragraph', words))
  return schema.node(
    'table',
    null,
    rows.map((row) => schema.node('table_row', null, row.map(newCell))),
  )
}

export function parseText(text: string): Node {
  const nodes = blocksOf(text).flatMap(({ words, level, rows }, i, all) => {
    if (rows) return newTable(rows)
    if (level) return newLine('heading', words, { level })
    return words ? newLine('paragraph', words, { isApart: all[i - 1]?.words === '' }) : []
  })
  if (!nodes.at(-1)?.isTextblock) nodes.push(newLine('paragraph', ''))
  return schema.node('doc', null, nodes)
}

/** The stored format has no merged cells: the first of them keeps the words, and the others stay empty. */
function formatTable(table: Node): string {
  const { map, width, height } = TableMap.get(table)
  const cells = map.map((position, i) => {
    const cell = position && map.indexOf(position) === i && table.nodeAt(position)
    return cell ? cell.textBetween(0, cell.content.size, ' ', ' ').replace(/\s+/g, ' ').replace(/\|/g, '｜').trim() : ''
  })
  const rows = Array.from({ length: height }, (_, n) => `|${cells.slice(n * width, (n + 1) * width).join('|')}|`)
  return [rows[0], '|-'.repeat(width) + '|', ...rows.slice(1)].join('\n')
}

export function formatText(doc: Node): string {
  const parts = doc.children.map((node) => {
    if (!node.isTextblock) return `\n${formatTable(node)}\n`
    const words = node.textContent.replace(/\u00a0/g, ' ')
    if (node.attrs.level && words.trim()) return `\n${'#'.repeat(node.attrs.level)} ${words}`
    return (node.attrs.isApart ? '\n' : '') + words
  })
  return parts
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .replace(/^\n+|\n+$/g, '')
}

/** Writes out the numbers and bullets of pasted lists, and says what a notice cannot keep. */
export function preparePaste(html: string): { html: string; losses: string[] } {
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  body.querySelectorAll('li').forEach((item) => {
    const list = item.parentElement!
    const place = Array.from(list.querySelectorAll(':scope > li')).indexOf(item)
    const line = item.querySelector(':scope > p') ?? item
    line.prepend(list.tagName === 'OL' ? `${Number(list.getAttribute('start') ?? 1) + place}. ` : '● ')
  })
  // Word's bullet is a letter in a symbol font.
  body.querySelectorAll('[style*="mso-list:Ignore" i]').forEach((marker) => {
    const isBullet = marker.closest('[style*="Wingdings"], [style*="Symbol"]')
    marker.textContent = (isBullet ? '●' : marker.textContent!.trim()) + ' '
  })
  const losses: string[] = []
  if (body.querySelector('img')) losses.push('图片没有贴进来，请作为附件上传。')
  if (body.querySelector('s, strike, del, [style*="line-through"]')) losses.push('划掉的文字成了普通文字，请核对。')
  if (body.querySelector('[rowspan]:not([rowspan="1"]), [colspan]:not([colspan="1"])'))
    losses.push('合并的单元格会被拆开，内容留在第一格，请核对。')
  return { html: body.innerHTML, losses }
}
