// The console on a phone of 390×760: today's work, votes and cases are read and acted on.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { savePicture } from '../pictures.mjs'
import { findSideways } from '../sideways.mjs'
import { call, logIn } from './staff.mjs'

const { browser, page, seen } = await open({ width: 390, height: 760 }, { hasTouch: true, isMobile: true })
after(() => browser.close())
await page.addInitScript(() => (globalThis.requestIdleCallback = () => 0)) // no preloading
const token = await logIn('street')
const list = async (path) => (await call(token, 'GET', path)).items
const motions = await list('/motions?status=open&page_size=200')
const running = motions.findLast((m) => m.scope.label === '临江花园' && m.kind === 'ordinary' && m.method === 'yes_no')
const tap = (name) => page.locator('main').getByRole('button', { name, exact: true }).first().tap()

async function assertFits(name) {
  await seen.settled()
  await savePicture(page, 'narrow-' + name)
  assert.deepEqual([...(await page.evaluate(findSideways)), ...seen.errors], [], name)
}

async function show(address, text) {
  await page.goto(`${BASE}/office/#${address}`)
  await page.getByText(text).first().waitFor()
}

test('today’s work fits, and the estates are one tap away', async () => {
  await call(token, 'POST', '/complaints', { text: '楼道扶手松动', estate_id: running.estate_id })
  await page.goto(`${BASE}/office/?demo=street`)
  await page.getByText('近期期限').waitFor()
  await assertFits('today')
  const { x, y, width, height } = await page.getByRole('link', { name: '小区', exact: true }).boundingBox()
  await page.touchscreen.tap(x + width / 2, y + height / 2) // without scrolling
  await page.waitForURL(/#\/estates$/)
})

test('a running vote shows the turnout of its tally, and a door opens in sight', async () => {
  await show('/motions', '参与还差')
  await assertFits('votes')
  await show('/motions/' + running.id, '户已计入')
  await assertFits('vote-steps')
  const { participating } = await call(token, 'GET', `/motions/${running.id}/tally`)
  const readColumn = (name, n) => page.getByRole('table', { name }).locator(`tbody td:nth-child(${n})`).allInnerTexts()
  assert.equal(parseInt(await page.locator('.yard .big-figure').innerText()), participating.heads)
  await tap('更多')
  await page.getByRole('link', { name: '各户和统计' }).tap()
  await page.getByRole('table', { name: '各楼栋参与' }).waitFor()
  const buildings = await readColumn('各楼栋参与', 3)
  assert.equal(
    buildings.reduce((sum, cell) => sum + parseInt(cell), 0),
    participating.heads,
  )
  await page.locator('button.door').first().tap()
  assert.ok((await page.locator('.who h3').first().boundingBox()).y < 700)
  await tap('更多')
  await assertFits('vote')
  await tap(/延长/)
  await assertFits('vote-dialog')
  await tap('返回')
  await tap('更多')
  await page.getByRole('link', { name: '通知与送达' }).tap()
  await page.getByText('逐户名单').waitFor()
  await assertFits('households')
})

test('the results of a vote and of an assembly fit', async () => {
  const sealed = await list('/motions?status=closed&page_size=200')
  for (const method of ['yes_no', 'assembly']) {
    const { id, title } = sealed.findLast((m) => m.method === method && m.kind !== 'willingness')
    await show('/motions/' + id, title)
    await page.getByRole('region', { name: '已出结果' }).waitFor()
    await assertFits('result-' + method)
  }
})

test('the cases of one estate are listed, and one is accepted', async () => {
  const ofEstate = '/complaints?estate_id=' + running.estate_id
  for (const name of ['danger', 'overdue']) {
    await show(`${ofEstate}&list=${name}`, '查看全部小区')
    await assertFits('cases-' + name)
    assert.equal(await page.locator('.pick-list li').count(), (await list(`${ofEstate}&list=${name}`)).length)
    assert.equal(await page.locator('.tabs .on').innerText(), name === 'danger' ? '险情' : '超期')
  }
  await tap('全部')
  await tap(/楼道扶手松动/)
  await tap('受理')
  await page.locator('form.step select').first().selectOption({ index: 1 })
  await page.locator('form.step textarea').fill('已安排查看')
  await assertFits('case')
  await tap('受理')
  await page.locator('.story').getByText('已安排查看').waitFor()
  await page.getByRole('link', { name: '返回清单' }).tap()
  await page.getByText('只看临江花园').waitFor()
  await assertFits('cases')
})

test('the county reads a running vote’s turnout, without doors', async () => {
  await page.getByRole('button', { name: '退出' }).tap()
  await page.locator('.nav').waitFor({ state: 'detached' })
  await page.goto(`${BASE}/office/?demo=county`)
  await page.waitForURL(/#\/\w/)
  await show('/motions/' + running.id, '各楼栋参与')
  await assertFits('county')
  assert.equal(await page.locator('.door').count(), 0)
  assert.equal(await page.getByText('门牌').count(), 0)
})
