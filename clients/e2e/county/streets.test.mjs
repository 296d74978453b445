// The county's administrator adds a street, and its clerk begins to work. It changes what the demo's
// first street may do, so it has a demo of its own. With SHOTS=folder it leaves pictures.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { deskOf } from '../office/desk.mjs'
import { goTo, openMainMenu } from '../office/menus.mjs'

const at = deskOf('admin', 'street')
const shoot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` })

test('the administrator adds a street with its account, and renames it', async () => {
  const { page, dialog, click, send } = await at('admin', '/areas')
  await click('增加街道')
  await dialog.getByLabel('名称').fill('岩孔街道')
  await dialog.getByLabel('区划代码').fill('330106100')
  await dialog.getByRole('button', { name: '增加', exact: true }).click()
  await dialog.getByText('前 6 位应为本县（区）代码 520523').waitFor()
  await shoot(page, 'add')
  await dialog.getByLabel('区划代码').fill('520523100')
  await send('增加')
  await click('新建账号')
  await dialog.getByLabel('姓名').fill('测试乙')
  await dialog.getByLabel('用户名').fill('second-clerk')
  await dialog.getByLabel('第一次登录的密码').fill('Gong-Di-2027')
  await send('新建')
  await click('岩孔街道更名')
  await dialog.getByLabel('新名称').fill('岩孔镇')
  await shoot(page, 'rename')
  await send('保存')
  await click('为岩孔镇增加社区')
  await dialog.getByLabel('社区名称').fill('永丰社区')
  await send('增加')
  await page.getByRole('row', { name: /永丰社区 520523100001/ }).waitFor()
  await shoot(page, 'areas')
})

test('the administrator changes the policy, hides ranks and retires a department', async () => {
  const { page, dialog, click, send } = await at('admin', '/settings?section=county')
  await click('修改县级设置')
  await dialog.getByLabel('政策文件名称').fill('老旧小区改造实施细则')
  await dialog.getByLabel('发文字号').fill('测政办〔2026〕1号')
  await dialog.getByLabel('隐藏考核的名次和分数').check()
  await shoot(page, 'profile')
  await send('保存')
  await page.getByText('《老旧小区改造实施细则》（测政办〔2026〕1号）').waitFor()
  await page.getByRole('link', { name: '部门', exact: true }).click()
  await click('停用县民政局')
  await shoot(page, 'retire')
  await send('停用')
  await page.getByRole('link', { name: '投诉分派规则' }).click()
  await page.getByRole('row', { name: /养老服务设施 各街道办事处/ }).waitFor()
})

test('the first street sees no rank and no point, and whom a message missed', async () => {
  for (const [address, words] of [
    ['/assessments', '各项指标'],
    ['/overview', '查看各项指标'],
  ]) {
    const { page } = await at('street', address)
    await page.getByText(words).scrollIntoViewIfNeeded()
    await shoot(page, address.slice(1))
    assert.doesNotMatch(await page.locator('main').innerText(), /排名|得分|第 \d+ 名|加分|权重/)
  }
  const { page } = await at('street', '/messages')
  await page.getByRole('link', { name: /石岭小区/ }).waitFor()
  await shoot(page, 'messages')
})

test('the second street’s clerk finds only that street', async () => {
  const { browser, page, seen } = await open({ width: 1366, height: 650 })
  after(() => browser.close())
  await page.goto(BASE + '/office/')
  await page.getByLabel('用户名').fill('second-clerk')
  await page.getByLabel('密码', { exact: true }).fill('Gong-Di-2027')
  await page.keyboard.press('Enter')
  const passwords = page.locator('input[autocomplete=new-password]')
  await passwords.first().waitFor()
  for (const field of await page.locator('input[autocomplete=current-password]').all()) await field.fill('Gong-Di-2027')
  for (const field of await passwords.all()) await field.fill('Yan-Kong-2028')
  await page.keyboard.press('Enter')
  await page.locator('.nav').waitFor()
  await openMainMenu(page)
  for (const link of await page.locator('.nav a[href^="#/"]').all()) {
    await openMainMenu(page)
    await link.click()
    await link.and(page.locator('[aria-current]')).waitFor()
    await seen.settled()
    assert.doesNotMatch(await page.locator('body').innerText(), /鼓场|临江花园|石岭/)
  }
  await goTo(page, '设置')
  await page.getByRole('heading', { name: '设置', exact: true }).waitFor()
  for (const link of await page.getByRole('navigation', { name: '设置项目' }).getByRole('link').all()) {
    await link.click()
    await seen.settled()
    assert.doesNotMatch(await page.locator('body').innerText(), /鼓场|临江花园|石岭/)
    assert.equal(await page.getByRole('button', { name: /增加部门|导入放假通知|修改县级设置/ }).count(), 0)
  }
  await shoot(page, 'second-settings')
  await page.getByRole('link', { name: '部门', exact: true }).click()
  await page.getByRole('button', { name: '修改岩孔镇人民政府' }).scrollIntoViewIfNeeded()
  await shoot(page, 'second-departments')
})
