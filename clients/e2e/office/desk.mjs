// Members of staff at their desks, each with a browser context of their own.
import { after, before } from 'node:test'
import { BASE, launch, open } from '../browser.mjs'

/**
 * Logs a role in at the console, in a context of its own. The console does not preload its other pages there, which
 * would take as long as a journey's own work after each reload; screens.test.mjs and others leave that on.
 */
export async function openDesk(role, launched) {
  const desk = await open({ width: 1366, height: 650 }, {}, launched)
  desk.page.setDefaultTimeout(15_000)
  await desk.page.addInitScript(() => (globalThis.requestIdleCallback = () => 0))
  await desk.page.goto(`${BASE}/office/?demo=${role}`)
  await desk.page.locator('.nav').waitFor()
  await desk.page.waitForURL(/#\/\w/) // else the redirect to the first page may replace the next address
  return desk
}

/**
 * Opens a page of the console anew. It passes through an empty page, or else the page before would stand there for a
 * moment, with links of like names. Only a console that is still at work is reloaded, since it may yet navigate.
 */
export async function showPage({ page, seen }, address) {
  const wasBusy = seen.isBusy()
  const calls = seen.calls.length
  const empty = page.getByText('没有这一页')
  if (!wasBusy) {
    await page.goto(`${BASE}/office/#/nowhere`)
    await empty.waitFor()
  }
  const isAtWork = wasBusy || seen.isBusy() || seen.calls.length > calls
  const url = `${BASE}/office/#${address}`
  if (isAtWork) {
    // The old page must not see the address: it would open a form named there and remove the name before the reload.
    await page.evaluate((url) => globalThis.history.replaceState(null, '', url), url)
    await page.reload()
    return
  }
  await page.goto(url)
  if (address !== '/nowhere') await empty.waitFor({ state: 'detached' })
}

/** Opens a desk for each role, and gives what brings one of them to a page. */
export function deskOf(...roles) {
  const people = {}
  let launched
  before(async () => {
    launched = launch()
    for (const role of roles) people[role] = await openDesk(role, launched)
  })
  after(async () => (await launched)?.close())

  return async function at(role, address) {
    const { page, seen } = people[role]
    await showPage(people[role], address)
    const dialog = page.getByRole('dialog')
    const click = (name) => page.getByRole('button', { name, exact: true }).first().click()
    /** Presses a dialog's own green button, and waits until the server has taken it. */
    const send = async (name) => {
      await dialog.getByRole('button', { name, exact: true }).click()
      await dialog.waitFor({ state: 'detached' })
    }
    return { page, seen, dialog, click, send }
  }
}
