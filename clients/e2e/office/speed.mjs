// Prints how long a clerk waits: node office/speed.mjs, with BASE naming a running demo.
// A screen is there with the last change that its answers make to it.
import { open, BASE } from '../browser.mjs'
import { goTo, openMainMenu } from './menus.mjs'

const ROUNDS = 5
const { browser, page, seen } = await open({ width: 1366, height: 650 })
await page.addInitScript(() => {
  new MutationObserver(() => (globalThis.changedAt = performance.now())).observe(document, { subtree: true, childList: true, characterData: true })
})
const middle = (times) => Math.round(times.sort((a, b) => a - b)[times.length >> 1])
const changedAt = async () => {
  await seen.settled()
  return page.evaluate(() => globalThis.changedAt)
}

await page.goto(`${BASE}/office/?demo=street`)
await page.locator('.nav').waitFor()
const first = []
for (let i = 0; i < ROUNDS; i++) {
  await page.reload()
  first.push(await changedAt())
}
console.log(`first screen, log-in kept: ${middle(first)} ms`)

const lists = await (await openMainMenu(page)).evaluateAll((links) => links.map((a) => a.textContent.trim().replace(/\d+$/, '')))
for (const name of lists) {
  const times = []
  for (let i = 0; i <= ROUNDS; i++) {
    await goTo(page, name === '设置' ? '导出' : '设置')
    await seen.settled()
    const clicked = await page.evaluate((words) => {
      const link = [...document.querySelectorAll('.nav nav a')].find((a) => a.textContent.includes(words))
      const now = performance.now()
      link.click()
      return now
    }, name)
    times.push((await changedAt()) - clicked)
  }
  console.log(`${name}: first time ${Math.round(times[0])} ms, then ${middle(times.slice(1))} ms`)
}
await browser.close()
