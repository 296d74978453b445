// A clerk imports the office's own ledger, and gives the share paid that the monthly report lacks.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { BASE } from '../browser.mjs'
import { thisYear } from '../dates.mjs'
import { office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { inspect } from './tasks.mjs'

const at = deskOf('street')

async function request(path, options) {
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const answer = await fetch(BASE + '/api/v1/staff' + path, { headers, ...options })
  assert.ok(answer.ok, path)
  return Buffer.from(await answer.arrayBuffer())
}

const readMonthly = async () =>
  execFileSync('pdftotext', ['-layout', '-', '-'], { input: await request('/reports/monthly.pdf') }).toString()

test('a zone whose projects differ is asked for its share paid', async () => {
  const body = new FormData()
  const homes = ['靛坊小区', '盐仓小区', '茶厂小区'].map((name) => `${name},临江社区,1栋,1单元,101,80,测试甲`)
  body.append('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人', ...homes].join('\n')]), '表.csv')
  await request('/roster-imports', { method: 'POST', body })
  const ledger = [
    `${thisYear}年老旧小区改造计划表`,
    '序号,小区名称,片区,建成时间,预计投资额（万元）,已完成投资（万元）,支付进度（%）',
    '1,靛坊家属院,老街片区,90年代,900,300,100',
    '2,盐仓小区,老街片区,1996,900,300,100',
    '3,茶厂小区,老街片区,1995-1998,900,0,0',
    '合计,,,,900,600,',
  ]
  const { page, dialog, click, send } = await at('street', '/projects')
  await click('导入台账')
  const file = { name: '台账.csv', mimeType: 'text/csv', buffer: Buffer.from(ledger.join('\n')) }
  await dialog.locator('[type=file]').setInputFiles(file)
  await click('先核对')
  await dialog.getByText('按名册中的“靛坊小区”录入').waitFor()
  await dialog.getByText(/3 个新项目/).waitFor()
  await inspect(page, 'ledger-preview')
  await send('存入')
  assert.match(await readMonthly(), /老街片区完成投资.*未填/)

  await at('street', '/today')
  const task = page.getByRole('link', { name: '去办理：片区支付进度待填写' })
  await task.scrollIntoViewIfNeeded()
  await inspect(page, 'ledger-today')
  await task.click()
  await dialog.getByLabel('整个片区已支付').fill('66.5')
  await inspect(page, 'ledger-zone-form')
  await send('保存')
  await page.getByRole('region', { name: '片区' }).getByText('支付进度 66.5%').waitFor()
  await inspect(page, 'ledger-zone-paid')
  assert.doesNotMatch(await readMonthly(), /老街片区/)
})
