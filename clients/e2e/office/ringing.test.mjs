// A clerk rings round an estate: one purpose opens each list of doors.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect } from './tasks.mjs'

const at = deskOf('community')
const HOMES = [
  '1栋,1单元,101,蒋试甲,19900007201,已故，女儿住 199 0000 7203，身份证11010519491231002X',
  '1栋,1单元,102,沈试乙（已故）、韩试丙,19900007204、19900007205,',
  '1栋,1单元,201,杨试丁,,',
  '2栋,1单元,101,朱试戊,19900007206,',
]
let token, estate, scope

before(async () => {
  token = await logIn('street')
  const place = `传话${Date.now() % 1_000_000}小区,临江社区,80,`
  const rows = ['小区,社区,登记面积,楼栋,单元,房号,产权人,电话,备注', ...HOMES.map((home) => place + home)]
  const body = new FormData()
  body.append('file', new Blob([rows.join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + token }
  const answer = await fetch(BASE + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  estate = (await answer.json()).estates[0].id
  scope = { type: 'estate', id: estate }
})

async function ringFrom(address, picture) {
  const { page } = await at('community', address)
  await page.getByLabel('查看目的').waitFor()
  assert.doesNotMatch(await page.locator('main').innerText(), /蒋试甲|0000 ?720/)
  await fill(page, { 查看目的: '提醒业主参与' })
  await page.getByText('女儿住 199 0000 7203').waitFor()
  const text = await page.locator('main').innerText()
  assert.match(text, /蒋试甲 19900007201[^]*?去世待核实/)
  assert.match(text, /沈试乙 19900007204\s+韩试丙 19900007205/)
  assert.doesNotMatch(text, /11010519491231002X/)
  await inspect(page, 'ringing-' + picture)
  return page
}

test('a vote’s doors, and its paper entry', async (t) => {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const draft = { scope, kind: 'ordinary', subject: 'other', title: '传话', text: '是否同意？', ...time }
  const { id } = await call(token, 'POST', '/motions', draft)
  await call(token, 'POST', `/motions/${id}/publish`)
  t.after(() => call(token, 'POST', `/motions/${id}/cancel`, { reason: '演练' }))
  const page = await ringFrom(`/motions/${id}?tab=reach`, 'vote')
  await page.getByText('19900007206').waitFor()

  await at('community', `/motions/${id}?do=enter_papers`)
  await page.getByRole('button', { name: '先录入，以后补登' }).click()
  await page.getByLabel('门牌', { exact: true }).fill('1-1-101')
  await page.keyboard.press('Enter')
  await page.getByText('这户的备注提到去世').waitFor()
  await inspect(page, 'ringing-paper')
})

test('a lift’s, a collection’s and a survey’s doors', async () => {
  const { items: units } = await call(token, 'GET', `/estates/${estate}/units`)
  await ringFrom('/lifts/' + units[0].id, 'lift')

  const terms = { scope, title: '传话', basis: 'per_m2', amount_fen: 1000, due_on: '2099-01-31' }
  const collection = await call(token, 'POST', '/collections', terms)
  await call(token, 'POST', `/collections/${collection.id}/publish`)
  await ringFrom('/funds/collections/' + collection.id, 'collection')

  const options = ['是', '否'].map((label, i) => ({ code: 'o' + i, label }))
  const questions = [{ code: 'a', type: 'single', label: '是否常住？', options }]
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const form = { title: '传话', audience: scope, unit: 'household', anonymous: false, questions, ...time }
  const survey = await call(token, 'POST', '/surveys', form)
  await call(token, 'POST', `/surveys/${survey.id}/publish`)
  await ringFrom(`/surveys/${survey.id}/doors`, 'survey')
})

test('the list of homes opens building by building, says its limit, and closes with the session', async () => {
  const page = await ringFrom(`/homes?estate=${estate}&building=1栋`, 'homes')
  const limit = { code: 'too_many_revealed', detail: '每个账号 24 小时内最多整栋查看 1000 户' }
  const refuse = (route) => route.fulfill({ status: 429, json: limit })
  await page.route('**/buildings/*/reveal', refuse, { times: 1 })
  await page.getByRole('button', { name: '2栋', exact: true }).click()
  await page.getByText(/2栋未能打开：每个账号 24 小时内最多/).waitFor()
  await inspect(page, 'ringing-limit')
  await page.getByRole('button', { name: '1栋', exact: true }).click()
  await page.getByText('19900007205').waitFor()
  await page.getByRole('button', { name: '2栋', exact: true }).click()
  await page.getByText('19900007206').waitFor()

  const own = await page.evaluate(() => sessionStorage.getItem('gongdi.office.token'))
  await fetch(BASE + '/api/v1/staff/session', { method: 'DELETE', headers: { Authorization: 'Bearer ' + own } })
  await page.getByRole('button', { name: '全部', exact: true }).click()
  await page.getByText('19900007206').waitFor({ state: 'detached' })
  assert.doesNotMatch(await page.content(), /朱试戊|1990000720/)
})
