// Members of staff at their desks, each with a browser of their own.
import { after, before } from 'node:test'
import { BASE, open } from '../browser.mjs'

/** Opens a browser for each role, and gives what brings one of them to a page. */
export function deskOf(...roles) {
  const people = {}
  before(async () => {
    for (const role of roles) {
      people[role] = await open({ width: 1366, height: 650 })
      people[role].page.setDefaultTimeout(15_000)
      await people[role].page.goto(`${BASE}/office/?demo=${role}`)
      await people[role].page.locator('.nav').waitFor()
      await people[role].page.waitForURL(/#\/\w/) // else the redirect to the first page may replace the next address
    }
  })
  after(() => Promise.all(Object.values(people).map(({ browser }) => browser.close())))

  return async function at(role, address) {
    const { page } = people[role]
    await page.goto(`${BASE}/office/#${address}`)
    await page.reload() // else the page before still stands there for a moment, with links of like names
    const dialog = page.getByRole('dialog')
    const click = (name) => page.getByRole('button', { name, exact: true }).first().click()
    /** Presses a dialog's own green button, and waits until the server has taken it. */
    const send = async (name) => {
      await dialog.getByRole('button', { name, exact: true }).click()
      await dialog.waitFor({ state: 'detached' })
    }
    return { page, dialog, click, send }
  }
}
