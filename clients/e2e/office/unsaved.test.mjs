// Nothing is published unseen, and no long form loses what was typed.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { methodOf } from '../calls.mjs'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { openSettings } from './menus.mjs'

const at = deskOf('street')
const colleague = await logIn('street')
const [estate] = (await call(colleague, 'GET', '/estates')).items
const scope = { type: 'estate', id: estate.id }
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString()
const remove = (path, token = colleague) =>
  fetch(BASE + '/api/v1/staff' + path, { method: 'DELETE', headers: { Authorization: 'Bearer ' + token } })
const field = (page, name) => page.getByRole('textbox', { name }).first()
const holds = async (page, name, text) =>
  assert.equal(await field(page, name).evaluate((e) => e.value ?? e.textContent), text)

async function leaveByMenu(page) {
  await page.locator('.nav').getByRole('link', { name: '今日待办' }).click()
  await page.waitForURL(/today/)
}

async function seeChange(page, text) {
  const stale = page.getByRole('dialog', { name: '这份内容已被修改' })
  await stale.getByRole('cell', { name: text }).first().waitFor()
  await stale.getByRole('button', { name: '载入最新内容' }).click()
  await stale.waitFor({ state: 'detached' })
}

test("a colleague's text is not published unseen", async () => {
  const body = {
    scope,
    kind: 'ordinary',
    title: '车棚',
    text: '每户出资100元',
    opens_at: inDays(20),
    closes_at: inDays(30),
  }
  const path = '/motions/' + (await call(colleague, 'POST', '/motions', body)).id
  const { page, dialog, click, send } = await at('street', path + '/draft')
  await click('发布')
  await dialog.getByText('每户出资100元').waitFor()
  await call(colleague, 'PUT', path, { ...body, text: '每户出资900元' })
  await dialog.getByRole('button', { name: '发布', exact: true }).click()
  await seeChange(page, /900|9 00/)
  assert.equal((await call(colleague, 'GET', path)).status, 'draft')
  const picture = { name: 'a.png', mimeType: 'image/png', buffer: await page.screenshot() }
  await openSettings(page)
  await page.locator('input[type=file]').setInputFiles(picture)
  await field(page, '标题').fill('新车棚') // her own writes do not refuse each other
  await click('发布')
  await dialog.getByText('附件 1 份').waitFor()
  await dialog.getByText('每户出资900元').waitFor()
  await send('发布')
  assert.equal((await call(colleague, 'GET', path)).status, 'scheduled')
  await call(colleague, 'POST', path + '/cancel', { reason: '测试结束' })
})

test("a notice outlasts F5, the menu and a colleague's save", async () => {
  const { page, click } = await at('street', '/notices/new')
  await field(page, '正文').fill('周一停水')
  await page.reload()
  await holds(page, '正文', '周一停水')
  await leaveByMenu(page)
  await page.goBack()
  await holds(page, '正文', '周一停水')
  await field(page, '标题').fill('停水')
  await page.getByLabel('发布范围').selectOption(estate.id)
  await click('保存草稿')
  await page.waitForURL(/draft$/)
  const path = /\/notices\/\w+/.exec(page.url())[0]

  await call(colleague, 'PUT', path, { kind: 'announcement', audience: scope, title: '检修', body: '周二停水' })
  await field(page, '正文').fill('周三停水')
  await seeChange(page, '检修')
  await page.getByRole('button', { name: '改用我填写的' }).waitFor()
  await page.reload() // the choice is still hers
  await holds(page, '正文', '周二停水')
  await click('改用我填写的')
  await click('保存草稿')
  await page.getByText('已保存').waitFor()
  await click('发布') // waits for the save
  await page.getByRole('dialog').waitFor()
  const { title, body } = await call(colleague, 'GET', path)
  assert.deepEqual([title, body], ['检修', '周三停水'])
  await remove(path)
})

test('two clerks keep their changes to different questions of an assembly', async () => {
  const motions = ['车棚', '门禁'].map((title) => ({ kind: 'ordinary', title, text: title }))
  const body = { scope, title: '业主大会', opens_at: inDays(20), closes_at: inDays(30), motions }
  const made = await call(colleague, 'POST', '/assemblies', body)
  const path = '/assemblies/' + made.id
  const { page, click } = await at('street', path + '/draft')
  await field(page, '表决问题').waitFor()
  motions.forEach((q, i) => (q.id = made.motions[i].id))
  motions[1].title = '监控'
  await call(colleague, 'PUT', path, body)
  await field(page, '表决问题').fill('建车棚吗？')
  await click('保存草稿')
  await seeChange(page, '监控')
  await page.waitForResponse((r) => methodOf(r.request()) === 'PUT' && r.ok())
  const [first, second] = (await call(colleague, 'GET', path)).motions
  assert.deepEqual([first.id, first.question, second.title], [motions[0].id, '建车棚吗？', '监控'])
  await remove('/motions/' + made.id)
})

test('each long page and dialog comes back after F5 or Esc, until it is discarded', async () => {
  const pages = { motions: '标题', assemblies: '名称', surveys: '标题', schemes: '标题', lifts: '电梯位置' }
  for (const [kind, name] of Object.entries(pages)) {
    const { page, click } = await at('street', `/${kind}/new`)
    await field(page, name).fill('写到一半')
    await page.reload()
    await holds(page, name, '写到一半')
    await click('放弃这些内容')
    assert.notEqual(await field(page, name).inputValue(), '写到一半')
  }
  const { page, dialog, click } = await at('street', '/meetings')
  await click('通知开会')
  await field(dialog, '地点').fill('院坝')
  await page.keyboard.press('Escape')
  await page.reload()
  await page.getByText('尚未提交').waitFor()
  await click('通知开会')
  await holds(dialog, '地点', '院坝')
})

test('a complaint outlasts the session, and leaves nothing for the next user', async () => {
  const { page } = await at('street', '/complaints/new')
  await field(page, '事项').fill('楼道灯坏了')
  await field(page, '电话').fill('19900001234')
  await leaveByMenu(page)
  await page.goBack()
  await holds(page, '电话', '19900001234')
  await page.addInitScript(() => (window.handedOver = JSON.stringify([sessionStorage, localStorage])))
  async function endSessionAndEnter(role) {
    await remove('/session', await page.evaluate(() => sessionStorage.getItem('gongdi.office.token')))
    await page.goto(`${BASE}/office/?demo=${role}&again`)
    await page.waitForURL(/#\/\w/)
    await page.evaluate(() => (location.hash = '/complaints/new'))
  }
  await endSessionAndEnter('street')
  await holds(page, '事项', '楼道灯坏了')
  assert.doesNotMatch(await page.evaluate(() => window.handedOver), /19900001234/)
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /楼道灯/)
  await endSessionAndEnter('community')
  await holds(page, '事项', '')
})
