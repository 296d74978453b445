// Every screen as each role sees it: all that its menu names, and what lies
// behind. No accessibility violation, everything by
// keyboard, nothing wider than the window, no call refused, no error, no other host.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { findViolations } from '../axe.mjs'
import { BASE, open } from '../browser.mjs'
import { tooManyCalls } from '../calls.mjs'
import { savePicture } from '../pictures.mjs'
import { makeLongest } from './long.mjs'
import { openMainMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'

const DESK = { width: 1366, height: 650 }
const ZOOMED = { width: 683, height: 384 } // the same window at 200 %
// Screens of several cards ask once for each card; all others four times at most.
const mostCalls = { '/notices/new': 8, '/notices/:id': 5, '/funds': 5, '/motions/:id/draft': 5, '/assemblies/:id/draft': 5, '/motions/:id': 10, '/surveys/:id': 6, '/homes/:id': 5, '/estates/:id': 10, '/lifts/:id': 9, '/funds/lift/:id': 10, '/funds/lift/:id/balances': 11, '/projects/:id': 11 }
const behind = { street: [], community: [], county: [], department: [], admin: [], auditor: [] }

before(async () => {
  const token = await logIn('street')
  const first = async (path) => (await call(token, 'GET', path)).items[0].id
  const [open, closed, estate, home, scheme, notice, survey, project] = await Promise.all(
    ['/motions?status=open', '/motions?status=closed', '/estates', '/properties', '/schemes', '/notices', '/surveys', '/projects'].map(first),
  )
  const lift = (await call(token, 'GET', '/lift-plans')).items[0]
  // A whole estate's vote: the draft of a building's or a stairwell's also asks for the list of those.
  const { items: running } = await call(token, 'GET', '/motions?status=open&page_size=200')
  const original = running.find((m) => m.scope.label === '临江花园' && m.kind === 'ordinary' && m.method === 'yes_no')
  const draft = await call(token, 'POST', `/motions/${original.id}/copy`)
  const assemblies = await Promise.all(['open', 'closed'].map(async (status) => (await call(token, 'GET', '/assemblies?status=' + status)).items.at(-1).id)) // the demo's own
  const agenda = await call(token, 'POST', `/motions/${assemblies[1]}/copy`)
  behind.street = [
    '/assemblies/new', `/assemblies/${agenda.id}/draft`, ...assemblies.map((id) => '/motions/' + id), `/motions/${assemblies[0]}?do=check_papers`,
    `/motions/${open}`, `/motions/${closed}`, `/motions/${draft.id}/draft`, ...['do=enter_scans', 'do=check_papers', 'tab=conflicts', 'tab=receipts', 'tab=details'].map((view) => `/motions/${original.id}?${view}`),
    `/notices/${notice}`, '/meetings', '/content-checks', '/complaints/new', '/complaints/statistics', '/surveys/new', `/surveys/${survey}`, `/surveys/${survey}/doors`,
    '/lifts/new', `/lifts/${lift.unit_id}`, `/lifts/plans/${lift.id}`, '/estates/import', `/estates/${estate}`, `/estates/${estate}/committee`, `/estates/${estate}/phones`, `/homes?estate=${estate}`, '/homes?incomplete=any', `/homes/${home}`,
    '/doubts', '/bindings', '/waiting-answers', '/representations', '/data-requests', '/grid-members', `/schemes/${scheme}`, `/schemes/${scheme}/draft`, '/projects/candidates', `/projects/${project}`,
    `/funds/lift/${lift.id}`, '/funds/bank-list', '/assessments/meetings', '/assessments/visits', '/account', '/parts',
    ...['emergency', 'holidays', 'departments', 'routing', 'publicity', 'agents', 'committees', 'county'].map((section) => '/settings?section=' + section),
    '/lifts/presets', `/funds/lift/${lift.id}/balances`, '/messages', '/inbox', '/complaints/alerts', '/schemes/catalogue', '/assessments/weights',
    ...(await makeLongest(token)),
  ]
})

const hasRouted = () =>
  document.querySelector('#app').__vue_app__.config.globalProperties.$route.path === location.hash.slice(1).split('?')[0]

/** The names of the buttons in a page's head, beside 打印 and 更多. */
function readHeadButtons() {
  const all = [...document.querySelectorAll('main .top .acts button, main .top .acts .button')]
  const own = all.filter((button) => !button.closest('.menu-button, dialog'))
  const named = (isGreen) => own.filter((b) => b.matches('.go') === isGreen).map((b) => b.textContent.trim())
  return { green: named(true), others: named(false) }
}

/**
 * Sends all presses at once, as a held key does, so that the browser need not draw the page after each.
 *
 * @param {import('playwright-core').Page} page
 * @param {number} times
 */
async function pressTab(page, times) {
  await Promise.all(Array.from({ length: times }, () => page.keyboard.down('Tab')))
  await page.keyboard.up('Tab')
}

/** Goes through a screen by Tab: what that does not reach, what shows no focus, and what only a mouse can click. */
async function walkByKeyboard(page) {
  // A list with a place of its own and the sheet of a list of owners have keys within.
  const presses = await page.evaluate(() => {
    const controls = 'a[href], button:enabled, input:enabled:not([type=radio]), select:enabled, textarea:enabled, summary, [tabindex="0"]'
    const walked = new Map()
    const note = ({ target }) => {
      const { outlineStyle, boxShadow } = getComputedStyle(target)
      walked.set(target, outlineStyle !== 'none' || boxShadow !== 'none')
    }
    addEventListener('focusin', note)
    const nameOf = (e) => `${e.tagName} ${e.getAttribute('aria-label') || e.textContent.trim().slice(0, 20)}`
    const isClicked = (e) => Object.getOwnPropertySymbols(e).some((s) => s.description === '_vei' && e[s]?.onClick) // by Vue
    globalThis.endWalk = () => {
      removeEventListener('focusin', note)
      const shown = [...document.querySelectorAll('#app *')].filter((e) => e.checkVisibility({ visibilityProperty: true }))
      return [
        ...shown.filter((e) => e.matches(controls) && e.tabIndex >= 0 && !walked.has(e)).map((e) => 'not reached by Tab: ' + nameOf(e)),
        ...[...walked].filter(([e, seen]) => !seen && e !== document.body).map(([e]) => 'focus not seen: ' + nameOf(e)),
        ...shown.filter((e) => isClicked(e) && !e.closest('a, button, input, label, summary, [tabindex="0"], .sheet')).map((e) => 'only by mouse: ' + nameOf(e)),
      ].slice(0, 5)
    }
    document.activeElement.blur()
    return document.querySelectorAll(controls).length + 7 * document.querySelectorAll('input[type^=date]').length + 20 // each part of a date, and the browser's own
  })
  await pressTab(page, presses)
  return page.evaluate(() => globalThis.endWalk())
}

/** Describes a screen without its data: its buttons, and each kind of element with its parent. */
function describeScreen() {
  const kindOf = (e) => [e.tagName, ...e.classList, ...e.getAttributeNames(), e.matches('button') && e.textContent]
  const kinds = [...document.querySelectorAll('main *')].map((e) => `${kindOf(e.parentElement)} > ${kindOf(e)}`)
  return [...new Set(kinds)].sort().join('\n')
}

const inspected = new Set() // roles share many screens, and axe and the Tab walk take each once

for (const role of Object.keys(behind)) {
  test(`screens of ${role}`, async (t) => {
    const { browser, page, seen } = await open(DESK)
    t.after(() => browser.close())
    const faults = []
    const names = [] // of pictures; several things share a screen
    // The menu asks again each minute, which would count against whatever screen is open then.
    await page.addInitScript(() => {
      const repeat = setInterval
      globalThis.setInterval = (work, ms) => (ms === 60_000 ? 0 : repeat(work, ms))
    })
    await page.goto(`${BASE}/office/?demo=${role}`)
    await page.locator('.nav').waitFor()
    const entries = await page.locator('.nav nav').locator('a, button').count()
    if (entries > 9) faults.push(`the menu has ${entries} entries`)
    const menu = await (await openMainMenu(page)).evaluateAll((links) => links.map((a) => a.getAttribute('href').split('#')[1]))
    for (const address of [...menu, ...behind[role]]) {
      const screen = role + address.replace(/\?.*/, '').replace(/[0-9a-z]{26}/, 'one').replaceAll('/', '-')
      const name = [screen, names.filter((n) => n === screen).length || ''].join('')
      names.push(screen)
      const before = seen.calls.length
      await page.goto(`${BASE}/office/#${address}`)
      await page.waitForFunction(hasRouted) // until then the heading is that of the screen before
      await page.locator('main h1').waitFor()
      await seen.settled()
      faults.push(...tooManyCalls(seen.calls.slice(before), mostCalls[address.replace(/\?.*/, '').replace(/[0-9a-z]{26}/, ':id')] ?? 4).map((f) => `${address}: ${f}`))
      await savePicture(page, name)
      const { green, others } = await page.evaluate(readHeadButtons)
      if (green.length > 1 || others.length > 2) faults.push(`${address}: the head has ${[...green, ...others]}`)
      const description = address + (await page.evaluate(describeScreen))
      const isNew = address === menu[0] || !inspected.has(description) // each role has a menu of its own
      inspected.add(description)
      const violations = isNew ? await findViolations(page) : []
      for (const v of violations) faults.push(`${address}: ${v.id}: ${v.nodes.slice(0, 3).map((n) => n.target).join(' | ')}`)
      for (const [size, viewport] of Object.entries({ zoomed: ZOOMED, desk: DESK })) {
        await page.setViewportSize(viewport)
        const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
        if (over > 0) faults.push(`${address}: ${over} px wider than the window, ${size}`)
        if (size === 'zoomed') await savePicture(page, `${name}-zoomed`)
      }
      if (isNew) for (const fault of await walkByKeyboard(page)) faults.push(`${address}: ${fault}`)
      await seen.settled() // leaving a field can refresh its page, which must not count against the next screen
    }
    t.diagnostic(`${names.length} screens; ${inspected.size} distinct ones of all roles so far`)
    assert.deepEqual([...faults, ...seen.errors, ...seen.outside], [])
  })
}
