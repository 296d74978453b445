// Who lives in a home and how its owner is reached: from a list, at the desk, and at the door without a signal.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { inspect } from './tasks.mjs'

const at = deskOf('street')

test('a clerk imports occupancy, adds a missing address and finds a wrong number', async () => {
  const { page, dialog, click, send } = await at('street', '/estates/import')
  const see = (text) => page.getByText(text).first().waitFor()
  const list = [
    '小区,楼栋,房号,登记面积,产权人,居住情况,电话,通讯地址',
    '联络苑,1,101,70.1,褚试,出租,19900007001、19900007002,外地',
    '联络苑,1,102,70.2,卫试,空置,,贵阳市试验路1号',
  ]
  const file = { name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(list.join('\n')) }
  await page.locator('input[type=file]').setInputFiles(file)
  await page.getByText('不像一个能收到信的完整地址').waitFor({ state: 'attached' })
  await inspect(page, 'contacts-import')
  await page.getByLabel('联络苑属于哪个社区').selectOption('临江社区')
  await click('照这样再核对')
  await click('存入 2 户')
  await see('已保存 2 户')
  const row = page.getByRole('row', { name: /联络苑/ })
  await at('street', '/homes?only=no_address')
  await row.getByRole('link').click()
  await click('登记居住情况和地址')
  await dialog.getByLabel('通讯地址').fill('遵义市试验路2号')
  await send('保存')
  await see('遵义市****')
  await click('标记有误')
  await see('取消有误标记')
  await click('停发短信')
  await see('不收短信')
  await inspect(page, 'contacts-home')
  await click('登记居住情况和地址')
  await dialog.getByLabel('删除这个地址').check()
  await inspect(page, 'contacts-form')
  await send('保存')
  await see('通讯地址：未登记')
  await at('street', '/homes')
  await page.getByLabel('筛选').selectOption('wrong_number')
  await row.getByText('号码有误').waitFor()
  await inspect(page, 'contacts-list')
})

test('an address noted without a signal reaches the office and leaves the phone', async (t) => {
  const { browser, page } = await open({ width: 390, height: 844 }, { hasTouch: true })
  t.after(() => browser.close())
  await page.goto(BASE + '/office/?demo=grid')
  await page
    .getByRole('button', { name: /，没去过$/ })
    .first()
    .tap()
  await page.getByRole('button', { name: '谁在住' }).tap()
  await page.context().setOffline(true)
  await page.getByLabel('空置').check()
  await page.getByLabel('通讯地址').fill('毕节市试验路3号')
  await inspect(page, 'contacts-door')
  await page.getByRole('button', { name: '记下' }).tap()
  await page.getByText('等信号，已记下 1 户').waitFor()
  await inspect(page, 'contacts-queued')
  const { unsent } = await page.evaluate(() => JSON.parse(globalThis.localStorage.getItem('gongdi.grid')))
  await page.context().setOffline(false)
  await page.getByText('等信号').waitFor({ state: 'detached' })
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify({ ...globalThis.localStorage })), /试验路/)

  const desk = await at('street', '/homes/' + unsent[0].property)
  await desk.page.getByText('居住情况：空置').waitFor()
  await desk.click('查看联系方式')
  await desk.dialog.getByLabel('用途').fill('寄表决票')
  await desk.click('查看')
  await desk.dialog.getByText('毕节市试验路3号').first().waitFor()
})
