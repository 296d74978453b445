// What a screen shows is what is stored, published and printed.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { before, test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { lastMonth, thisYear } from '../dates.mjs'
import { deskOf } from './desk.mjs'
import { choosePublicity, postResult } from './tasks.mjs'
import { choose, openSettings } from './menus.mjs'
import { call, logIn, showRanks } from './staff.mjs'

const at = deskOf('street')
const YEAR = thisYear + 1 // of the browser's 26 December, so that the server finds every date ahead
const NEXT = YEAR + 1
let token, scope
before(async () => {
  token = await logIn('street')
  scope = { type: 'estate', id: (await call(token, 'GET', '/estates')).items.find((e) => e.name === '临江花园').id }
})

async function onTheTwentySixth(t, address) {
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.clock.install({ time: new Date(`${YEAR}-12-26T10:00:00+08:00`) })
  await page.goto(`${BASE}/office/?demo=street#${address}`)
  return page
}

test('on 26 December a start moved from 11 to 18 January stays in the next year', async (t) => {
  const page = await onTheTwentySixth(t, '/motions/new?estate=' + scope.id)
  await page.getByLabel('表决事项').selectOption('scheme')
  const start = page.getByLabel('开始', { exact: true })
  assert.equal(await start.inputValue(), `${NEXT}-01-11T09:00`)
  await start.fill(`${NEXT}-01-18T09:00`)
  await start.fill('') // an instant cannot be emptied
  await start.blur()
  assert.equal(await start.inputValue(), `${NEXT}-01-18T09:00`)
  await openSettings(page)
  await page.getByLabel('票箱地点').fill('门卫室')
  await page.getByRole('button', { name: '发布', exact: true }).click()
  await page.getByRole('dialog').getByText(`${NEXT}年1月18日 09:00 开始，${NEXT}年1月26日 18:00 截止`).waitFor()
  await page.getByRole('dialog').getByRole('button', { name: '发布' }).click()
  await page.getByRole('heading', { name: '参与情况' }).waitFor()
  const path = '/motions/' + page.url().split('/').pop()
  const { status, opens_at } = await call(token, 'GET', path)
  assert.deepEqual([status, opens_at], ['scheduled', `${NEXT}-01-18T09:00:00+08:00`])

  await choose(page, '更多', '延长投票时间')
  const dialog = page.getByRole('dialog', { name: '延长投票时间' })
  await dialog.getByLabel('新的截止时间').fill(`${NEXT}-01-28T18:00`)
  await dialog.getByLabel('延长原因').fill('春节')
  await dialog.getByRole('button', { name: '延长', exact: true }).click()
  await dialog.waitFor({ state: 'detached' })
  assert.equal((await call(token, 'GET', path)).closes_at, `${NEXT}-01-28T18:00:00+08:00`)
  await page.getByText(/已延长到.*1月28日.*请张贴新的公告/).waitFor()
  await call(token, 'POST', path + '/cancel', { reason: '演练' })
})

test('on 26 December the end of a survey keeps its year', async (t) => {
  const page = await onTheTwentySixth(t, '/surveys/new')
  const end = page.getByLabel('截止', { exact: true })
  await end.fill((await end.inputValue()).replace(/\d+T/, '20T'))
  await page.getByText(new RegExp(`，${NEXT}年1月20日 \\d\\d:\\d\\d 截止`)).waitFor()
})

test('a notice is previewed, published and printed as it was typed', async () => {
  const body = `每户补贴3*2*100元，涉及1~3栋、5~8栋\n3. 屋面\n4. 管网 <b>\n联系人𠮷某\n${'W'.repeat(300)}`
  const { page, click } = await at('street', '/notices/new')
  await choosePublicity(page, '其他')
  await page.getByLabel('标题').fill('补贴公示')
  await page.getByLabel('发布范围').selectOption('520523001')
  await page.getByLabel('正文').fill(body)
  await page.getByText('𠮷（U+20BB7）').waitFor()
  await page.getByRole('img', { name: '打印预览，第 1 页' }).waitFor()
  await click('发布公示')
  await click('确认发布')
  await page.getByRole('button', { name: '打印公告' }).waitFor()
  assert.equal(await page.locator('.text').innerText(), body)
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
  await page.getByText('将打印为〓').waitFor()
  const [file] = await Promise.all([page.waitForEvent('download'), click('打印公告')])
  const printed = execFileSync('pdftotext', ['-raw', await file.path(), '-'])
    .toString()
    .replace(/\s/g, '')
  assert.ok(printed.includes(body.replace('𠮷', '〓').replace(/\s/g, '')), printed)
})

test('a street’s notice is recorded as told in one staircase, not in its namesakes in other estates', async () => {
  const { page, click } = await at('street', '/notices/new')
  await choosePublicity(page, '其他')
  await page.getByLabel('标题').fill('楼道清理公示')
  await page.getByLabel('发布范围').selectOption('520523001')
  await page.getByLabel('正文').fill('请搬走楼道里的杂物。')
  await click('发布公示')
  await click('确认发布')
  const told = page.getByRole('button', { name: /登记当面告知$/ }).first()
  await told.waitFor()
  assert.ok((await page.getByRole('button', { name: /1栋1单元登记当面告知$/ }).count()) > 1)
  const staircase = await told.getAttribute('aria-label')
  const missing = (await told.locator('xpath=ancestor::tr').innerText()).match(/(\d+) 户未告知/)[1]
  await told.click()
  await page.getByRole('button', { name: staircase, exact: true }).waitFor({ state: 'detached' })
  const notice = await call(token, 'GET', '/notices/' + page.url().split('/').pop())
  assert.equal(notice.households_told_in_person, Number(missing))
})

test('the papers of a street’s survey are entered under the names of their estates', async () => {
  const { page, click } = await at('street', '/surveys/new')
  await page.getByLabel('问卷内容').selectOption('household_wishes')
  await page.getByLabel('标题').fill('全街道问卷')
  await page.getByLabel('调查范围').selectOption('520523001')
  await click('发布')
  await click('确认发布')
  await page.waitForURL(/surveys\/(?!new)/)
  const id = page.url().split('/').pop()
  const [first] = (await call(token, 'GET', `/surveys/${id}/doors`)).items
  await at('street', `/surveys/${id}/doors`)
  await page.getByRole('heading', { name: first.estate + first.label, exact: true }).waitFor()
})

test('the notice of a result has its result and whole dates', async () => {
  const time = { opens_at: new Date().toISOString(), closes_at: new Date(Date.now() + 3_600_000).toISOString() }
  const { id } = await call(token, 'POST', '/motions', {
    scope,
    kind: 'ordinary',
    title: '当天',
    text: '方案',
    ...time,
  })
  await call(token, 'POST', `/motions/${id}/publish`)
  await call(token, 'POST', `/motions/${id}/close`, { reason: '演练' })
  const { page } = await at('street', '/motions/' + id)
  await postResult(page)
  await page.getByRole('link', { name: '查看结果公示' }).click()
  await page.getByRole('button', { name: '打印公告' }).waitFor()
  const poster = await call(token, 'GET', `/notices/${page.url().split('/').pop()}/poster.pdf`)
  const printed = execFileSync('pdftotext', ['-raw', '-', '-'], { input: Buffer.from(poster) }).toString()
  assert.match(printed.replace(/\s/g, ''), /于\d{4}年\d+月\d+日[\d:]+开始，结果于\d{4}年.*结果：未通过.*公示期到/)
})

test('the ranking shows the rate that orders it, and the overview keeps the treasury apart', async () => {
  await showRanks()
  const ranking = await at('street', '/assessments')
  await ranking.page.getByLabel('考核期').selectOption(lastMonth()) // a quarter that has just begun has no figures
  await ranking.seen.settled()
  await ranking.page.getByText('按得分率排名').waitFor()
  const rates = (await ranking.page.getByRole('cell', { name: /^得分率/ }).allInnerTexts()).map((s) =>
    parseFloat(s.slice(3)),
  )
  assert.ok(rates.length > 1)
  assert.deepEqual(
    rates,
    rates.toSorted((a, b) => b - a),
  )

  const row = async (name) => (await at('street', '/overview')).page.getByRole('row', { name }).innerText()
  const residents = await row(/^居民出资/)
  const pledge = {
    purpose: scope,
    contributor: { type: 'treasury', name: '县财政局' },
    source: 'fiscal',
    amount_fen: 100,
  }
  await call(token, 'POST', '/pledges', pledge)
  assert.match(await row(/^财政资金/), /到账/)
  assert.equal(await row(/^居民出资/), residents)
})
