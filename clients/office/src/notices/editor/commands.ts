// What the toolbar and the keys do. A list is lines that begin with their numbers, as in the stored text.
import { setBlockType } from 'prosemirror-commands'
import { Plugin, TextSelection, type Command } from 'prosemirror-state'
import { newTable, schema } from './format'

const NUMBER = /^(\d{1,3})\. /

export const toggleHeading: Command = (state, dispatch) => {
  const { heading, paragraph } = schema.nodes
  return setBlockType(state.selection.$from.parent.type === heading ? paragraph : heading)(state, dispatch)
}

export const toggleList: Command = ({ doc, selection, tr }, dispatch) => {
  const isList = NUMBER.test(selection.$from.parent.textContent)
  let count = 0
  doc.nodesBetween(selection.from, selection.to, (node, position) => {
    if (!node.isTextblock) return
    const start = tr.mapping.map(position + 1)
    tr.delete(start, start + (NUMBER.exec(node.textContent)?.[0].length ?? 0))
    if (!isList) tr.insert(start, schema.text(`${++count}. `))
  })
  dispatch?.(tr)
  return true
}

/** Enter at the end of a list begins the next item, or ends the list if this one is empty. */
export const continueList: Command = ({ doc, selection: { $from, empty }, tr }, dispatch) => {
  const line = $from.parent.textContent
  const found = NUMBER.exec(line)
  if (!found || !empty || $from.pos < $from.end() || $from.parent.type !== schema.nodes.paragraph) return false
  if (NUMBER.test(doc.nodeAt($from.after())?.textContent ?? '')) return false
  if (line === found[0]) tr.delete($from.start(), $from.end())
  else tr.split($from.pos, 1, [{ type: schema.nodes.paragraph }]).insertText(`${Number(found[1]) + 1}. `)
  dispatch?.(tr.scrollIntoView())
  return true
}

export const insertTable: Command = ({ selection: { $to }, tr }, dispatch) => {
  const at = $to.depth ? $to.after(1) : $to.pos
  tr.insert(at, newTable(Array(3).fill(['', ''])))
  dispatch?.(tr.setSelection(TextSelection.near(tr.doc.resolve(at))).scrollIntoView())
  return true
}

/** Selects the first place where some words stand. */
export const selectWords =
  (words: string): Command =>
  ({ doc, tr }, dispatch) => {
    doc.descendants((node, position) => {
      const at = position + (node.text?.indexOf(words) ?? -1)
      if (at >= position && !tr.selectionSet) tr.setSelection(TextSelection.create(doc, at, at + words.length))
    })
    dispatch?.(tr)
    return tr.selectionSet
  }

/** Keeps a line to write in below a table. */
export const lastLine = new Plugin({
  appendTransaction: (_, __, { doc, tr }) =>
    doc.lastChild!.isTextblock ? null : tr.insert(doc.content.size, schema.node('paragraph')),
})
