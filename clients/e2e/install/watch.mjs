// What a journey counts of a clerk's work: her clicks, and the pages that she opens.

/** Calls `report` for each click on the page, also after a reload. */
export async function watchClicks(page, report) {
  await page.exposeFunction('reportClick', report)
  await page.addInitScript(() => globalThis.addEventListener('pointerdown', () => globalThis.reportClick(), true))
}

/** Adds the path of each page of the console that is opened to a set. */
export function watchPaths(page, visited) {
  page.on('framenavigated', (frame) => visited.add(new URL(frame.url()).hash.replace(/^#|\?.*/g, '')))
}
