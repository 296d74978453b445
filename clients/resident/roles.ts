// Gives every template its ARIA roles and states while it is compiled, and refuses a control that could have none.
// uni-app draws <button> as an element without any, and a wrapper component would not work in WeChat:
// styles do not reach into it, and its events leave the tap. docs/develop/clients.md lists the rules.
import { baseParse, createSimpleExpression, findProp, NodeTypes } from '@vue/compiler-core'
import type { DirectiveNode, ElementNode, RootNode, TemplateChildNode } from '@vue/compiler-core'

export const FIELDS = ['input', 'textarea']
const UNSUPPORTED = ['navigator', 'picker', 'picker-view', 'switch', 'slider', 'radio', 'checkbox', 'label', 'canvas']
const TAPS = ['click', 'tap', 'longpress', 'longtap', 'dblclick', 'touchstart', 'touchend', 'mousedown', 'mouseup']
const CHEVRONS = /[‹›]/g

const isForBrowser = () => process.env.UNI_PLATFORM === 'h5'
const parseElement = (source: string) => baseParse(source).children[0] as ElementNode
export const sourceOf = (expression: DirectiveNode['exp']): string =>
  expression?.type === NodeTypes.SIMPLE_EXPRESSION ? expression.content : ''

/** Returns an attribute, fixed or bound, as an expression; '' if there is none. */
function readAttribute(node: ElementNode, name: string): string {
  const prop = findProp(node, name)
  if (prop?.type === NodeTypes.DIRECTIVE) return sourceOf(prop.exp)
  return prop?.value?.content ? JSON.stringify(prop.value.content) : ''
}

function addDirective(node: ElementNode, name: string, expression: string) {
  const directive = parseElement(`<view ${name}="x" />`).props[0] as DirectiveNode
  node.props.push({ ...directive, exp: createSimpleExpression(expression) })
}

export function setDefault(node: ElementNode, name: string, value: string): void {
  if (!findProp(node, name)) node.props.push(...parseElement(`<view ${name}="${value}" />`).props)
}

function bindDefault(node: ElementNode, name: string, expression: string) {
  if (!findProp(node, name)) addDirective(node, ':' + name, expression)
}

function renameAttribute(node: ElementNode, name: string, newName: string) {
  const prop = findProp(node, name)
  if (prop?.type === NodeTypes.ATTRIBUTE) prop.name = newName
  else if (prop) prop.arg = createSimpleExpression(newName, true)
}

/** Returns an expression that is true while the element has a class; '' if it never has. */
function whenClass(node: ElementNode, name: string): string {
  const classes = readAttribute(node, 'class')
  if (!new RegExp(`['"]([\\w-]+ )*${name}( [\\w-]+)*['"]`).test(classes)) return ''
  return findProp(node, 'class', true) ? `/\\b${name}\\b/.test(${classes})` : 'true'
}

const hasWords = (node: TemplateChildNode): boolean =>
  node.type === NodeTypes.INTERPOLATION ||
  (node.type === NodeTypes.TEXT && /[\p{L}\p{N}]/u.test(node.content)) ||
  (node.type === NodeTypes.ELEMENT && node.children.some(hasWords))

/** Screen.vue watches touches, against double taps; those handlers are no controls. */
const takesTaps = (node: ElementNode) =>
  node.props.some(
    (prop) =>
      prop.type === NodeTypes.DIRECTIVE &&
      prop.name === 'on' &&
      TAPS.includes(sourceOf(prop.arg)) &&
      !/^(noteTap|notePress\(\w+\)|\(\) => \{\})$/.test(sourceOf(prop.exp)),
  )

function findFault(node: ElementNode, inNamed: boolean): string {
  const isField = FIELDS.includes(node.tag)
  const isButton = node.tag === 'button'
  const needsLabel = isField || (isButton && !hasWords(node))
  const classes = node.props.filter((prop) => /^:?class=/.test(prop.loc.source))
  if (UNSUPPORTED.includes(node.tag)) return 'cannot be used by keyboard: use <button> or Choice.vue'
  if (takesTaps(node) && !isButton && !isField) return 'takes taps: make it a <button>'
  if (needsLabel && !readAttribute(node, 'aria-label')) return 'needs an aria-label'
  if (node.tag === 'image' && !inNamed) return 'belongs in a <button>, or in a view with role="img" and an aria-label'
  if (isButton && (classes.length > 1 || readAttribute(node, 'class').includes('{')))
    return 'needs its classes in one string or array'
  return ''
}

/** A screen reader would spell out the › of a link. */
function nameWithoutChevron(node: ElementNode) {
  const parts = node.children.map((child) => {
    if (child.type === NodeTypes.TEXT) return JSON.stringify(child.content)
    return child.type === NodeTypes.INTERPOLATION ? sourceOf(child.content) : ''
  })
  if (parts.includes('') || !parts.join().match(CHEVRONS)) return
  bindDefault(node, 'aria-label', `[${parts.join()}].join('').replace(${CHEVRONS}, '').trim()`)
}

function describeButton(node: ElementNode) {
  setDefault(node, 'role', 'button')
  if (isForBrowser()) setDefault(node, 'tabindex', '0')
  if (whenClass(node, 'off')) bindDefault(node, 'aria-disabled', whenClass(node, 'off'))
  nameWithoutChevron(node)
}

/** In a browser the real field lies inside uni-app's element; platform/keyboard.ts hands the label on. */
function describeField(node: ElementNode) {
  if (!isForBrowser()) return
  addDirective(node, 'v-field-label', readAttribute(node, 'aria-label'))
  node.props.splice(node.props.indexOf(findProp(node, 'aria-label')!), 1)
}

/** A mini-program cannot move the focus to a new screen's question, so there the question is an alert. */
function announceQuestion(node: ElementNode) {
  if (isForBrowser()) setDefault(node, 'aria-live', 'polite')
  else node.children = [{ ...parseElement('<view role="alert"></view>'), children: node.children }]
}

function describeText(node: ElementNode) {
  const isError = whenClass(node, 'now')
  if (whenClass(node, 'ask')) announceQuestion(node)
  if (whenClass(node, 'ask') || (!isError && ['sub', 'part'].some((name) => whenClass(node, name) === 'true'))) {
    setDefault(node, 'role', 'heading')
    setDefault(node, 'aria-level', '2')
  } else if (isError === 'true' || whenClass(node, 'stamp')) {
    setDefault(node, 'role', 'alert')
  } else if (isError) {
    bindDefault(node, 'role', `${isError} ? 'alert' : 'status'`)
  } else if (whenClass(node, 'answers')) {
    setDefault(node, 'role', 'radiogroup')
    setDefault(node, 'aria-label', '选一个')
  }
}

function describe(node: TemplateChildNode, file: string, inNamed: boolean) {
  if (node.type !== NodeTypes.ELEMENT) return
  const fault = findFault(node, inNamed)
  if (fault) throw new Error(`${file}:${node.loc.start.line}: <${node.tag}> ${fault}`)
  const role = readAttribute(node, 'role')
  if (node.tag === 'button') describeButton(node)
  else if (FIELDS.includes(node.tag)) describeField(node)
  else if (node.tag === 'image') setDefault(node, 'aria-hidden', 'true')
  else if (!inNamed && !role) describeText(node)
  if (!isForBrowser()) renameAttribute(node, 'role', 'aria-role')
  for (const child of node.children) describe(child, file, inNamed || node.tag === 'button' || role === '"img"')
}

/** A transform for Vue's compiler. It does its work at the root, before any other has rewritten an element. */
export function addRoles(node: RootNode | TemplateChildNode, { filename }: { filename: string }): void {
  if (node.type === NodeTypes.ROOT) node.children.forEach((child) => describe(child, filename, false))
}
