// A phone with WeChat: runs the built mini-program without a browser's globals, on WeChat's own component
// framework (render.cjs) and a strict `wx` (wx.cjs), and taps what its pages show.
const fs = require('node:fs')
const path = require('node:path')
const vm = require('node:vm')
const { mount, register } = require('./render.cjs')
const { findFailure, makeSpeechPlugin, makeWx } = require('./wx.cjs')

const mostData = 256 * 1024 // characters of one setData: more is slow on an old phone
const longTimer = 5000 // milliseconds from which a timer waits for `skipAhead`
const oldLanguage = `delete globalThis.Intl; delete globalThis.WeakRef
  for (const m of ['at', 'findLast', 'findLastIndex', 'toReversed', 'toSorted', 'toSpliced', 'with']) delete Array.prototype[m]
  for (const m of ['at', 'replaceAll']) delete String.prototype[m]`
const scripts = new Map() // by file

const wordsOf = (n) => n.words ?? n.children.map(wordsOf).join('')
const every = (nodes) => nodes.flatMap((n) => [n, ...every(n.children ?? [])])
const pause = (ms) => new Promise((done) => setTimeout(done, ms))

/** readApp returns all pages, and the function that names the sub-package of a file: '' for the main package. */
function readApp(root) {
  const { pages, subPackages = [] } = JSON.parse(fs.readFileSync(root + '/app.json'))
  return {
    pages: [...pages, ...subPackages.flatMap((sub) => sub.pages.map((page) => `${sub.root}/${page}`))],
    packageOf: (file) => subPackages.find((sub) => file.startsWith(path.join(root, sub.root, '/')))?.root ?? '',
  }
}
exports.readApp = readApp

/** boot loads the program into a context of its own, and returns the function that registers a page. */
function boot(root, globals, { chosen, faults, onSend }) {
  const modules = {}
  const ids = {}
  let app, definition
  const complain = (...words) => faults.push('said: ' + words.map((w) => w?.stack ?? String(w)).join(' ').slice(0, 400))
  const context = vm.createContext(
    {
      ...globals,
      console: { log() {}, info() {}, warn: complain, error: complain },
      __wxConfig: {},
      getApp: () => app,
      App: (options) => (app = options),
      Behavior: (behavior) => behavior,
      Component: (options) => (definition = options),
      Page() {},
      requirePlugin(name) {
        if (!JSON.parse(fs.readFileSync(root + '/app.json')).plugins?.[name]) throw new Error('undeclared: ' + name)
        return makeSpeechPlugin({ chosen, faults })
      },
    },
    { codeGeneration: { strings: false, wasm: false } },
  )
  vm.runInContext(oldLanguage, context)
  context.global = context

  const { packageOf } = readApp(root)
  function reach(from, to) {
    if (!['', packageOf(from)].includes(packageOf(to))) faults.push(`${from} needs ${to} of another sub-package`)
    return to
  }
  function load(file) {
    if (modules[file]) return modules[file].exports
    const module = (modules[file] = { exports: {} })
    const source = () => `(function(require,module,exports){${fs.readFileSync(file, 'utf8')}\n})`
    if (!scripts.has(file)) scripts.set(file, new vm.Script(source(), { filename: file }))
    const need = (id) => load(reach(file, path.resolve(path.dirname(file), id.endsWith('.js') ? id : id + '.js')))
    scripts.get(file).runInContext(context)(need, module, module.exports)
    return module.exports
  }
  /** Data goes to the screen as JSON. */
  function watchData(at, instance) {
    const { setData } = instance
    instance.setData = (changes, done) => {
      const text = JSON.stringify(changes)
      onSend(text.length)
      if (text.length > mostData) faults.push(`${at} sends ${text.length} characters at once`)
      setData(JSON.parse(text), done)
    }
  }
  function define(at) {
    if (ids[at]) return ids[at]
    load(`${root}/${at}.js`)
    const own = definition
    const { usingComponents = {} } = JSON.parse(fs.readFileSync(`${root}/${at}.json`))
    for (const [tag, use] of Object.entries(usingComponents)) {
      const used = use.startsWith('/') ? use.slice(1) : path.posix.join(path.posix.dirname(at), use)
      reach(path.join(root, at), path.join(root, used))
      usingComponents[tag] = define(used)
    }
    return (ids[at] = register(root, at, own, usingComponents, (instance) => watchData(at, instance)))
  }
  load(root + '/app.js')
  app.onLaunch?.({})
  app.onShow?.({})
  return { define }
}

/** makeRouter keeps the stack of pages. Parameters reach a page as they stand in the address: not decoded. */
function makeRouter(root, stack, define) {
  const { pages } = readApp(root)
  function close() {
    const page = stack.pop()
    page.instance.onUnload?.()
    page.detach()
  }
  const open = (leave) => ({ url }) => {
    const [route, query = ''] = url.replace(/^\//, '').split('?')
    if (!pages.includes(route)) throw new Error('no page ' + url)
    leave()
    if (stack.length === 10) throw new Error('more than ten pages')
    const page = mount(define(route))
    page.instance.route = route
    stack.push(page)
    page.attach()
    page.instance.onLoad(Object.fromEntries(query.split('&').filter(Boolean).map((part) => part.split('='))))
    page.instance.onShow?.()
  }
  return {
    navigateTo: open(() => stack.at(-1).instance.onHide?.()),
    redirectTo: open(close),
    reLaunch: open(() => {
      while (stack.length) close()
    }),
    navigateBack() {
      close()
      stack.at(-1).instance.onShow?.()
    },
  }
}

/** start runs the program in `root`; `answer` stands for the server, `chosen` for what somebody allows or picks. */
exports.start = (root, { answer, chosen = {} }) => {
  const [faults, calls, stack, stored, waiting] = [[], [], [], new Map(), new Set()]
  const state = { tapped: false, hasAgreed: false, online: true, listeners: new Set() }
  let mostSent = 0
  const router = makeRouter(root, stack, (at) => define(at))
  const globals = {
    wx: makeWx({ answer, chosen, faults, calls, stored, state, router }),
    getCurrentPages: () => stack.map((page) => page.instance),
    setTimeout: (f, ms) => (ms >= longTimer ? (waiting.add(f), f) : setTimeout(f, ms)),
    clearTimeout: (timer) => waiting.delete(timer) || clearTimeout(timer),
  }
  const { define } = boot(root, globals, { chosen, faults, onSend: (size) => (mostSent = Math.max(mostSent, size)) })

  const screen = () => every(stack.at(-1)?.show() ?? [])
  const buttons = () => screen().filter((n) => n.tag === 'button')
  const fire = (n, type, detail = {}) => n.node.triggerEvent(type, detail, { bubbles: true, composed: true })
  const shielded = () => screen().some((n) => n.classes?.includes('shield'))
  function inTap(handle) {
    state.tapped = true // WeChat's 点击态: only while the tap's own handler runs
    handle()
    state.tapped = false
  }
  async function within(what, look) {
    for (let i = 0; i < 600; i++) {
      const found = look()
      if (found) return found
      await pause(25)
    }
    throw new Error(`no ${what} on: ${phone.words()}\n${faults.join('\n')}`)
  }
  function share(from) {
    const card = stack.at(-1).instance.onShareAppMessage?.({ from })
    if (from === 'menu' && !card) return undefined // the page cannot be shared
    if (!card?.imageUrl || !fs.existsSync(root + card.imageUrl)) faults.push('a share would show a screenshot')
    if (card?.success || card?.fail || card?.complete) faults.push('a share reports no outcome')
    return card
  }
  async function givePhone(button) {
    const denial = !chosen.phone && { errMsg: 'getRealtimePhoneNumber:fail user deny' }
    const failure = findFailure('phone', { chosen, calls, state }) ?? denial
    fire(button, 'getrealtimephonenumber', failure || { code: await chosen.phone() })
  }
  /** checkConsent asks what WeChat's review does: consent in so many words, its texts, and a way to refuse. */
  function checkConsent(button) {
    if (!/^(是，并)?同意条款/.test(wordsOf(button).trim())) faults.push('consent is implied by ' + wordsOf(button))
    for (const words of ['服务协议', '隐私保护', '不同意'])
      if (!phone.buttons().some((label) => label.includes(words))) faults.push('consent is asked without ' + words)
  }
  /** press puts a finger on the innermost words of a button. */
  function press(button) {
    const inner = every(button.children).filter((n) => n.tag).at(-1) ?? button
    const openType = button.attrs.openType ?? ''
    if (openType.startsWith('getPhoneNumber')) faults.push('getPhoneNumber does not promise a current number')
    const agrees = openType.split('|').includes('agreePrivacyAuthorization')
    if (agrees || /(?<!不)同意条款/.test(wordsOf(button))) checkConsent(button)
    if (agrees) state.hasAgreed = true
    phone.taps++
    if (!chosen.hasty) fire(inner, 'touchend') // a hasty finger does not wait out the guard against double taps
    inTap(() => fire(inner, 'tap'))
    if (openType.startsWith('getRealtimePhoneNumber')) return givePhone(button)
    return openType === 'share' ? share('button') : undefined
  }

  const phone = {
    faults,
    calls,
    stored,
    taps: 0, // on the program's own buttons; WeChat's panels are answered by `chosen`
    hasAgreed: () => state.hasAgreed, // to the privacy guide, as WeChat has it
    sent: () => mostSent,
    words: () => (stack.at(-1)?.show() ?? []).map(wordsOf).join('').replaceAll('\u200b', '').trim(),
    /** go opens an address from outside. */
    go(url) {
      const [path] = ('pages/' + url).split('?')
      if (!readApp(root).pages.includes(path)) throw new Error('no page ' + url)
      return router.reLaunch({ url: '/pages/' + url })
    },
    /** scan opens a mini-program code; WeChat hands its scene over encoded. */
    scan: ({ page, scene }) => router.reLaunch({ url: `${page}?scene=${encodeURIComponent(scene)}` }),
    open: (card) => router.reLaunch({ url: card.path }),
    share: () => share('menu'),
    sees: (words) => within(words, () => phone.words().includes(words)),
    settled: () => within('content', () => phone.words() && !phone.words().includes('正在打开')),
    until: within,
    buttons: () => buttons().map((n) => wordsOf(n).trim()),
    /** button finds the first that begins with some words, below the heading `under` if one is named. */
    button(words, under) {
      const nodes = screen()
      const from = under ? nodes.findIndex((n) => n.words?.trim() === under) : 0
      return from < 0 ? undefined : nodes.slice(from).find((n) => n.tag === 'button' && wordsOf(n).trim().startsWith(words))
    },
    async tap(words, under) {
      const usable = (n) => (n && !n.classes.includes('off') && !shielded() ? n : undefined)
      return press(await within('button ' + words, () => usable(phone.button(words, under))))
    },
    shielded,
    icons: () => screen().filter((n) => n.classes?.includes('icon')).map((n) => n.attrs.style),
    /** statusText is the colour of the phone's clock and battery on the open page. WeChat's default is white. */
    statusText() {
      const read = (name) => JSON.parse(fs.readFileSync(`${root}/${name}.json`))
      const style = { ...read('app').window, ...read(stack.at(-1).instance.route) }
      return style.navigationBarTextStyle ?? 'white'
    },
    /** heard returns the pieces that were read aloud. */
    heard: () => calls.filter((call) => call.name === 'play').map((call) => call.src),
    classes: () => screen().flatMap((n) => n.classes ?? []),
    type: (value, i = 0) => fire(screen().filter((n) => ['input', 'textarea'].includes(n.tag))[i], 'input', { value }),
    /** dialog waits for the next dialogue, answers it, and returns its words. */
    async dialog(confirm = true) {
      const box = await within('dialog', () => !shielded() && screen().find((n) => n.classes?.includes('dialog')))
      const parts = every(box.children)
      const words = ['sub', 'lead'].map((name) => wordsOf(parts.find((n) => n.classes?.includes(name))).trim())
      inTap(() => fire(parts.filter((n) => n.tag === 'button').at(confirm ? -1 : 0), 'tap'))
      await pause(0)
      return words.join('：')
    },
    line(isConnected) {
      state.online = isConnected
      for (const listen of [...state.listeners]) listen({ isConnected, networkType: isConnected ? '4g' : 'none' })
    },
    /** emit calls what the program gave to wx.onError or wx.onUnhandledRejection. */
    emit: (name, event) => state[name](event),
    /** loadImage fetches the first picture, as a web view of another origin does, and tells the page how it went. */
    async loadImage(get) {
      const image = await within('picture', () => screen().find((n) => n.tag === 'image'))
      const { ok, headers } = await get(image.attrs.src)
      fire(image, ok && !headers.get('Cross-Origin-Resource-Policy')?.startsWith('same') ? 'load' : 'error')
    },
    /** skipAhead lets the long timers run out. */
    skipAhead() {
      for (const f of [...waiting]) if (waiting.delete(f)) f()
    },
  }
  return phone
}
