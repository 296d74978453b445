// An account that is limited to a community is shown nothing that the server refuses it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { showPage } from './desk.mjs'
import { call, logIn } from './staff.mjs'

const admin = await logIn('admin')
const { area } = await call(await logIn('community'), 'GET', '/session')

async function openLimitedDesk(t, role) {
  const username = `limited-${role}-${Date.now()}`
  const [first, password] = ['Chu-Shi-2027-ab', 'Xian-Ding-2027-cd']
  await call(admin, 'POST', '/accounts', { username, password: first, role, area })
  const { token } = await call('', 'POST', '/session', { username, password: first })
  await call(token, 'PUT', '/password', { old_password: first, new_password: password })
  const desk = await open({ width: 1366, height: 650 })
  t.after(() => desk.browser.close())
  await desk.page.goto(BASE + '/office/')
  await desk.page.getByLabel('用户名').fill(username)
  await desk.page.getByLabel('密码', { exact: true }).fill(password)
  await desk.page.keyboard.press('Enter')
  await desk.page.locator('.nav').waitFor()
  await desk.seen.settled()
  return desk
}

const listRefusals = ({ seen }) => seen.errors.filter((error) => error.includes('403'))

test('an administrator of a community has its accounts, and neither backups nor settings', async (t) => {
  const desk = await openLimitedDesk(t, 'admin')
  const menu = await desk.page.locator('.nav').innerText()
  assert.match(menu, /账号/)
  assert.doesNotMatch(menu, /系统状态|设置/)
  for (const address of ['/areas', '/accounts']) {
    await showPage(desk, address)
    await desk.seen.settled()
    assert.equal(await desk.page.getByRole('button', { name: /增加街道|增加社区|建立社区|成为县级/ }).count(), 0)
  }
  assert.deepEqual(listRefusals(desk), [])
})

test('a county account of a community reads its assessment, and conducts none', async (t) => {
  const desk = await openLimitedDesk(t, 'county')
  for (const address of ['/assessments/meetings', '/assessments/visits', '/assessments']) {
    await showPage(desk, address)
    await desk.page.getByRole('heading', { name: '考核与督查' }).waitFor()
    if (address === '/assessments') await desk.page.getByLabel('考核期').selectOption({ index: 1 })
    await desk.seen.settled()
    assert.equal(await desk.page.getByRole('button', { name: /登记|打印通报|确定|撤销记录|更正/ }).count(), 0)
  }
  assert.deepEqual(listRefusals(desk), [])
})
