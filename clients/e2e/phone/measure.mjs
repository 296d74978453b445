// Measures one screen as somebody of seventy-five meets it.
// Words under 18 px, contrast under 4.5:1, touch areas under their height, whatever sticks out.
export const measure = ({ large }) => {
  const least = { button: 60, link: 56, words: 18, main: large ? 30 : 18 }
  const isMain = (e) => e.matches('.ask, .sub, .lead:not(.small), .choice, .do')
  const light = (c) => {
    const [r, g, b] = c.map((x) => ((x /= 255) <= 0.03928 ? x / 12.92 : ((x + 0.055) / 1.055) ** 2.4))
    return 0.2126 * r + 0.7152 * g + 0.0722 * b
  }
  const colour = (text) => text.match(/[\d.]+/g).map(Number)
  const behind = (e) => {
    for (; e; e = e.parentElement) {
      const c = colour(getComputedStyle(e).backgroundColor)
      if (c.length < 4 || c[3] > 0) return c
    }
    return [255, 255, 255]
  }
  const found = []
  const wide = document.documentElement.clientWidth
  const screens = [...document.querySelectorAll('.phone')].filter((e) => e.offsetParent)
  for (const e of screens.flatMap((s) => [...s.querySelectorAll('*')])) {
    const style = getComputedStyle(e)
    const box = e.getBoundingClientRect()
    if (!box.width || !box.height || style.visibility === 'hidden') continue
    const say = (what, value) => found.push(`${what} ${value}: ${(e.textContent || e.className).trim().slice(0, 20)}`)
    if ([...e.childNodes].some((n) => n.nodeType === 3 && n.textContent.trim())) {
      const size = Math.round(parseFloat(style.fontSize))
      if (size < (isMain(e) ? least.main : least.words)) say('small', size)
      const [a, b] = [light(colour(style.color).slice(0, 3)), light(behind(e).slice(0, 3))]
      const contrast = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05)
      if (contrast < 4.5) say('contrast', contrast.toFixed(2))
      if (!e.closest('.grid-table') && (box.right > wide + 1 || box.left < -1)) say('out', Math.round(box.right))
    }
    const clips = style.overflowY === 'hidden' || e.matches('.foot')
    const over = Math.max(e.scrollHeight - e.clientHeight, e.scrollWidth - e.clientWidth)
    if (clips && over > 3 && e.textContent.trim() && !e.matches('uni-textarea, uni-textarea *, .grid-frame *')) say('cut off by', over)
    if (e.matches('uni-button')) {
      const link = e.matches('.more')
      if (box.height < (link ? least.link : least.button) || box.width < least.link) say('touch', `${Math.round(box.width)}×${Math.round(box.height)}`)
    }
  }
  if (document.documentElement.scrollWidth > wide) found.push('the page is wider than the phone')
  return found
}

/** hiddenAnswers are the answers that a small phone does not show at first, or only behind the button. */
export const hiddenAnswers = () => {
  const foot = [...document.querySelectorAll('.foot')].find((e) => e.offsetParent)
  const answers = [...document.querySelectorAll('.choice:not(.many)')].filter((e) => e.offsetParent)
  // Once one is chosen the button comes first; a list of options scrolls, and says so.
  const shown = (selector) => [...document.querySelectorAll(selector)].some((e) => e.offsetParent)
  if (shown('.page .choice.on, .option')) return []
  const end = foot && getComputedStyle(foot).position === 'sticky' ? foot.getBoundingClientRect().top : innerHeight
  return answers
    .filter((e) => e.getBoundingClientRect().bottom > (foot?.contains(e) ? innerHeight : end) + 1)
    .map((e) => e.textContent.trim())
}

/** coveredAnswers lists the answers to a page's first question that a finger cannot reach without scrolling. */
export const coveredAnswers = () => {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.offsetParent)
  const isList = shown('.option, .page .choice.on').length > 0 // options scroll; a chosen answer has its button
  const groups = [
    [...document.querySelectorAll('.dialog-buttons .do')],
    shown('.foot .do:not(.off), .foot .choice'),
    shown('.foot .danger-answers .tile'), // on a case's page, the emergency numbers come first
    shown('.entry-answers .do').slice(0, 2),
    isList ? [] : shown('.page .choice:not(.many)'),
  ]
  const hasDialog = groups[0].length > 0
  const shield = document.querySelector('.shield')
  const isAt = (e, x, y) => e.contains(document.elementsFromPoint(x, y).find((top) => top !== shield))
  return (hasDialog ? groups[0] : groups.filter((group) => group.length > 1).flat())
    .filter((e) => {
      const { left, width, top, bottom } = e.getBoundingClientRect()
      return [top + 2, bottom - 2].some((y) => !isAt(e, left + width / 2, y))
    })
    .map((e) => e.textContent.trim())
}

/** brokenNumbers lists the numbers that run over the end of a line, although a line could hold them. */
export const brokenNumbers = () => {
  const broken = []
  for (const screen of [...document.querySelectorAll('.phone')].filter((e) => e.offsetParent)) {
    const texts = document.createTreeWalker(screen, NodeFilter.SHOW_TEXT)
    while (texts.nextNode())
      for (const number of texts.currentNode.data.matchAll(/(?<!\w)\d[\d,.:]{0,14}\d(?!\w)/g)) {
        const range = new Range()
        range.setStart(texts.currentNode, number.index)
        range.setEnd(texts.currentNode, number.index + number[0].length)
        if (new Set([...range.getClientRects()].map((line) => Math.round(line.top))).size > 1) broken.push(number[0])
      }
  }
  return broken
}

/** brokenDoors lists the doors, and the first screen's motto, that run over the end of a line. */
export const brokenDoors = () => {
  const whole = /\d+栋\u200b?\d+单元(\u200b?\d+)?|小区的事，大家一起定/g
  const broken = []
  for (const block of [...document.querySelectorAll('.phone, .phone *')].filter((e) => e.offsetParent)) {
    if (!block.textContent.match(whole) || [...block.children].some((child) => child.matches('uni-view'))) continue
    const letters = [] // where each character is, since a door may lie in several elements
    const texts = document.createTreeWalker(block, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) for (let at = 0; at < texts.currentNode.length; at++) letters.push([texts.currentNode, at])
    for (const door of block.textContent.matchAll(whole)) {
      const [first, last] = [door.index, door.index + door[0].length - 1].map((index) => {
        const [node, at] = letters[index]
        const range = new Range()
        range.setStart(node, at)
        range.setEnd(node, at + 1)
        return range.getBoundingClientRect()
      })
      if (last.top - first.top > first.height / 2) broken.push(door[0])
    }
  }
  return [...new Set(broken)]
}

/** hiddenButtons checks, whichever answer is chosen, that the foot's button is in sight and the foot within its third. */
export const hiddenButtons = async ({ choosing }) => {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.offsetParent)
  const faults = new Set()
  for (const answer of [undefined, ...(choosing ? shown('.choice:not(.on):not([role=button])').slice(0, 3) : [])]) {
    answer?.click()
    for (let turn = 0; turn < 3; turn++) await new Promise((done) => setTimeout(done)) // drawn, measured, drawn again
    scrollTo(0, 0)
    for (const button of shown('.foot:not(.last) .do:not(.off):not(.crowded .do ~ .do)'))
      if (button.getBoundingClientRect().bottom > innerHeight + 1) faults.add('below the edge: ' + button.textContent.trim())
    for (const fixed of shown('.foot, .foot *').filter((e) => getComputedStyle(e).position === 'sticky'))
      if (fixed.scrollHeight > innerHeight / 3) faults.add(`the foot takes ${fixed.scrollHeight} px`)
  }
  return [...faults]
}

/**
 * hiddenQuestion lists what one cannot read without scrolling: the question, and a ballot's first sum of money.
 * On a `cramped` screen only a text's first paragraph counts, because a scheme names its works before its sums.
 */
export const hiddenQuestion = ({ cramped } = {}) => {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.offsetParent)
  const fixed = shown('.foot, .foot *').filter((e) => getComputedStyle(e).position === 'sticky')
  const end = Math.min(innerHeight, ...fixed.map((e) => e.getBoundingClientRect().top))
  const texts = shown('.phone:has(.answers) .page .lead').flatMap((e) => [e, ...e.children].flatMap((c) => [...c.childNodes]))
  const sums = texts.flatMap((text) => {
    const sum = (cramped ? /^.*?\d万?元/ : /\d万?元/).exec(text.data ?? '')
    if (!sum) return []
    const range = new Range()
    range.setStart(text, 0)
    range.setEnd(text, sum.index + sum[0].length)
    return range
  })
  return [...shown('.page > .ask').slice(0, 1), ...sums.slice(0, 1)]
    .filter((e) => e.getBoundingClientRect().bottom > end + 1)
    .map((e) => (e.textContent ?? e.toString()).trim())
}

/** typeSizes lists the height of the type of all words on the screen. */
export const typeSizes = () =>
  [...document.querySelectorAll('.phone *')]
    .filter((e) => e.offsetParent && [...e.childNodes].some((n) => n.nodeType === 3 && n.data.trim()))
    .map((e) => [`${e.className} ${e.textContent.trim()}`, Math.round(parseFloat(getComputedStyle(e).fontSize))])

/**
 * setWechatType enlarges text as WeChat does, in a context with `isMobile`, and waits until the page has followed.
 * On iOS a page can override it, on Android it cannot.
 */
export const setWechatType = async ({ percent, android }) => {
  window.wechatType ??= document.head.appendChild(document.createElement('style'))
  window.wechatType.textContent = `${android ? '*' : 'body'} { -webkit-text-size-adjust: ${percent}% !important }`
  // A new observer reports in the next real frame; under a fake clock requestAnimationFrame is only a timer.
  await new Promise((done) => new ResizeObserver((_, observer) => done(observer.disconnect())).observe(document.body))
  for (let turn = 0; turn < 3; turn++) await new Promise((done) => setTimeout(done))
  scrollTo(0, 0)
}

/** misread are the sentences that are read aloud out of the order of sight, or are not on the screen at all. */
export const misread = () => {
  const screen = [...document.querySelectorAll('.phone')].find((e) => e.offsetParent)
  const tool = screen.querySelector('.tool')
  if (tool?.innerText.trim() !== '朗读') return []
  const plain = (words) => words.replace(/[^\p{L}\p{N}]/gu, '')
  tool.click()
  const wordsOf = (n) => (n.nodeType === 3 ? n.data : (n.value ?? [...n.childNodes].map(wordsOf).join('')))
  const shown = plain(wordsOf(screen))
  let at = 0
  const faults = window.said.split('。').filter((sentence) => {
    const found = shown.indexOf(plain(sentence), at)
    if (found >= 0) at = found + plain(sentence).length
    return found < 0
  })
  const head = screen.querySelector('.ask')?.innerText ?? ''
  if (!plain(window.said).includes(plain(head))) faults.push('nothing of ' + head)
  return faults
}
