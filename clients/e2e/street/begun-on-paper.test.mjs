// Work that was begun on paper goes on with its true dates, from both sides.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { thisYear } from '../dates.mjs'
import { openOwner } from '../install/owner.mjs'
import { BOOK, findEntry, takeCash } from '../office/cash.mjs'
import { deskOf } from '../office/desk.mjs'
import { choose, openMenu } from '../office/menus.mjs'
import { download, fill, inspect, makeEstate, PICTURE } from '../office/tasks.mjs'
import { asClerk, residentOf } from '../phone/renewal-world.mjs'
import { office } from '../phone/world.mjs'

const at = deskOf('street', 'community')
const MARK = '线下登记，未经本系统计票'
const YEAR = thisYear - 1
const lastYear = (day) => `${YEAR}-${day}`
const nextOf = ({ page }) => page.getByRole('region', { name: '下一步' })
const goOn = (desk, name) => nextOf(desk).getByRole('link', { name }).click()

function totalsOf(homes) {
  const [all, some] = [homes, homes - 1]
  const totals = {
    总户数: all,
    参与户数: all,
    同意户数: some,
    总面积: 80 * all,
    参与面积: 80 * all,
    同意面积: 80 * some,
  }
  return Object.fromEntries(Object.entries(totals).map(([label, n]) => [label, String(n)]))
}

/** Fills the open form as the community's clerk, and confirms the record as the street's. */
async function record({ page }, address, values, picture) {
  const form = page.getByRole('dialog', { name: '线下登记' })
  await fill(form, { 组织单位: '临江社区居民委员会', 扫描件: PICTURE, ...values })
  if (!address.startsWith('/lifts/')) await form.getByRole('button', { name: '查看影响' }).click()
  await form.getByRole('button', { name: '提交复核' }).waitFor()
  await inspect(page, picture + '-form')
  await form.getByRole('button', { name: '提交复核' }).click()
  await form.waitFor({ state: 'detached' })
  const street = await at('street', address)
  await street.page.getByRole('button', { name: '复核', exact: true }).waitFor()
  await inspect(street.page, picture + '-waiting')
  await street.click('复核')
  await street.send('确认')
}

async function bookAll(address, count) {
  const { page } = await at('street', address)
  await page.getByText(`已选 ${count} 笔`).waitFor()
  await page.getByRole('button', { name: BOOK }).click()
  await page.getByRole('button', { name: BOOK }).waitFor({ state: 'detached' })
}

test('a lift that was signed last year reaches its settlement without a false date', async (t) => {
  const estate = await makeEstate(await office(), '旧梯')
  const owner = await openOwner(t, (await residentOf(estate.homes[5].id)).openid, 'old-lift')
  const plan = await asClerk('POST', '/lift-plans', {
    unit_id: estate.units[0].id,
    title: '方案一',
    cost_fen: 300_000_00,
    sharing: { mode: 'area' },
  })
  const lift = '/lifts/' + estate.units[0].id
  const clerk = await at('community', lift)
  const { page, dialog, click, send } = clerk

  await click('已在线下办过')
  await dialog.getByText('总数按现在的名册填入').waitFor()
  assert.deepEqual(
    [await dialog.getByLabel('总户数').inputValue(), await dialog.getByLabel('总面积').inputValue()],
    ['6', '480'],
  )
  await record(clerk, lift, { 开始日期: lastYear('03-01'), 结束日期: lastYear('03-15'), ...totalsOf(6) }, 'lift-vote')
  await owner.hasNothingToDo()
  await owner.looksAtLift('签字')
  await owner.tap('方案、投票和协议')
  await owner.tap('加装电梯表决：通过')
  await owner.reads('共6户，参与6户，同意5户', 'record')

  await at('community', lift)
  await goOn(clerk, '登记签字')
  assert.equal(await dialog.getByLabel('签字日期').inputValue(), '')
  await fill(dialog, { 签字日期: lastYear('03-20'), 已签字的材料: PICTURE })
  await click('全选')
  await send('登记')
  const street = await at('street', lift)
  await street.click('核对无误')
  await street.page.getByText('下一步：公示方案').waitFor()
  await owner.looksAtLift('公示')
  await owner.tap('方案、投票和协议')
  await owner.reads(`${YEAR}年3月20日签过纸质协议`, 'signed')

  await at('community', lift)
  await click('已在线下办过')
  await record(clerk, lift, { 开始日期: lastYear('04-01'), 结束日期: lastYear('04-12') }, 'lift-publicity')

  await at('community', lift)
  await click('改日期')
  for (const [i, room] of ['101', '102', '201', '202', '301', '302'].entries()) {
    await fill(findEntry(page), { 收款日期: lastYear(`0${4 + i}-26`) })
    await takeCash(page, room, { reference: '旧' + room })
  }
  await bookAll(lift, 6)

  await at('community', lift)
  const { items: steps } = (await asClerk('GET', `/lift-plans/${plan.id}/page`)).steps
  assert.ok(steps.slice(1, 6).every(({ automatic, status }) => automatic && status === 'done'))
  for (const [i, { name }] of steps.slice(6, -2).entries()) {
    await page.getByText(`下一步：登记“${name}”`).waitFor()
    await goOn(clerk, '登记这一步')
    await fill(dialog, { 办结: lastYear(`10-${15 + i}`), 图纸: PICTURE })
    await send('保存')
  }
  await goOn(clerk, '登记支出')
  await fill(dialog, { 金额: '300000', 收款方: '电梯公司', 发票: '旧1', 支出用途: '工程款', 日期: lastYear('11-01') })
  await send('登记')
  await bookAll(lift, 1)
  await at('community', lift)
  await goOn(clerk, '办理结算')
  await fill(page.locator('#settlement'), { 账单都已付清: true })
  await page.getByText('各户共担 300,000.00 元').waitFor()
  await click('提交复核')
  await page.getByText('下一步：复核结算').waitFor()
  await at('street', lift)
  await street.click('确认结算')
  await street.send('确认结算')
  await street.page.getByRole('heading', { name: '已完成', exact: true }).waitFor()
  await inspect(street.page, 'old-lift-done')

  const done = (await asClerk('GET', `/lift-plans/${plan.id}/page`)).steps.items.slice(1, -2)
  assert.deepEqual(
    done.slice(0, 4).map((step) => step.done_on),
    ['03-01', '03-15', '03-20', '04-12'].map(lastYear),
  )
  assert.ok(done.every((step) => step.done_on.startsWith(YEAR) && !(step.begun_on > step.done_on)))
})

test("an owner's objection holds last year's vote until two people have answered", async (t) => {
  const estate = await makeEstate(await office(), '旧表决')
  const owner = await openOwner(t, (await residentOf(estate.homes[0].id)).openid, 'objector')
  const address = '/estates/' + estate.id
  const clerk = await at('community', address)
  await choose(clerk.page, '更多', '线下登记')
  const vote = {
    办过的事: '改造方案表决',
    开始日期: lastYear('03-01'),
    结束日期: lastYear('03-15'),
    表决规则: '过半数',
  }
  await record(clerk, '/endings', { ...vote, ...totalsOf(13) }, 'scheme')
  const street = await at('street', '/estates?stage=vote')
  assert.match(
    await street.page.getByRole('row', { name: estate.name }).innerText(),
    new RegExp(`同意 12/13 户业主[^]*线下登记\\s*未经本系统计票`),
  )
  await at('street', address)
  await openMenu(street.page, '打印')
  assert.match(await download(street.page, '打印居民同意情况'), new RegExp(MARK))
  await inspect(street.page, 'recorded-estate')

  await owner.revisit('inbox/index')
  await owner.tap('社区登记了以前办的改造方案表决')
  await owner.reads(MARK, 'record')
  for (const words of ['跟我知道的不一样', '没有问过我家']) await owner.tap(words)
  await owner.reads('交给街道', 'objection')
  await owner.tap('交给街道')
  await owner.reads('意见交给街道了', 'filed')

  await at('street', address)
  await goOn(street, '去答复')
  async function answer({ page, click }, words) {
    await click('直接答复')
    await page.getByRole('textbox', { name: /^答复/ }).fill('原件上有您家的签名，可以来社区看。')
    await inspect(page, 'record-answer')
    await page.locator('form .go').click()
    await page.getByText(words).first().waitFor()
  }
  await answer(street, '：拟答复')
  await answer(await at('community', new URL(street.page.url()).hash.slice(1)), '已答复')
  await at('street', address)
  await street.page.getByText('下一步：摸底排查').waitFor()
  await owner.begin('去说一声', 'answered')
})

test('a manager who was hired years ago is entered from the form that asks for the vote', async () => {
  const address = '/estates/' + (await makeEstate(await office(), '旧物业')).id
  const clerk = await at('community', address)
  await choose(clerk.page, '更多', '登记管理方式')
  await fill(clerk.dialog, { 方式: '物业', 起始日期: '2018-06-01', 物业公司: '安居物业', 物业费: '0.5' })
  await clerk.dialog.getByRole('button', { name: '已在线下办过' }).click()
  const vote = { 开始日期: '2018-05-01', 结束日期: '2018-05-20', 选聘的物业公司: '安居物业', 原件上的结论: '通过' }
  await record(clerk, address, { ...vote, ...totalsOf(12) }, 'manager')
  await clerk.send('登记')
  await clerk.page.getByRole('region', { name: '管理主体' }).getByText(MARK).waitFor()
})
