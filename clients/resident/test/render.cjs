// WeChat's own compilers (miniprogram-compiler) and component framework (miniprogram-simulate), over jsdom.
const fs = require('node:fs')
const path = require('node:path')
const { JSDOM } = require('jsdom')

const { window } = new JSDOM('<!doctype html><body></body>')
Object.assign(globalThis, { window, document: window.document, CustomEvent: window.CustomEvent })
window.__webview_engine_version__ = 0.02 // what the compiled templates expect of a phone
const compiler = require('miniprogram-compiler')
const simulate = require('miniprogram-simulate')

const maxBuffer = 64 * 2 ** 20
const compiled = new Map() // by folder
let registered = 0

/** compileTemplates compiles every WXML file below `root`, and throws what the compiler refuses. */
function compileTemplates(root) {
  if (!compiled.has(root)) compiled.set(root, new Function(compiler.wxmlToJs(root, { maxBuffer }))())
  return compiled.get(root)
}

/** compileStyles compiles every WXSS file below `root`, and throws what the compiler refuses. */
function compileStyles(root) {
  const files = fs.readdirSync(root, { recursive: true }).filter((f) => f.endsWith('.wxss'))
  // Not through wxssToJs, which drops the compiler's error.
  const names = files.map((f) =>
    f
      .replace(/\.wxss$/, '')
      .split(path.sep)
      .join('/'),
  )
  const result = require('miniprogram-compiler/src/wcsc')(root, names, { maxBuffer })
  if (result instanceof Error) throw result
  return files.length
}

/** The program runs in a context of its own, whose String is not the framework's. */
function withHostType(property) {
  const host = (type) => (type ? globalThis[type.name] : null)
  if (!property || typeof property === 'function') return host(property)
  return { ...property, type: host(property.type), optionalTypes: property.optionalTypes?.map(host) }
}

/** register gives the framework a page or component; `onCreate` sees each instance before the program does. */
function register(root, at, definition, usingComponents, onCreate) {
  const { attached, ready, detached } = definition.lifetimes
  const properties = Object.entries(definition.properties ?? {}).map(([name, p]) => [name, withHostType(p)])
  return simulate.load({
    ...definition,
    id: `component-${++registered}`,
    template: compileTemplates(root)(at + '.wxml'),
    usingComponents,
    properties: Object.fromEntries(properties),
    created() {
      onCreate(this)
      definition.created?.call(this)
    },
    lifetimes: {
      attached() {
        attached?.call(this)
        setTimeout(() => ready?.call(this)) // the simulator would call it only for what is there at first
      },
      detached,
    },
  })
}

/** describe lists what a node shows, as nodes {tag, attrs, classes, node, children} and {words}. */
function describe(node) {
  if (!node.childNodes) return [{ words: node.textContent }]
  const children = (node.__wxSlotChildren ?? []).flatMap(describe)
  if (node.__virtual || !node._vt) return children
  const attrs = Object.fromEntries(node._vt.attrs.map(({ name, value }) => [name, value]))
  const classes = String(attrs.class ?? '').split(/[ ,]/)
  return [{ tag: node._vt.tagName, attrs, classes, node, children }]
}

/** mount makes a page; `show` describes it as it stands. */
function mount(id) {
  const page = simulate.render(id)
  return {
    instance: page.instance,
    attach: () => page.attach(document.createElement('div')),
    detach: () => page.detach(),
    show: () => describe(page._exparserNode),
  }
}

module.exports = { compileStyles, compileTemplates, mount, register }
