// Keeps a door such as 1栋1单元501 on one line wherever a template shows a value, also inside a sentence.
// Only markup is added, so the characters on the page stay the same. A component would cost WeChat an instance for
// each text, and cannot stand inside <text>.
import { baseParse, NodeTypes, type ElementNode, type RootNode, type TemplateChildNode } from '@vue/compiler-core'
import { sourceOf } from './roles'

const isText = (node?: TemplateChildNode) => node?.type === NodeTypes.TEXT || node?.type === NodeTypes.INTERPOLATION

function toExpression(node: TemplateChildNode): string {
  if (node.type === NodeTypes.INTERPOLATION) return `(${sourceOf(node.content)})`
  return node.type === NodeTypes.TEXT ? JSON.stringify(node.content) : ''
}

/** Returns the markup for adjacent texts and values. The outer element keeps them one item of a flex container. */
function markDoors(texts: TemplateChildNode[]): TemplateChildNode[] {
  if (texts.every((text) => text.type === NodeTypes.TEXT)) return texts
  const values = texts.map(toExpression).join().replace(/&/g, '&amp;').replace(/"/g, '&quot;')
  const markup =
    process.env.UNI_PLATFORM === 'h5'
      ? `<component :is="$DoorText" :values="[${values}]" />`
      : `<template v-for="(shown, only) in [$splitAtDoors([${values}])]" :key="only">` +
        '<template v-if="!shown.pieces">{{ shown.text }}</template>' +
        '<text v-else><text v-for="(piece, at) in shown.pieces" :key="at" :style="piece.style">' +
        '{{ piece.text }}</text></text></template>'
  return baseParse(markup).children
}

function rewrite(parent: RootNode | ElementNode) {
  const children: TemplateChildNode[] = []
  let texts: TemplateChildNode[] = []
  for (const child of parent.children) {
    if (isText(child)) {
      texts.push(child)
      continue
    }
    if (child.type === NodeTypes.ELEMENT) rewrite(child)
    children.push(...markDoors(texts), child)
    texts = []
  }
  parent.children = [...children, ...markDoors(texts)]
}

/** A transform for Vue's compiler. It follows addRoles, which reads the texts as they were written. */
export function keepDoorsWhole(node: RootNode | TemplateChildNode): void {
  if (node.type === NodeTypes.ROOT) rewrite(node)
}
