// A lift that was agreed on paper reaches its first booked payment. The community's clerk enters everything and keeps
// the lift's page open; the street's colleague checks everything, and comes from the menu each time.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { thisYear } from '../dates.mjs'
import { BOOK, findEntry } from '../office/cash.mjs'
import { deskOf } from '../office/desk.mjs'
import { choose, goTo } from '../office/menus.mjs'
import { fill, inspect, makeEstate, PICTURE } from '../office/tasks.mjs'
import { office } from '../phone/world.mjs'

const at = deskOf('street', 'community')
const MOST_CLICKS = 33 // three of them open 更多, where 加装电梯 is
const lastYear = (day) => `${thisYear - 1}-${day}`
let clicks = 0

/** The page reports each press of the mouse, and each choice from a list or of a file. Text is typed by keyboard. */
async function sitDown(role) {
  const desk = await at(role, '/today')
  await desk.page.exposeFunction('reportClick', () => clicks++)
  await desk.page.addInitScript(() => {
    const { addEventListener, reportClick } = globalThis
    addEventListener('pointerdown', () => reportClick(), true)
    addEventListener('change', ({ target }) => target.matches('select, [type=file]') && reportClick(), true)
  })
  await desk.page.reload()
  return desk
}

const nextOf = ({ page }, title) => page.getByRole('region', { name: '下一步' }).filter({ hasText: title })

async function enterRecord(clerk, title, values) {
  await nextOf(clerk, title).getByRole('button', { name: '已在线下办过' }).click()
  await fill(clerk.dialog, { 组织单位: '临江社区居民委员会', 扫描件: PICTURE, ...values })
  await clerk.send('提交复核')
  await clerk.page.getByRole('button', { name: '取消申请' }).waitFor()
  assert.equal(await clerk.page.getByRole('button', { name: '复核', exact: true }).count(), 0)
}

async function confirmRecord({ page, dialog, send }, estate, consequence) {
  await page.getByRole('link', { name: '去办理：变更登记待复核' }).click()
  const card = page.getByRole('article').filter({ hasText: estate.name })
  await card.getByRole('button', { name: '复核', exact: true }).click()
  await dialog.getByText(consequence).waitFor()
  await inspect(page, 'paper-lift-record')
  await send('确认')
}

async function openLift({ page }, estate) {
  await goTo(page, '加装电梯')
  await page.getByRole('link', { name: estate.name + '1栋1单元', exact: true }).click()
}

test('two people book the first payment with few clicks', async (t) => {
  const estate = await makeEstate(await office(), '纸梯')
  const clerk = await sitDown('community')
  const colleague = await sitDown('street')
  const { page, dialog, click, send } = clerk

  await goTo(page, '加装电梯')
  await page.getByRole('link', { name: '新建方案' }).first().click()
  await page.getByRole('combobox', { name: /^小区/ }).selectOption({ label: estate.name })
  await page.getByRole('combobox', { name: /^单元/ }).selectOption({ label: '1栋1单元' })
  await fill(page, { '总价（元）': '450000', 分摊办法: '均摊' })
  await click('保存方案')

  const totals = { 参与户数: '6', 同意户数: '6', 参与面积: '480', 同意面积: '480' }
  await enterRecord(clerk, '请本单元业主表决', { 开始日期: lastYear('03-01'), 结束日期: lastYear('03-15'), ...totals })
  await colleague.page.reload()
  await confirmRecord(colleague, estate, '结论：')

  await page.reload()
  await nextOf(clerk, '还差 6 户签字').getByRole('link', { name: '登记签字' }).click()
  await fill(dialog, { 签字日期: lastYear('03-20'), 已签字的材料: PICTURE })
  await click('全选')
  await send('登记')
  await openLift(colleague, estate)
  await colleague.click('核对无误')
  await nextOf(colleague, '公示方案').waitFor()

  await page.reload()
  await page.getByRole('button', { name: '登记交款' }).waitFor() // money need not wait for the publicity
  await enterRecord(clerk, '公示方案', { 开始日期: lastYear('04-01'), 结束日期: lastYear('04-12') })
  await goTo(colleague.page, '今日待办')
  await confirmRecord(colleague, estate, '都标明')

  await page.reload()
  await nextOf(clerk, '收齐各户的钱').waitFor()
  await findEntry(page).getByLabel('门牌').and(page.locator(':focus')).waitFor()
  await page.keyboard.type('301\n')
  await findEntry(page).getByText('应出 75,000 元').waitFor()
  await page.keyboard.press('Enter')
  await page.getByText('等同事复核').waitFor()
  assert.match(page.url(), /#\/lifts\//)
  assert.equal(await page.getByRole('button', { name: BOOK }).count(), 0)
  await nextOf(clerk, '复核 1 张凭证').waitFor()
  await inspect(page, 'paper-lift-typed')

  await openLift(colleague, estate)
  await colleague.page.getByText('已选 1 笔，共 75,000 元').waitFor()
  await inspect(colleague.page, 'paper-lift-check')
  await colleague.click(BOOK)
  await colleague.page.getByRole('region', { name: '资金' }).getByText('1/6 户交齐').waitFor()
  await inspect(colleague.page, 'paper-lift-booked')
  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks > 20 && clicks <= MOST_CLICKS, `${clicks} clicks`)

  await choose(colleague.page, '更多', '登记出资')
  await fill(colleague.dialog, { 房屋: '101', 出资方式: '捐', 金额: '3062500' })
  await colleague.dialog.getByRole('button', { name: '登记', exact: true }).click()
  await colleague.dialog.getByText('不能超过整部电梯的总价，最多 450,000.00 元').waitFor()
  await inspect(colleague.page, 'paper-lift-too-much')
})
