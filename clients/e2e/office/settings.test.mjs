// 设置 shows one section at a time, and 考核 lists only the units that have data.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { showRanks } from './staff.mjs'
import { inspect } from './tasks.mjs'

const at = deskOf('street', 'community')
const listOf = (page) => page.getByRole('navigation', { name: '设置项目' })

test('each section stands alone, loads only its own data, and outlasts a reload', async () => {
  const { page, seen } = await at('street', '/settings')
  await page.getByRole('heading', { name: '电话、地址和办公时间' }).waitFor()
  for (const link of await listOf(page).getByRole('link').all()) {
    await seen.settled()
    const before = seen.calls.length
    await link.click()
    await link.and(page.locator('[aria-current=page]')).waitFor()
    await seen.settled()
    assert.equal(await page.locator('main .card').count(), 1)
    assert.ok(seen.calls.length - before <= 2, seen.calls.slice(before).join())
  }
  await page.reload()
  await page.getByRole('heading', { name: '县级设置' }).waitFor()
  await inspect(page, 'settings')
})

test('a link to a section that the reader lacks opens her first', async () => {
  const { page } = await at('community', '/settings?section=routing')
  await page.getByRole('heading', { name: '电话、地址和办公时间' }).waitFor()
  assert.equal(await listOf(page).getByText('投诉分派规则').count(), 0)
})

test('what was typed is still there after a look at another section', async () => {
  const { page, dialog, click } = await at('street', '/settings?section=agents')
  await click('增加')
  await dialog.getByLabel('姓名').fill('测试物业')
  await click('返回')
  await listOf(page).getByText('节假日').click()
  await page.getByText('“不能当代理人的”尚未提交').waitFor()
  await listOf(page).getByText('不能当代理人的').click()
  await click('增加')
  assert.equal(await dialog.getByLabel('姓名').inputValue(), '测试物业')
})

test('a unit without data is not listed until it gets its first points', async () => {
  await showRanks()
  const { page, dialog, click, send } = await at('street', '/assessments')
  const others = page.getByLabel('没有数据的单位')
  const name = await others.getByRole('option').last().textContent()
  const listed = page.getByRole('button', { name, exact: true })
  assert.equal(await listed.count(), 0)
  await others.selectOption({ label: name })
  await inspect(page, 'assessment-without-data')
  await click('加分、减分')
  await dialog.getByLabel('分数').fill('1')
  await dialog.getByLabel('理由').fill('配合入户')
  await send('保存')
  await listed.waitFor()
})
