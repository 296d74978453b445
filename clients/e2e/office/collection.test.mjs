// A collection from its draft to a refund, on the console and on the phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { takeCash } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('an estate collects 20 yuan per m², and gives back what is left', async (t) => {
  const [token, colleague] = [await logIn('street'), await logIn('community')]
  const estate = await makeEstate(token, '筹资')
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const { page, dialog, click, send } = await at('street', '/estates/' + estate.id)
  async function submit(button, values, deed) {
    await click(button)
    await fill(dialog, values)
    await send(deed)
  }
  async function book() {
    const { items } = await call(colleague, 'GET', '/receipts?purpose_id=' + estate.id)
    await call(colleague, 'POST', `/receipts/${items[0].id}/check`)
    await page.reload()
  }

  await choose(page, '新建', '筹资')
  await fill(dialog, { 筹资事项: '屋面防水', 筹资方式: '按面积单价' })
  await fill(dialog, { 每平方米金额: '20', 交款期限: '2099-01-31', 目标出资率: '70' })
  await inspect(page, 'collection-form')
  await send('保存并预览')
  await page.getByRole('button', { name: '2单元302' }).click()
  await fill(dialog, { 原因: '低保户' })
  await send('保存')
  await page.getByText('发布后 11 户应出 17,600.00 元').waitFor()
  await inspect(page, 'collection-draft')
  await submit('发布', {}, '发布')
  await page.getByRole('form', { name: '登记交款' }).waitFor()
  await openMenu(page, '更多')
  await submit('延长期限', { 新的期限: '2099-03-01', 原因: '春节' }, '保存')
  await page.getByText('2099年3月1日前交').waitFor()
  await openMenu(page, '打印')
  assert.equal((await download(page, '打印交款通知单')).match(/您家应出\s*1,600.00/g).length, 11)

  const resident = await phone(t, openid)
  await resident.go('home/index')
  await resident.sees('您家愿意出1,600元吗')
  await resident.tap('去回话')
  await resident.tap('愿意出1,600元')
  await resident.sees('请到社区交')

  await takeCash(page, '1-1-101', { amount: '1000' })
  await book()
  await page.getByRole('row', { name: /1栋1单元101.*差 600.*1,000/ }).waitFor()
  await inspect(page, 'collection')
  await resident.revisit('home/index')
  await resident.tap('看怎么交钱')
  await resident.tap('这笔钱怎么算的')
  await resident.sees('不到一成')

  await page.getByRole('link', { name: '看收支', exact: true }).click()
  await page.getByRole('link', { name: '登记支出' }).click()
  const bill = { 金额: '250', 收款方: '测试公司', 发票: '发票1', 支出用途: '勘察', 从哪笔钱支出: '屋面防水' }
  await dialog.waitFor()
  await fill(dialog, bill)
  await send('登记')
  await book()
  await click('看收支')
  await page.getByText('交齐 0 / 11 户').waitFor()
  await inspect(page, 'collection-ledger')
  await page.getByRole('link', { name: '屋面防水' }).first().click()
  await openMenu(page, '更多')
  await submit('取消筹资', { 原因: '改由财政出资' }, '取消筹资')
  await resident.revisit('inbox/index')
  await resident.tap('筹资取消了')
  await resident.sees('退给您家750元')
  await submit('退还 750 元', { 收据号: '退款1' }, '登记')
  await book()
  await page.getByText('已退 750', { exact: true }).waitFor()
})
