// The auditor's page: whether the log is whole, what each line is about, filters and export.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'

const at = deskOf('auditor')

test('an auditor finds the lines of one case, and exports them', async () => {
  const token = await logIn('street')
  const { id, number } = await call(token, 'POST', '/complaints', { text: '楼道的灯坏了' })
  await call(token, 'POST', `/complaints/${id}/refuse`, { text: '已在信访办登记' })
  const { page, click } = await at('auditor', '/audit')
  await page.getByText('校验通过').waitFor()
  await page
    .getByRole('link', { name: '投诉：' + number })
    .first()
    .click()
  await page.getByRole('heading', { name: number }).waitFor()
  const { total } = await call(await logIn('auditor'), 'GET', '/audit?object_id=' + id)
  await page.waitForFunction((rows) => document.querySelectorAll('tbody tr').length === rows, total)
  const [file] = await Promise.all([page.waitForEvent('download'), click('导出 Excel')])
  assert.equal(
    readFileSync(await file.path())
      .subarray(0, 2)
      .toString(),
    'PK',
  )

  await page.getByRole('link', { name: '返回全部记录' }).click()
  await page.getByLabel('对象').fill(number)
  await page.keyboard.press('Tab')
  const person = await page.getByRole('option', { name: 'demo-street' }).getAttribute('value')
  await page.getByLabel('操作人').selectOption(person)
  await page.waitForFunction((rows) => document.querySelectorAll('tbody tr').length === rows, total)
  await page.getByLabel('结束日期').fill('2020-01-01')
  await page.getByText('没有符合条件的记录').waitFor()
})

test('a gap is named with its numbers and its period', async () => {
  const { page, click } = await at('auditor', '/audit')
  await page.getByText('校验通过').waitFor()
  const gaps = [{ first: 6, last: 20, after: '2026-12-01T09:00:00+08:00', before: '2026-12-03T10:30:00+08:00' }]
  await page.route('**/audit/integrity', async (route) => {
    const report = await (await route.fetch()).json()
    await route.fulfill({ ...OURS, json: { ...report, intact: false, missing: 15, gaps } })
  })
  await click('重新校验')
  await page.getByText('至少缺少 15 条记录').waitFor()
  await page.getByText('序号 6 至 20，在 2026-12-01 09:00 与 2026-12-03 10:30 之间').waitFor()
})
