// Photos, recordings and documents, and each way in which they fail.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { drawPhoto, heldUpright, noteUploads } from './photos.mjs'
import * as made from './renewal-world.mjs'
import { ask, BASE, office, phone } from './world.mjs'

const { units, homes } = await makeEstate(await office(), '协议')
const plan = await made.liftPlan({ unit: units[0], homes })
const owner = await made.payerOf(plan, 0)
const asOwner = (method, path, body) => ask(method, path, body, owner.token)
const linkTo = async (path) => BASE + (await asOwner('POST', '/file-links', { paths: ['/api/v1' + path] })).items[0].url

async function choose(p, files) {
  const [camera] = await Promise.all([p.page.waitForEvent('filechooser'), p.tap('拍张照片')])
  await camera.setFiles(files)
}

/** Hands the report in, and returns the shape and two corners of each stored photo. */
async function handIn(p) {
  await p.sees('传好了')
  await p.page
    .getByText(/正在传|等着传/)
    .first()
    .waitFor({ state: 'detached' })
  const [answer] = await Promise.all([p.page.waitForResponse('**/api/v1/complaints'), p.tap(/^交上去$/)])
  const { id, files } = await asOwner('GET', '/complaints/' + (await answer.json()).id)
  const describe = async (src) => {
    const image = await createImageBitmap(await (await fetch(src)).blob())
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
    context.drawImage(image, 0, 0)
    const colourAt = (y) => [...context.getImageData(image.width - 9, y, 1, 1).data].map((c) => +(c > 240)).join('')
    const [top, bottom] = [colourAt(9), colourAt(image.height - 9)]
    return { upright: image.height > image.width, redTopRight: top === '1001', whiteBelow: bottom === '1111' }
  }
  return Promise.all(files.map(async (f) => p.page.evaluate(describe, await linkTo(`/complaints/${id}/files/${f.id}`))))
}

test('photos are shrunk upright; a broken one is named, one is removed, and only the lost one is sent again', async (t) => {
  const p = await phone(t, owner.openid)
  const photo = heldUpright(await drawPhoto(p.page, { width: 2400, height: 1800 }))
  const png = await drawPhoto(p.page, { width: 1200, height: 900, type: 'image/png' })
  assert.ok(photo.buffer.length > 1e6 && png.buffer.length > 1e6)
  let sent = 0
  await p.page.route('**/api/v1/files', (r) => ++sent > 1 && (sent === 3 ? r.abort() : r.continue())) // the first hangs
  await noteUploads(p.page)
  await p.go('report/say')
  await choose(p, [png, { ...photo, buffer: Buffer.from('no picture') }, photo, png])
  await p.sees('等着传')
  await p.sees('有1张照片打不开')
  await p.tap('知道了')
  await p.sees(/正在传 \d+%/)
  await p.button('不要这张').dblclick({ delay: 40 })
  await p.tap('没传上，点这里')
  assert.deepEqual(await handIn(p), [
    { upright: true, redTopRight: true, whiteBelow: false },
    { upright: false, redTopRight: false, whiteBelow: true },
  ])
  const sizes = await p.page.evaluate(() => window.uploads)
  assert.ok(sizes.length === 4 && Math.max(...sizes) < 1e6, String(sizes))
})

test('a browser that ignores how the camera was held leaves the turning to the server', async (t) => {
  const p = await phone(t, owner.openid)
  const photo = await drawPhoto(p.page, { width: 1800, height: 1350 })
  await p.go('report/say')
  await p.settled()
  await p.page.evaluate(
    (unturned) => {
      const { set, get } = Object.getOwnPropertyDescriptor(HTMLImageElement.prototype, 'src')
      Object.defineProperty(HTMLImageElement.prototype, 'src', {
        get,
        set() {
          set.call(this, unturned)
        },
      })
      CSS.supports = () => false
    },
    'data:image/jpeg;base64,' + photo.buffer.toString('base64'),
  )
  await choose(p, heldUpright(photo))
  assert.deepEqual(await handIn(p), [{ upright: true, redTopRight: true, whiteBelow: false }])
})

test('an upload is given up only when it stands still', async (t) => {
  const p = await phone(t, owner.openid)
  await p.page.clock.install()
  await p.go('report/check')
  await p.settled()
  await p.page.evaluate(() => {
    const { send } = XMLHttpRequest.prototype
    XMLHttpRequest.prototype.send = function (body) {
      if (body instanceof FormData) window.upload = this.upload
      else send.call(this, body)
    }
  })
  await choose(p, await drawPhoto(p.page, { width: 400, height: 300 }))
  await p.page.waitForFunction(() => window.upload)
  for (const loaded of [20, 40, 60, 80]) {
    await p.page.evaluate((e) => window.upload.dispatchEvent(new ProgressEvent('progress', e)), { loaded, total: 100 })
    await p.page.clock.fastForward(30_000)
    await p.sees(`正在传 ${loaded}%`)
  }
  await p.page.clock.fastForward(60_000)
  await p.sees('没传上，点这里')
})

test('the microphone is released after a failure, on leaving the page, and after a minute', async (t) => {
  const p = await phone(t, owner.openid)
  await p.page.clock.install()
  await p.page.addInitScript(() => {
    const { start } = MediaRecorder.prototype
    window.recorders = []
    MediaRecorder.prototype.start = function () {
      if (window.recorders.push(this) === 1) throw new DOMException('no encoder', 'NotSupportedError')
      this.addEventListener('dataavailable', ({ data }) => (this.heard ||= data.size > 200))
      start.call(this, 100)
    }
  })
  const released = () => p.page.waitForFunction(() => window.recorders.every((r) => !r.stream.active))
  async function speak(button) {
    await p.page.clock.fastForward(1000) // no double tap
    await p.tap(button)
    await p.page.waitForFunction(() => window.recorders.some((r) => r.stream.active && r.heard))
  }
  await p.go('home/index')
  await p.tap('反映问题')
  await p.tap('按一下，说话')
  await p.sees('录不了音')
  await released()

  await speak('按一下，说话')
  await p.page.evaluate(() => window.recorders.at(-1).dispatchEvent(new Event('error')))
  await p.tap('知道了')
  await released()

  await speak('按一下，说话')
  await p.page.goBack()
  await released()

  await p.tap('反映问题')
  await speak('按一下，说话')
  assert.ok(!p.seen.calls.includes('POST /api/v1/files'))
  await p.tap('我来打字')
  await released()
  await p.sees('录音已经传上去了')
  await p.tap('不要这段录音')

  await speak('说几句')
  await p.page.clock.fastForward(60_000)
  await released()
  await p.sees('录音已经传上去了')
})

test('a signed link shows its picture on another origin, where other answers stay blocked', async (t) => {
  const other = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end('<p>'))
  await once(other.listen(0, '127.0.0.1'), 'listening')
  t.after(() => other.close())
  const { page } = await phone(t, owner.openid)
  await page.goto(`http://localhost:${other.address().port}/`)
  const loads = (src) =>
    Object.assign(new Image(), { src })
      .decode()
      .then(
        () => true,
        () => false,
      )
  assert.equal(await page.evaluate(loads, await linkTo('/me/files/' + (await made.uploadPicture(owner.token)))), true)
  assert.equal(await page.evaluate(loads, BASE + '/phone/static/share-card.png'), false)
})

test('a document opens inside a tap; a failed download and a blocked window are explained', async (t) => {
  const p = await phone(t, owner.openid)
  await p.page.addInitScript(() => (window.open = () => ((window.openedIn = window.event?.type), null)))
  await p.page.route('**/agreement.pdf?*', (r) => r.fulfill({ status: 502 }), { times: 1 })
  await p.go('text/paper?plan=' + plan.id)
  await p.tap('打印用的文件')
  await p.sees('文件没有下载下来')
  await p.page.route('**/agreement.pdf?*', (r) => r.fulfill({ status: 503 }), { times: 1 }) // tried again by itself
  for (const words of ['知道了', '打印用的文件', /^打开$/]) await p.tap(words)
  await p.sees('新窗口没有打开')
  assert.equal(await p.page.evaluate(() => window.openedIn), 'click')
  const [file] = await Promise.all([p.page.waitForEvent('download'), p.tap('在这里看')])
  assert.equal(file.suggestedFilename(), 'agreement.pdf')
})
