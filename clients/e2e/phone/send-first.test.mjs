// A report is sent at the first tap, whatever it lacks and whatever the line does. The question comes afterwards.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { GAS, inspect, openReporter, typeReport } from './reporter.mjs'
import { ask, BASE } from './world.mjs'

const SEND = /^\s*(同意条款，)?交上去\s*$/
const FILING = '**/api/v1/complaints'
const READING = '**/api/v1/complaint-suggestions'
const UPLOAD = '**/api/v1/files'
const UNSENT = '还没发出去，请打电话'
const cut = (route) => route.abort('internetdisconnected')

/** Holds requests back until the returned function is called. */
async function hold(p, address) {
  let release
  const released = new Promise((done) => (release = done))
  await p.page.route(address, (route) => released.then(() => route.continue()))
  return release
}

async function openAgain(p) {
  // Closing a page ends its interception, and would let a request through that is about to be cut.
  if (!p.page.isClosed()) await p.page.goto('about:blank')
  await p.page.close()
  p.page = await p.context.newPage()
  await p.page.goto(BASE + '/phone/')
}

async function takePhoto(p) {
  const [camera] = await Promise.all([p.page.waitForEvent('filechooser'), p.tap('拍张照片')])
  await camera.setFiles({ name: 'pipe.png', mimeType: 'image/png', buffer: await p.page.screenshot() })
  await p.sees('正在传')
}

test('gas is filed although the browser is closed right after the tap, before any answer', async (t) => {
  const p = await openReporter(t)
  await hold(p, READING)
  await hold(p, FILING)
  await typeReport(p, GAS)
  const [request] = await Promise.all([p.page.waitForRequest(FILING), p.tap(SEND)])
  const underWay = { method: 'POST', headers: request.headers(), body: request.postData() }
  await p.page.close()
  await fetch(request.url(), underWay) // the slow line delivers it
  assert.equal((await p.onlyCase()).danger, 'gas')
  assert.doesNotMatch(underWay.body, /danger/)

  await openAgain(p)
  await p.page.getByText('1件正在办').waitFor()
  await p.page.getByText(UNSENT).waitFor({ state: 'detached' })
  await p.onlyCase()
})

test('offline, gas heads even a home screen that cannot load, and goes up by itself', async (t) => {
  const p = await openReporter(t)
  await typeReport(p, '')
  await p.context.setOffline(true)
  await p.network(false)
  await p.type(GAS)
  await p.tap(SEND)
  for (const words of [UNSENT, '手机没有网', '打 119', '打 120', '打 110']) await p.sees(words)
  await inspect(p, 'unsent')

  await p.context.route('**/api/**', cut)
  await p.context.setOffline(false)
  await openAgain(p)
  await p.page.getByText('您说的：' + GAS).waitFor()
  await inspect(p, 'home')
  await p.page.evaluate(() => localStorage.removeItem('gongdi.seen.home'))
  await openAgain(p)
  await p.page.getByText('社区的系统没有回应').waitFor()
  await p.page.getByText(UNSENT).waitFor()
  await inspect(p, 'home-unloaded')
  assert.deepEqual(await p.cases(), [])

  await p.context.unroute('**/api/**')
  await p.page.getByText('1件正在办').waitFor()
  await p.lacks(/还没发出去/)
  assert.equal((await p.onlyCase()).danger, 'gas')
})

test('two taps make one case and answer nothing; 闻不到 leaves it a danger', async (t) => {
  const p = await openReporter(t)
  const release = await hold(p, FILING)
  await typeReport(p, GAS)
  await Promise.all([p.page.waitForResponse(READING), p.page.locator('textarea').blur()])
  await inspect(p, 'form')
  const { x, y, width, height } = await p.button(SEND).boundingBox()
  await p.button(SEND).dblclick({ delay: 40 })
  await p.sees('正在发，还没有送到')
  await p.sees('先到楼外，再打电话')
  await inspect(p, 'sending')

  await p.page.clock.install()
  await p.page.clock.pauseAt(Date.now() + 5000)
  release()
  await p.sees('已经报给社区和街道')
  await p.page.touchscreen.tap(x + width / 2, y + height / 2) // a late one
  await p.page.clock.resume()
  await p.sees('现在还闻得到煤气味吗？')
  await inspect(p, 'gas')
  await p.lacks(/是以前的事|发送通知/)
  const filed = await p.onlyCase()
  assert.equal(filed.steps.length, 1)

  await p.button('闻不到').dblclick({ delay: 40 })
  await p.sees('您的回答记下了')
  await p.tap('看办到哪一步')
  await p.sees('按急事办，最晚')
  await p.sees('先到楼外，再打电话')
  await inspect(p, 'case')
  const { danger, due_at, steps } = await p.onlyCase()
  assert.deepEqual([danger, due_at, steps.length], ['gas', filed.due_at, 2])
  assert.match(steps[1].text, /闻不到/)
})

test('somebody trapped in a lift is not told to leave; 是以前的事 lowers it and keeps the numbers', async (t) => {
  const p = await openReporter(t)
  await typeReport(p, '电梯里有老人被困住了')
  await p.tap(SEND)
  await p.sees('是以前的事')
  await p.sees('不要扒门')
  await p.lacks(/离开|楼外/)
  await inspect(p, 'lift')
  await p.tap('看办到哪一步')
  await p.sees('一步一步')
  await p.lacks(/离开|楼外/)
  await p.tap('是以前的事')
  await p.tap('真没事了')
  await p.sees('改成按平常的事办')
  await p.sees('打 119')
  await inspect(p, 'past')
  const { danger, suspected_danger } = await p.onlyCase()
  assert.deepEqual([danger, suspected_danger], [undefined, 'lift'])
})

test('a child in a septic tank is reported without a home, a place or a right number', async (t) => {
  const p = await openReporter(t, { bound: false })
  await typeReport(p, '小孩掉进化粪池了')
  await p.tap('可以给我打电话')
  await p.page.getByRole('spinbutton', { name: '您的电话' }).fill('1990000')
  await p.sees('号码还不对')
  await p.tap(SEND)
  for (const words of ['已经报给街道', '不要下井', '打 120', '还没说在哪里，电话没留对', '说不准']) await p.sees(words)
  await inspect(p, 'injury')
  const { danger, text, callable } = await p.onlyCase()
  assert.deepEqual([danger, callable], ['injury', false])
  assert.match(text, /1990000/)
})

test('a photo and a recording that are still under way follow the report', async (t) => {
  const p = await openReporter(t)
  const release = await hold(p, UPLOAD)
  await typeReport(p, GAS)
  await takePhoto(p)
  await p.tap('说几句')
  await p.sees('说完了')
  await p.page.waitForTimeout(1000) // speaks
  await p.tap(SEND)
  await p.sees('已经报给社区')
  await p.sees('还在传')
  release()
  await p.page.getByText('还在传').waitFor({ state: 'detached' })
  const additions = (await p.onlyCase()).steps.filter((step) => step.file_ids.length === 1)
  assert.deepEqual(additions.map((step) => step.text).sort(), ['（补传的录音）', '（补传的照片）'])
  for (const step of additions) assert.equal(step.voice_id, step.text.includes('录音') ? step.file_ids[0] : undefined)
})

test('a photo that is lost with the closed app is named on the home screen', async (t) => {
  const p = await openReporter(t)
  await hold(p, UPLOAD)
  await typeReport(p, '')
  await takePhoto(p)
  await p.tap(SEND)
  await p.sees('还在传，还没有送到')
  await p.sees('打 119')
  await openAgain(p)
  await p.page.getByText('有照片或录音没有交上').waitFor()
})

test('an unsent addition heads the home screen, and arrives once as a danger', async (t) => {
  const p = await openReporter(t)
  const { id } = await ask('POST', '/complaints', { text: '门禁坏了' }, p.token)
  await p.go('report/case?id=' + id)
  await p.tap('补充情况')
  await p.type(GAS)
  await p.page.route('**/messages', cut)
  await p.tap(SEND)
  await p.sees(UNSENT)
  await p.sees('先到楼外')
  await p.go('home/index')
  await p.sees('您补充的：' + GAS)
  await Promise.all([p.context.waitForEvent('response', (r) => r.url().endsWith('/messages')), openAgain(p)])
  const { danger, steps } = await p.onlyCase()
  assert.deepEqual([danger, steps.filter(({ step }) => step === 'message').length], ['gas', 1])
})

test('a refused report keeps its words, and its refusal reaches somebody who has left the page', async (t) => {
  const p = await openReporter(t)
  const refusal = { status: 429, json: { code: 'too_many_requests', detail: '请稍后再试' } }
  await p.page.route(FILING, (route) => route.fulfill(refusal), { times: 1 })
  await typeReport(p, GAS)
  await p.tap(SEND)
  await p.sees(UNSENT)
  await p.tap('回去看看')
  let held
  await p.page.route(FILING, (route) => (held = route))
  await p.tap(SEND)
  await p.tap('返回')
  await p.sees('您说的：' + GAS)
  await p.tap('返回')
  await held.fulfill(refusal)
  await p.sees('您说的没有交上')
  await p.sees('打 119')
})

test('我也遇到 sends typed words that the server has not read, and their danger counts', async (t) => {
  const neighbour = await openReporter(t)
  await ask('POST', '/complaints', { text: '楼道的灯坏了', place: '1栋' }, neighbour.token)
  const p = await openReporter(t)
  await p.page.route(READING, cut)
  await typeReport(p, GAS)
  await p.sees('这样交上去，行吗？')
  await p.tap('我也遇到')
  await p.sees('已经报给社区')
  const { text, danger, progress } = await p.read((await p.cases()).find((c) => !c.joined).id)
  assert.deepEqual([text, danger, progress.danger], [GAS, 'gas', 'gas'])
})
