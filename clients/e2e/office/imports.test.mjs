// The preview of the four imports: every error and warning is in view before anything is stored.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { today } from '../dates.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect } from './tasks.mjs'

const at = deskOf('street')
const csv = (...lines) => ({ name: '测试.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) })
const finding = (page, cell, words) =>
  page
    .getByRole('region', { name: '错误和提醒' })
    .getByRole('row', { name: new RegExp(`^${cell} .*${words}`) })
    .waitFor()

async function choose(input, file) {
  const accepted = (await input.getAttribute('accept')).split(',')
  for (const kind of ['.xlsx', '.xls', '.csv', '.et']) assert.ok(accepted.includes(kind), kind)
  await input.setInputFiles(file)
}

test('a reversed credit is shown and not offered', async () => {
  const { page, click } = await at('street', '/funds/bank-list')
  await choose(
    page.getByLabel(/^银行流水/),
    csv(
      '交易日期,收入金额,对方户名,流水号',
      `${today},700,测试甲,`,
      `${today},-700,测试甲,`,
      `${today},12.34,测试乙,2.02605E+16`,
    ),
  )
  await click('读取')
  await finding(page, 'B2', '已被第 3 行冲正')
  await finding(page, 'D4', '末尾几位已经丢失')
  await page.getByText('可登记 1 笔，共 12.34 元').waitFor()
})

test('tickets show their warnings and who is kept secret, and are filed only afterwards', async () => {
  const { page, dialog, click, send } = await at('street', '/complaints')
  const token = await logIn('street')
  const filed = async () => (await call(token, 'GET', '/complaints?q=CS-PREVIEW-1')).total
  await click('导入 12345 工单')
  await choose(
    dialog.getByLabel(/12345 中心发来的表格/),
    csv(
      '工单编号,诉求内容,是否保密,工单状态',
      'CS-PREVIEW-1,楼道灯不亮,再说,',
      'CS-PREVIEW-2,门坏了,否,已办结',
      'CS-PREVIEW-3,,,',
    ),
  )
  await click('先核对')
  await finding(page, 'B4', '没有填写')
  await finding(page, 'C2', '已按保密处理')
  await finding(page, 'D3', '已办结')
  await dialog.getByRole('row', { name: /^CS-PREVIEW-1 .*对部门和社区保密/ }).waitFor()
  assert.equal(await filed(), 0)
  await send('登记 1 件')
  assert.equal(await filed(), 1)
})

test('a clerk names the columns of tickets, and a changed answer is previewed before filing', async () => {
  const { dialog, click, send } = await at('street', '/complaints')
  const name = (heading, label) => dialog.getByLabel(`“${heading}”这一列是`).selectOption({ label })
  await click('导入 12345 工单')
  await choose(dialog.getByLabel(/12345 中心发来的表格/), csv('甲,乙', '1,选错了文件'))
  await click('先核对')
  await name('乙', '联系电话')
  await choose(
    dialog.getByLabel(/12345 中心发来的表格/),
    csv('留言编号,留言用户,留言主题,留言详情,不具名,点赞数', 'CS-NAMED-1,测试甲,水压低,六楼的自来水上不来,是,3'),
  )
  await click('先核对')
  await name('留言编号', '工单编号（看起来是）')
  assert.equal(await dialog.getByLabel('“留言用户”这一列是').inputValue(), '')
  await name('留言详情', '诉求内容（看起来是）')
  await click('先核对')
  await dialog.getByRole('row', { name: /^CS-NAMED-1 .*部门可见/ }).waitFor()
  await name('不具名', '是否保密')
  await click('照这样再核对')
  await dialog.getByRole('row', { name: /^CS-NAMED-1 .*对部门和社区保密/ }).waitFor()
  await send('登记 1 件')
  assert.equal((await call(await logIn('street'), 'GET', '/complaints?q=CS-NAMED-1')).total, 1)
})

test('a ledger shows what will change, in yuan', async () => {
  const { page, dialog, click } = await at('street', '/projects')
  const [project] = (await call(await logIn('street'), 'GET', '/projects')).items
  await click('导入台账')
  await choose(
    dialog.getByLabel(/原来的台账/),
    csv(
      '项目编号,小区,计划投资(万元),天气',
      `${project.number},${project.estate},9876.5,晴`,
      `测试-2,${project.estate},"28,5",`,
    ),
  )
  await click('先核对')
  await finding(page, 'C3', '逗号')
  await finding(page, 'D1', '未录入')
  await dialog.getByText(/→ 98,765,000\.00/).waitFor()
})

test('an owners’ list asks which area counts, and names former owners and other files', async () => {
  const { page, click } = await at('street', '/estates/import')
  const input = page.locator('input[type=file]')
  await choose(input, { name: '名册.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') })
  await page.getByText('这是 PDF 文件').waitFor()
  await choose(
    input,
    csv('小区,房号,建筑面积,专有建筑面积,权利人,权属状态', '测试苑,101,90,75,赵甲,历史', '测试苑,101,90,75,钱乙,现势'),
  )
  await finding(page, 'F1', '历史或已注销')
  const store = page.getByRole('button', { name: '存入 1 户' })
  assert.ok(await store.isDisabled())
  await page.getByLabel('按哪一列计算表决面积').selectOption('C')
  await page.getByLabel('测试苑属于哪个社区').selectOption('临江社区')
  await click('照这样再核对')
  await page.getByText('新增 1 户，变更 0 户').waitFor()
  assert.ok(await store.isEnabled())
})

test('the questions of the roll are answered where the vote is published, and changed later', async () => {
  const rows = ['101,出租,赵甲', '102,自住,赵甲', '103,空置,赵甲', '104,配电室,', '105,物业管理用房,钱乙'].map(
    (row) => `临江社区,公房试苑,1栋,${parseInt(row)},${row}`,
  )
  const importing = await at('street', '/estates/import')
  await choose(importing.page.locator('input[type=file]'), csv('社区,小区,楼栋,登记面积,房号,房屋用途,产权人', ...rows))
  const [stored] = await Promise.all([importing.page.waitForResponse(/\/apply$/), importing.click('存入 5 户')])
  await importing.page.waitForURL(/estates(\?|$)/)
  const { page, click } = await at('street', '/motions/new?estate=' + (await stored.json()).estates[0].id)
  const press = (name) => page.getByRole('button', { name, exact: true }).click()
  await fill(page, { 表决事项: '管理规约' })
  await click('保存草稿')
  await page.getByText('业主名册 4 户').waitFor()
  assert.ok(await page.getByRole('button', { name: '发布', exact: true }).isDisabled())
  await inspect(page, 'roll-questions')
  await press('是公共用房')
  await page.getByText('业主名册 3 户').waitFor()
  await page.getByLabel('1栋103').uncheck()
  await press('勾选的 2 户是同一个人')
  await page.getByText('业主名册 2 户').waitFor()
  await press('都不是同一个人')
  await page.getByRole('region', { name: '名册确认' }).waitFor({ state: 'detached' })
  assert.ok(await page.getByRole('button', { name: '发布', exact: true }).isEnabled())

  await page.getByRole('link', { name: '名册确认' }).click()
  await press('改为不是公共用房')
  await page.getByRole('button', { name: '改为是公共用房' }).waitFor()
  await inspect(page, 'roll-answers')
  await page.goBack()
  await page.getByText('业主名册 3 户').waitFor()
})
