// Work that waits for a second person, on a server whose settings ask for one.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { open } from '../browser.mjs'
import { savePicture } from '../pictures.mjs'
import { serve } from './serve.mjs'

const password = 'Wen-Teng-2027-1'
const STREET = '520523001'
const newAccount = (username, role) => ({ username, role, area: STREET, password })

async function logIn(t, base, username) {
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.goto(`${base}/office/`)
  await page.getByLabel('用户名').fill(username)
  await page.getByLabel('密码', { exact: true }).fill(password)
  await click(page, '登录')
  await page.waitForURL(/#\/(today|system)/)
  return page
}

const click = (page, name) => page.getByRole('button', { name, exact: true }).click()

/** Returns a function that posts as an account. */
async function connect(base, username) {
  const headers = { 'Content-Type': 'application/json' }
  async function post(path, body) {
    const answer = await fetch(`${base}/api/v1/staff${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
    assert.ok(answer.ok, `${path}: ${answer.status}`)
    return answer.json()
  }
  headers.Authorization = `Bearer ${(await post('/session', { username, password })).token}`
  return post
}

async function openTask(page, name) {
  await page.getByRole('link', { name: /^今日待办/ }).click()
  await page.reload()
  const link = page.getByRole('region', { name: '公告公示' }).getByRole('link', { name: `去办理：${name}` })
  await link.waitFor()
  await savePicture(page, 'second-person-today')
  await link.click()
}

test('a notice goes to a colleague for review, and back for publishing', async (t) => {
  const accounts = [newAccount('author', 'street'), newAccount('colleague', 'street')]
  const base = await serve(t, { GONGDI_NOTICE_REVIEW: 'announcement' }, accounts)
  const post = await connect(base, 'author')
  const draft = { kind: 'announcement', title: '清理楼道', body: '周六清理楼道杂物。' }
  const { id } = await post('/notices', { ...draft, audience: { type: 'street', id: STREET } })
  const author = await logIn(t, base, 'author')
  await author.getByText('今天没有待处理事项').waitFor()
  await author.goto(`${base}/office/#/notices/${id}/draft`)
  await click(author, '请同事审核')
  await author.getByText('待另一位同事审核').waitFor()

  const colleague = await logIn(t, base, 'colleague')
  await openTask(colleague, '公告待审核')
  await colleague.getByText(draft.body).waitFor()
  await savePicture(colleague, 'second-person-review')
  await click(colleague, '审核通过，可以发布')
  await colleague.getByText('已审核，待发布').waitFor()
  await savePicture(colleague, 'second-person-reviewed')

  await openTask(author, '公告已审核，待发布')
  await click(author, '发布')
  await savePicture(author, 'second-person-publish')
  await click(author, '确认发布')
  await author.getByRole('button', { name: '打印公告' }).waitFor()

  await author.getByRole('link', { name: '更正', exact: true }).click()
  await author.getByLabel('更正原因').fill('周六有雨')
  await author.getByLabel('正文').fill('改为周日清理。')
  await click(author, '请同事审核')
  await author.getByText('更正待另一位同事审核').waitFor()
  await openTask(colleague, '公告修改待审核')
  const revision = colleague.getByRole('region', { name: '修改后的正文' })
  await revision.getByText('改为周日清理。').waitFor()
  await savePicture(colleague, 'second-person-revision')
  await click(colleague, '审核通过，可以发布')
  await revision.waitFor({ state: 'detached' })
})

test("an administrator's first page leads to an account that awaits confirmation", async (t) => {
  const accounts = [newAccount('first', 'admin'), newAccount('second', 'admin')]
  const base = await serve(t, { GONGDI_STAFF_SECOND_ADMIN: 'true' }, accounts)
  const post = await connect(base, 'first')
  await post('/accounts', newAccount('clerk', 'street'))
  const page = await logIn(t, base, 'second')
  const row = page.getByRole('row', { name: '1 个账号待另一名管理员确认' })
  await row.waitFor()
  await savePicture(page, 'second-person-status', { fullPage: true })
  await row.getByRole('link', { name: '查看' }).click()
  await click(page, '确认账号：clerk')
  await page.getByText('待其他管理员确认').waitFor({ state: 'detached' })
})
