// What somebody typed outlives the end of the session, a lost connection and a
// refusal; logging out forgets everything.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { OURS } from '../calls.mjs'
import { BASE, open } from '../browser.mjs'

const MOST = 250_000 // bytes, compressed, before the first screen
let browser, page
before(async () => {
  ({ browser, page } = await open({ width: 1366, height: 650 }))
  await page.goto(BASE + '/office/')
  await page.getByLabel('用户名').waitFor()
  const bytes = await page.evaluate(() => performance.getEntriesByType('resource').reduce((sum, r) => sum + r.encodedBodySize, 0))
  assert.ok(bytes > 0 && bytes <= MOST, `${bytes} bytes before the first screen`)
  await page.goto(BASE + '/office/?demo=street')
  await page.getByRole('link', { name: '投诉' }).click()
  await page.getByRole('link', { name: '代居民登记' }).click()
  await page.getByLabel('事项').fill('2栋楼道灯坏了')
  await page.getByLabel(/^小区/).selectOption('不在小区里')
  await page.getByLabel('来源渠道').selectOption('call')
})
after(() => browser?.close())

test('without a connection the words stay, and the same button sends them later', async () => {
  await page.context().setOffline(true)
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await page.getByText('网络连接失败').waitFor()
  await page.context().setOffline(false)
  assert.equal(await page.getByLabel('事项').inputValue(), '2栋楼道灯坏了')
})

test("a firewall's page is no answer: the words stay, and the next try has the same key", async () => {
  const keys = []
  for (const answer of [{ body: '<h1>已拦截</h1>' }, { json: { code: 0 } }, { status: 401, json: { code: 401 } }]) {
    function block(route) {
      keys.push(route.request().headers()['idempotency-key'])
      return route.fulfill(answer)
    }
    await page.route('**/staff/complaints', block, { times: 1 })
    await Promise.all([page.waitForResponse('**/staff/complaints'), page.getByRole('button', { name: '登记', exact: true }).click()])
    await page.getByRole('alert').getByText(`请求可能被防火墙拦截（HTTP ${answer.status ?? 200}）`).waitFor()
    assert.equal(await page.getByLabel('事项').inputValue(), '2栋楼道灯坏了')
  }
  assert.deepEqual(keys, Array(3).fill(keys[0]))
})

test('after a refusal the words stay, beside what the server says', async () => {
  for (const [status, detail] of [[409, '别人刚刚改过'], [429, '请稍后重试']]) {
    await page.route('**/staff/complaints', (route) => route.fulfill({ ...OURS, status, contentType: 'application/problem+json', json: { status, detail } }), { times: 1 })
    await page.getByRole('button', { name: '登记', exact: true }).click()
    await page.getByRole('alert').getByText(detail).waitFor()
    assert.equal(await page.getByLabel('事项').inputValue(), '2栋楼道灯坏了')
  }
})

test('when the session is over one logs in over the page, and the call goes on', async () => {
  await page.evaluate(async () => {
    const token = sessionStorage.getItem('gongdi.office.token')
    await fetch('/api/v1/staff/session', { method: 'DELETE', headers: { Authorization: 'Bearer ' + token } })
  })
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await page.getByText('登录过期了').waitFor()
  await page.getByLabel('密码').fill('Gong-Di-2026')
  await page.getByRole('button', { name: '登录', exact: true }).click()
  await page.getByRole('heading', { name: /2栋楼道灯坏了/ }).waitFor()
})

test('a wrong password is said beside the button; after log-out nothing is left', async () => {
  await page.getByRole('button', { name: '退出' }).click()
  await page.getByRole('heading', { name: '登录', exact: true }).waitFor()
  assert.equal(await page.evaluate(() => sessionStorage.length + localStorage.length), 0)
  await page.getByLabel('用户名').fill('demo-street')
  await page.getByLabel('密码').fill('Falsch-1234')
  await page.getByRole('button', { name: '登录', exact: true }).click()
  await page.getByRole('alert').waitFor()
  assert.equal(await page.getByLabel('用户名').inputValue(), 'demo-street')
})
