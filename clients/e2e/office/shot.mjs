// Pictures of pages as a role sees them: node office/shot.mjs ROLE FOLDER '#/today' '#/motions' …
import { open, BASE } from '../browser.mjs'
const [role, folder, ...pages] = process.argv.slice(2)
const { browser, page, seen } = await open({ width: 1366, height: 650 })
await page.goto(`${BASE}/office/?demo=${role}`)
await page.waitForSelector('.nav', { timeout: 60000 })
for (const [i, address] of pages.entries()) {
  await page.goto(`${BASE}/office/${address}`)
  await page.waitForTimeout(2500)
  await page.screenshot({ path: `${folder}/${i}.png` })
}
console.log(seen.errors.slice(0, 20).join('\n'), seen.outside.join('\n'))
await browser.close()
