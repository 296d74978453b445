// WeChat lifts a page only until the cursor touches the keyboard, which then covers the rest of the field.
import { NodeTypes, type RootNode, type TemplateChildNode } from '@vue/compiler-core'
import { FIELDS, setDefault } from './roles'

const CURSOR_SPACING = '120' // px: the rest of a textarea below its first line

/** A transform for Vue's compiler that keeps every field above the keyboard. */
export function addCursorSpacing(node: RootNode | TemplateChildNode): void {
  if (process.env.UNI_PLATFORM === 'h5' || node.type !== NodeTypes.ELEMENT) return
  if (FIELDS.includes(node.tag)) setDefault(node, 'cursor-spacing', CURSOR_SPACING)
}
