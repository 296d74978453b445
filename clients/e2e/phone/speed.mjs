// Prints how long a resident waits at 1 Mbit/s and 300 ms: node phone/speed.mjs, with BASE naming a running demo.
// docs/operate/speed.md explains the method. ROUNDS sets the number of rounds.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { launch, open } from '../browser.mjs'
import { drawPhoto, noteUploads } from './photos.mjs'
import { ask, BASE, openMotion, ownerBound } from './world.mjs'

const ROUNDS = Number(process.env.ROUNDS ?? 5)
const LINE = { offline: false, latency: 300, downloadThroughput: 125_000, uploadThroughput: 125_000 }
const PHOTO_BYTES = 5_700_000
const browser = await launch()
const motion = await openMotion()
const owner = await ownerBound(motion.id)

// The baseline's server reads any body, and answers with as many bytes as the path says.
const bare = createServer((request, response) =>
  request.resume().on('end', () => response.end(Buffer.alloc(Number(request.url.slice(1)) || 1, ' '))),
)
await once(bare.listen(0, '127.0.0.1'), 'listening')

/** Runs `work` on a phone with an empty cache and no token. */
async function onSlowPhone(work) {
  const { context, page } = await open({ width: 390, height: 844 }, { hasTouch: true }, browser)
  page.setDefaultTimeout(120_000)
  await page.addInitScript((person) => localStorage.setItem('gongdi.person', JSON.stringify(person)), owner.openid)
  const session = await context.newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', LINE)
  return work(page).finally(() => context.close())
}

async function openBallot(page) {
  await page.goto(`${BASE}/phone/#/pages/door/index?scene=m:${motion.id}`, { waitUntil: 'commit' })
  const shown = await page.waitForFunction(() => {
    if (!document.querySelector('.choice')?.offsetParent) return false
    const bytes = performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)
    return { ms: performance.now(), down: bytes, up: 0 }
  })
  return shown.jsonValue()
}

async function sendComplaint(page, photo) {
  const button = (words) => page.locator('uni-button:visible:not(.off)', { hasText: words }).first()
  await noteUploads(page)
  await page.goto(`${BASE}/phone/#/pages/report/say`)
  const [camera] = await Promise.all([page.waitForEvent('filechooser'), button('拍张照片').tap()])
  await page.evaluate(() => addEventListener('change', (event) => (window.chosenAt ??= event.timeStamp), true))
  await camera.setFiles([photo, photo])
  await page.locator('textarea:visible').fill('楼道的灯坏了')
  await page.getByText('传好了').nth(1).waitFor()
  const [answer] = await Promise.all([page.waitForResponse('**/api/v1/complaints'), button(/^交上去$/).tap()])
  await page.waitForFunction(() => document.body.textContent.includes('一步一步'))
  const [ms, sizes] = await page.evaluate(() => [performance.now() - window.chosenAt, window.uploads])
  assert.equal((await ask('GET', '/complaints/' + (await answer.json()).id, undefined, owner.token)).files.length, 2)
  return { ms, down: 0, up: sizes[0] + sizes[1] }
}

/** Times one bare request that moves these bytes. */
const moveBytes = (bytes) =>
  onSlowPhone(async (page) => {
    await page.goto(`http://127.0.0.1:${bare.address().port}/`)
    return page.evaluate(async ({ down, up }) => {
      const start = performance.now()
      await (await fetch('/' + down, { method: 'POST', body: new Blob([new Uint8Array(up)]) })).blob()
      return performance.now() - start
    }, bytes)
  })

const seconds = (ms) => (ms / 1000).toFixed(1)

async function measure(name, work) {
  const rounds = []
  for (let i = 0; i < ROUNDS; i++) rounds.push(await onSlowPhone(work))
  const median = rounds.sort((a, b) => a.ms - b.ms)[ROUNDS >> 1]
  const baseline = await moveBytes(median)
  console.log(`${name}: ${seconds(median.ms)} s (${seconds(rounds[0].ms)}–${seconds(rounds.at(-1).ms)})`)
  console.log(`  its ${Math.round((median.up + median.down) / 1000)} kB in one bare request: ${seconds(baseline)} s`)
}

await measure('ballot after a cold start, aim 4 s', openBallot)
const photo = await onSlowPhone(async (page) => {
  for (let quality = 0.88; ; quality += 0.01) {
    const drawn = await drawPhoto(page, { quality })
    if (drawn.buffer.length >= PHOTO_BYTES) return drawn
  }
})
const { length } = photo.buffer
await measure(`complaint with two photos of ${(length / 1e6).toFixed(1)} MB, aim 20 s`, (page) =>
  sendComplaint(page, photo),
)
console.log(`  both photos unshrunk in one bare request: ${seconds(await moveBytes({ down: 0, up: 2 * length }))} s`)
await browser.close()
bare.close()
