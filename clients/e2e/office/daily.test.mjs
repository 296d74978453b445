// What an office does besides votes, each as the people do it who have to:
// money and papers take two persons.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { dayAhead } from '../dates.mjs'
import { bookOnly, chooseForMoney } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'

const PAPER = { name: '单据.png', mimeType: 'image/png', buffer: Buffer.from('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAQAAAC1HAwCAAAAC0lEQVR42mNk+A8AAQUBAScY42YAAAAASUVORK5CYII=', 'base64') }
const at = deskOf('street', 'community', 'admin')

test('money that one person enters is booked by another', async () => {
  const community = await at('community', '/funds')
  await community.page.getByRole('link', { name: '临江花园改造' }).click()
  await chooseForMoney(community.page, '登记收支', '登记认缴')
  await community.dialog.getByLabel('门牌', { exact: true }).fill('1栋1单元202')
  await community.dialog.getByLabel('金额').fill('2,000')
  await community.dialog.getByRole('option', { name: '临江花园 1栋1单元202' }).waitFor({ state: 'attached' })
  await community.send('登记')
  for (const [amount, reference] of [['1,000.50', '测试-1000'], ['10', '测试-看错了']]) {
    await community.click('登记到账')
    await community.dialog.getByLabel('金额').fill(amount)
    await community.dialog.getByLabel('银行流水号').fill(reference)
    await community.send('登记')
  }

  const street = await at('street', '/funds')
  const row = street.page.getByRole('row', { name: /测试-1000/ })
  await row.getByText('1,000.50').waitFor()
  await bookOnly(street.page, '测试-1000')
  const wrong = street.page.getByRole('row', { name: /测试-看错了/ })
  await wrong.getByRole('button', { name: '退回' }).click()
  await street.dialog.getByLabel('退回原因').fill('单据上没有这一笔')
  await street.send('退回')
  await wrong.waitFor({ state: 'detached' })
  await community.page.reload()
  await community.click('看收支')
  await community.page.getByRole('row', { name: /测试-1000/ }).getByText('1,000.50').waitFor()
})

test('a scheme is written from what residents wish, and shown to them', async () => {
  const { page, click } = await at('street', '/schemes/new')
  await page.getByLabel('小区', { exact: true }).selectOption({ label: '东门新村' })
  const name = await page.getByRole('checkbox').first().evaluate((box) => box.parentElement.textContent.trim())
  await page.getByRole('checkbox').first().check()
  await page.getByLabel(name + '的数量').fill('12.5')
  await page.getByLabel(name + '的概算，元').fill('30000')
  await page.getByLabel(name + '的概算，元').press('Tab')
  await click('增加其他来源')
  await click('保存')
  await page.getByText('请选择每笔资金的来源').waitFor()
  await page.getByRole('combobox', { name: /^来源/ }).selectOption('cash')
  await click('公布并公示')
  await page.getByLabel('发布内容').getByText(/平均每户约.*总共预计花30,000元.*全部是居民直接出资/s).waitFor()
  assert.match(await page.getByLabel('发布内容').innerText(), /^资金来源$/m)
  await click('确认发布')
  await page.getByRole('link', { name: /^公示期到/ }).waitFor()
  await page.getByRole('row', { name: new RegExp(name) }).getByText('30,000.00').waitFor()
  await page.getByRole('link', { name: '发起方案表决' }).waitFor()
})

test('a joint meeting decides, and the community says that it is done', async () => {
  const street = await at('street', '/assessments/meetings')
  await street.click('登记联席会议')
  await street.dialog.getByLabel('会议名称').fill('第 3 次联席会议')
  await street.dialog.getByLabel('地点').fill('街道会议室')
  await street.dialog.getByLabel('参加的单位').fill('街道、临江社区')
  await street.dialog.getByLabel('做什么').fill('清理3栋楼道')
  await street.dialog.getByLabel('责任单位').selectOption({ label: '临江社区' })
  await street.dialog.getByLabel('完成期限').fill(dayAhead(30))
  await street.send('登记')
  await street.page.getByText('清理3栋楼道').waitFor()

  const community = await at('community', '/assessments/meetings')
  await community.click('办结：清理3栋楼道')
  await community.dialog.getByLabel('办理情况').fill('清理完了')
  await community.send('保存')
  await community.page.getByText('清理完了').waitFor()
})

test('a guardian is entered with papers, approved by another person, and no longer votes when the need has ended', async () => {
  const street = await at('street', '/representations')
  await street.click('登记监护人、代表人')
  await street.dialog.getByLabel('门牌', { exact: true }).fill('1栋1单元201')
  await street.dialog.getByLabel('门牌', { exact: true }).press('Tab')
  await street.dialog.getByRole('option', { name: /临江花园 1栋1单元201/ }).waitFor({ state: 'attached' })
  await street.dialog.getByLabel(/^哪一户/).selectOption({ label: '临江花园 1栋1单元201' })
  await street.dialog.getByLabel('代表依据').selectOption('guardian')
  await street.dialog.getByLabel('姓名').fill('测试监护人')
  await street.dialog.getByLabel('说明').fill('业主的儿子，法院指定')
  await street.dialog.getByLabel('证明材料').setInputFiles(PAPER)
  await street.send('登记')

  const community = await at('community', '/representations')
  await community.click('测试监护人，通过')
  const row = community.page.getByRole('row', { name: /测试监护人/ })
  await row.getByText('有效').waitFor()
  await community.click('测试监护人，结束')
  await community.dialog.getByLabel('原因').fill('业主康复了')
  await community.send('结束')
  await row.getByText('已结束').waitFor()
})

test('a long list is made while one waits, and downloaded', async () => {
  const { page, click } = await at('street', '/exports')
  await page.getByLabel('名单').selectOption({ label: '投诉台账' })
  await click('导出')
  const [file] = await Promise.all([page.waitForEvent('download'), click('下载')])
  assert.match(file.suggestedFilename(), /\.(xlsx|csv|zip)$/)
})

test('a new variant of a lift shows what each home pays before it is kept', async () => {
  const { page, click } = await at('street', '/lifts/new')
  await page.getByLabel('小区').selectOption({ label: '石岭小区' })
  await page.getByLabel('单元').selectOption({ label: '1栋2单元' })
  await page.getByLabel('总价').fill('480000')
  await page.getByLabel('分摊办法').selectOption('equal')
  await page.getByText('各户共出 480,000').waitFor()
  await click('保存方案')
  await page.getByRole('heading', { name: '石岭小区1栋2单元加装电梯' }).waitFor()
})

test('into which account households pay, one person says and another confirms', async () => {
  const { page, dialog, send } = await at('street', '/funds')
  await page.getByRole('link', { name: '临江花园改造' }).click()
  await chooseForMoney(page, '更多', '收款账户')
  await dialog.getByLabel('户名').fill('1栋1单元共管户')
  await dialog.getByLabel('开户行').fill('某某银行金沙支行')
  await dialog.getByLabel('账号').fill('6200 0000 0000 0001')
  await dialog.getByLabel('交款期限').fill(dayAhead(20))
  await send('提交复核')
  await page.getByText('尚未核对，住户看不到').waitFor()
  const community = await at('community', '/funds')
  await community.click(/^账户无误，通知住户/)
  await community.page.getByText('收款账户已复核').waitFor()
  await page.reload()
  await choose(page, '新建', '收支')
  await page.getByText('交到 1栋1单元共管户，某某银行金沙支行').waitFor()
})

test('a supervision note, a street’s telephone and a found condition are kept', async () => {
  const visits = await at('street', '/assessments/visits')
  await visits.click('登记督查')
  await visits.dialog.getByLabel('地点').fill('石岭小区')
  await visits.dialog.getByLabel('发现的问题').fill('工地没有围挡')
  await visits.dialog.getByLabel('责任单位').selectOption({ label: '石岭社区' })
  await visits.send('登记')
  await visits.page.getByText('工地没有围挡').waitFor()
  assert.equal(await visits.page.getByRole('button', { name: '整改好了：工地没有围挡' }).count(), 0, 'no day was set: nothing is to be mended')

  const settings = await at('street', '/settings')
  await settings.click('修改石岭社区的电话、地址和办公时间')
  await settings.dialog.getByLabel('电话').fill('0857-7200001')
  await settings.send('保存')
  await settings.page.getByText('0857-7200001').waitFor()

  const estates = await at('street', '/estates')
  await estates.page.getByRole('link', { name: '粮站大院', exact: true }).click()
  await estates.page.getByRole('heading', { name: '粮站大院', exact: true }).waitFor()
  await choose(estates.page, '更多', '摸底排查')
  await estates.dialog.locator('summary', { hasText: '居住环境条件差' }).click()
  await estates.dialog.locator('details[open]').getByLabel('具体情况').fill('屋面漏水')
  await estates.dialog.getByLabel('排查依据').fill('入户排查')
  await estates.dialog.getByRole('button', { name: '保存', exact: true }).click()
  await estates.dialog.getByText('请选择“是”或“不是”').waitFor()
  await estates.dialog.getByRole('radiogroup', { name: '居住环境条件差' }).getByLabel('是', { exact: true }).check()
  await estates.send('保存')
  await choose(estates.page, '更多', '摸底排查')
  await estates.dialog.getByText('屋面漏水').waitFor()
})

test('the overview says whose satisfaction it shows', async () => {
  const { page } = await at('street', '/overview')
  assert.equal(await page.getByText('满意率来自').innerText(), '满意率来自《东门新村改造满意度调查》的“您对本次改造总体是否满意”，调查范围：东门新村。')
})

test('a questionnaire that was filled in on paper is entered, and the next home follows', async () => {
  const { page, click } = await at('street', '/surveys')
  await page.getByRole('link', { name: '入户意愿调查表' }).first().click()
  await page.getByRole('link', { name: /^未作答的/ }).click()
  const home = page.locator('form h2')
  const first = await home.textContent()
  await page.getByRole('radio', { name: '同意', exact: true }).check()
  await page.getByRole('group', { name: '填写人' }).getByLabel('产权人').check()
  await click('保存，下一户')
  await page.getByText('保存成功。').waitFor()
  assert.notEqual(await home.textContent(), first)
})

test('the year’s holiday notice is pasted, and counts after one has seen what was read', async (t) => {
  // The page shows this year and the next, so the browser stays in the year before that of the made-up notice.
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.clock.install({ time: new Date('2026-12-01T10:00:00+08:00') })
  await page.goto(BASE + '/office/?demo=street#/settings?section=holidays')
  const dialog = page.getByRole('dialog')
  await page.getByRole('button', { name: '导入放假通知' }).click()
  await dialog.getByLabel(/^国务院办公厅的通知/).fill(`国务院办公厅关于2027年部分节假日安排的通知
一、元旦：1月1日（周五）至3日（周日）放假，共3天。二、春节：2月5日（农历除夕、周五）至11日放假调休，共7天。1月31日（周日）、2月20日（周六）上班。三、清明节：4月3日至5日放假，共3天。
四、劳动节：5月1日至5日放假调休，共5天。4月25日（周日）、5月8日（周六）上班。五、端午节：6月9日（周三）放假1天，不调休。六、中秋节：9月15日（周三）放假1天，不调休。七、国庆节：10月1日至7日放假调休，共7天。9月26日（周日）、10月9日（周六）上班。`)
  await dialog.getByRole('button', { name: '预览' }).click()
  const springFestival = { name: /春节.*2月5日至.*2月11日.*2月20日上班/ }
  await dialog.getByRole('row', springFestival).waitFor()
  assert.doesNotMatch(await dialog.innerText(), /增加 0 天，更正 0 天，去掉 0 天/, 'it differs from the real notice')
  await dialog.getByRole('button', { name: '确认无误，保存' }).click()
  await dialog.waitFor({ state: 'detached' })
  await page.getByRole('row', springFestival).waitFor()
})

test('an administrator picks the department of a new account from the list', async () => {
  const { page, dialog, click, send } = await at('admin', '/accounts')
  await click('新建账号')
  await dialog.getByLabel('姓名').fill('测试部门')
  await dialog.getByLabel('用户名').fill('test-department')
  await dialog.getByLabel('岗位').selectOption('department')
  await dialog.getByLabel(/^辖区/).selectOption('520523001')
  await dialog.getByLabel(/^部门/).selectOption({ index: 1 })
  await dialog.getByLabel('第一次登录的密码').fill('Gong-Di-2027')
  await send('新建')
  const row = page.getByRole('row', { name: /test-department/ })
  for (const deed of ['停用', '恢复']) {
    await row.getByRole('button', { name: deed + '：test-department' }).click()
    await dialog.getByLabel(deed + '的原因').fill('调岗')
    await send(deed)
  }
  await row.getByText('未修改初始密码').waitFor()
})

test('a quarter that is over is settled, a community objects once, and reads the answer', async () => {
  const open = async (role) => {
    const opened = await at(role, '/assessments')
    await opened.page.getByLabel('考核期').selectOption({ index: 1 })
    return opened
  }
  const street = await open('street')
  await street.click('确定这一期')
  await street.send('确定')
  await street.page.getByText('已确定').waitFor()

  const community = await open('community')
  await community.click('提出异议')
  await community.dialog.getByLabel('异议内容').fill('有一件不归我们办')
  await community.send('提出')

  await open('street')
  await street.page.getByRole('row', { name: /有异议/ }).getByRole('button').click()
  await street.click('答复异议')
  await street.dialog.getByRole('combobox').selectOption({ label: '成立' })
  await street.dialog.getByLabel('答复').fill('核实过，下一期起不算')
  await street.send('答复')
  await open('community')
  await community.page.getByText('核实过，下一期起不算').waitFor()
})

test('what residents wrote for others to see is let through, or not, with the reason', async () => {
  const { page, click } = await at('street', '/content-checks')
  const reasons = page.getByLabel('不通过的原因，写的人会看到')
  await reasons.first().waitFor()
  const waiting = await reasons.count()
  await reasons.first().fill('有别人的电话号码')
  await click('不通过')
  await page.waitForFunction((left) => document.querySelectorAll('form.row').length === left, waiting - 1)
  await click('通过')
  await page.waitForFunction((left) => document.querySelectorAll('form.row').length === left, waiting - 2)
})
