// Accessibility checks with axe.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

const source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/**
 * Returns the violations on a page. Axe is loaded once for each document, because its first run is the slowest.
 *
 * @param {import('playwright-core').Page} page
 * @param {import('axe-core').RunOptions & { within?: string }} [options] `within` selects a part of the page
 * @returns {Promise<import('axe-core').Result[]>}
 */
export async function findViolations(page, options = {}) {
  const isLoaded = await page.evaluate(() => 'axe' in globalThis)
  if (!isLoaded) await page.evaluate(source)
  return page.evaluate(async ({ within = globalThis.document, ...rest }) => {
    const { violations } = await globalThis.axe.run(within, { resultTypes: ['violations'], ...rest })
    return violations
  }, options)
}
