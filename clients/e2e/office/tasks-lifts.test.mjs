// A stairwell's lift from the homes' intents to the signed papers, all on the screen.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { ask, bind, makePerson } from '../phone/world.mjs'
import { bookOnly, openTill, takeCash } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, openMoreTerms, openPicture, PICTURE } from './tasks.mjs'

const at = deskOf('street', 'community')
const door = (room) => '1栋1单元' + room
let token, estate, unit, plan
before(async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '电梯')
  unit = estate.units[0]
})
const stored = (id = plan.id) => call(token, 'GET', '/lift-plans/' + id)
const sharesOf = ({ shares }, field = 'share_fen') => shares.map((share) => share[field])

/** Saves the draft and returns the variant that the stairwell's page then shows. */
async function save({ page, click }) {
  await click('保存方案')
  await page.getByRole('region', { name: '各户', exact: true }).waitFor()
  return stored(new URLSearchParams(page.url().split('?').at(-1)).get('plan'))
}

test('the intents of a stairwell are read before it has a variant', async () => {
  const home = estate.homes[4]
  const intent = { stance: 'want', will_pay: 'yes', max_fen: 5_000_050, concerns: ['noise'] }
  await ask('PUT', `/units/${unit.id}/lift-intents/${home.id}`, intent, await bind(makePerson(), home.id))
  const { page } = await at('street', '/lifts/' + unit.id)
  assert.match(await page.getByRole('row', { name: '301' }).innerText(), /想装.*50,000\.50.*噪声/s)
})

test('own coefficients, a home that stays out, compensation, running costs and drawings are stored', async () => {
  const desk = await at('street', '/lifts/new?unit=' + unit.id)
  const { page } = desk
  await openMoreTerms(page)
  await fill(page, { '总价（元）': '400000', 补贴方式: '比例', 补贴比例: '30', 补贴上限: '100000', 按整元收: false })
  await page.getByLabel('施工单位垫').check()
  await fill(page, { 分摊办法: '按楼层系数', '1 层系数': '0', '2 层系数': '1' })
  await page.getByRole('alert').getByText('有的楼层没有系数').waitFor()
  assert.ok(await page.getByRole('button', { name: '保存' }).isDisabled())
  await fill(page, {
    '3 层系数': '1.5',
    [door('202 参加')]: false,
    [door('302 单独系数')]: '2.5',
    [door('101 获得补偿')]: '10000.50',
    [door('101 占用专有部分')]: true,
    每年运行维护费: '5000',
    图纸编号和日期: '测试图-01',
  })
  await page.getByText('各户共出 310,000.50').waitFor()
  await page
    .getByRole('region', { name: '更多设置' })
    .getByRole('row', { name: door(302) })
    .getByText('2,500.00')
    .waitFor()
  await inspect(page, 'lift-draft')
  plan = await save(desk)
  assert.deepEqual(sharesOf(plan), [0, 0, 6_200_010, 0, 9_300_015, 15_500_025])
  assert.deepEqual(sharesOf(plan, 'yearly_fen'), [0, 0, 100_000, 0, 150_000, 250_000])
  assert.deepEqual(sharesOf(plan, 'joins'), [true, true, true, false, true, true])
  assert.deepEqual([plan.compensation_fen, plan.shares[0].occupied], [1_000_050, true])
  assert.equal(plan.works.drawings, '测试图-01')
})

test('a corrected title leaves every term and the version as they are', async () => {
  const desk = await at('street', '/lifts/plans/' + plan.id)
  await fill(desk.page, { 方案名称: '方案一：按系数', 修改原因: '补全名称' })
  const after = await save(desk)
  for (const name of ['version', 'digest', 'subsidy', 'households']) assert.deepEqual(after[name], plan[name], name)
  assert.equal(after.title, '方案一：按系数')
})

test('agreed sums are stored once they come to the whole', async () => {
  const desk = await at('street', '/lifts/new?unit=' + unit.id)
  await fill(desk.page, { '总价（元）': '250000', 分摊办法: '约定' })
  await desk.click('增加费用明细')
  await desk.click('增加费用明细')
  await fill(desk.page, { '费用项目 1': '设备', '费用项目 2': '土建', '第 2 项金额': '50000' })
  await fill(desk.page, { [door('301 约定金额')]: '100000.01' })
  await desk.page.getByText(/差额\s*199,999\.99 元/).waitFor()
  await fill(desk.page, { [door('302 约定金额')]: '199999.99' })
  const agreed = await save(desk)
  assert.equal(agreed.title, '方案二')
  assert.deepEqual(sharesOf(agreed), [0, 0, 0, 0, 10_000_001, 19_999_999])
  assert.deepEqual(agreed.cost_items, [
    { name: '设备', amount_fen: 25_000_000 },
    { name: '土建', amount_fen: 5_000_000 },
  ])
})

test('consent to an occupied part is entered, and confirmed from its scan', async () => {
  const address = `/lifts/${unit.id}?plan=${plan.id}`
  const street = await at('street', address)
  await choose(street.page, '更多', '登记签字')
  await fill(street.dialog, { 材料种类: '占用专有部分', [door(101)]: true, 已签字的材料: PICTURE })
  await inspect(street.page, 'lift-consent')
  await street.send('登记')
  const { page, click } = await at('community', address)
  await openPicture(page, page.getByRole('button', { name: '查看扫描件' }))
  await inspect(page, 'lift-page')
  await click('核对无误')
  await page.getByText('签字待复核').waitFor({ state: 'detached' })
  const [home] = (await call(token, 'GET', `/lift-plans/${plan.id}/page`)).agreement.homes
  assert.deepEqual([home.consents, home.consent.status, home.signed], [true, 'signed', false])
})

test('the papers are printed, the drawings opened, and a later joining is computed', async () => {
  const { page, dialog, click, send } = await at('street', `/lifts/${unit.id}?plan=${plan.id}`)
  const print = (name) => openMenu(page, '打印').then(() => download(page, name))
  assert.match(await print('打印补偿协议'), /补偿协议.*1栋1单元101.*10,000\.50/s)
  assert.match(await print('打印签字表'), /签字表.*1栋1单元302.*155,000\.25/s)
  assert.match(await print('下载分摊表'), /155000\.25/)

  await click('方案')
  await click('登记：方案与概算')
  await fill(dialog, { 图纸: PICTURE })
  await send('保存')
  await openPicture(page, page.getByRole('button', { name: '查看材料' }))

  await choose(page, '更多', '住户后加入')
  await fill(dialog, { [door(202)]: true })
  await dialog
    .getByRole('row', { name: door(202) })
    .getByText('51,666.75')
    .waitFor()
})

test('the publicity is drafted for this version and this stairwell', async () => {
  const { page, click } = await at('street', `/lifts/${unit.id}?plan=${plan.id}`)
  await choose(page, '更多', '起草方案公示')
  await click('发布公示')
  await click('确认发布')
  await page.waitForURL(/notices\/\w{26}$/)
  const notice = await call(token, 'GET', '/notices/' + page.url().split('/').at(-1))
  assert.deepEqual([notice.about, notice.audience.id], [{ type: 'lift_plan', id: plan.id, version: 1 }, unit.id])
  assert.match(notice.body, /测试图-01.*310,000\.50/s)
})

test('a pledge names a home of this stairwell, and its waiting slip shows on the lift’s page', async () => {
  const street = await at('street', '/funds/lift/' + plan.id)
  await choose(street.page, '更多', '登记出资')
  await fill(street.dialog, { 房屋: door(301), 金额: '93000.15' })
  const offered = await street.dialog
    .getByLabel('房屋')
    .locator('option:enabled')
    .evaluateAll((all) => all.map((o) => o.value))
  assert.deepEqual(
    offered,
    [0, 1, 2, 4, 5].map((i) => estate.homes[i].id),
  )
  await street.send('登记')
  await openTill(street.page)
  await takeCash(street.page, '301', { reference: '电梯-1' })

  const { page } = await at('community', `/lifts/${unit.id}?plan=${plan.id}`)
  const slip = page.getByRole('row', { name: /电梯-1/ })
  assert.match(await slip.innerText(), /1栋1单元301.*93,000\.15/s)
  await bookOnly(page, '电梯-1')
  const { overview } = await call(token, 'GET', '/ledger?purpose_type=lift&purpose_id=' + plan.id)
  assert.equal(overview.in_fen, 9_300_015)
})

test('the second person sees every term that a revision changes', async () => {
  const street = await at('street', '/lifts/plans/' + plan.id)
  await fill(street.page, { [door('302 单独系数')]: '2', 修改原因: '协商一致' })
  await save(street)
  const { page, click } = await at('community', `/lifts/${unit.id}?plan=${plan.id}`)
  const revision = page.locator('section', { hasText: '方案修改待复核' })
  assert.match(await revision.getByRole('row', { name: door(302) }).innerText(), /系数 2\.5.*系数 2$/s)
  await click('复核通过')
  await revision.waitFor({ state: 'detached' })
  assert.equal((await stored()).version, 2)
})

test('the street adds, changes and deletes a table of coefficients', async () => {
  const { page, dialog, click, send } = await at('street', '/lifts/presets')
  const find = async () => (await call(token, 'GET', '/lift-presets')).items.find((p) => p.name === estate.name)
  await click('新增系数表')
  await fill(dialog, { 名称: estate.name, 层数: '2', '1 层系数': '0', '2 层系数': '1.25', 来源: '测试文件' })
  await inspect(page, 'lift-preset')
  await send('保存')
  await click('修改：' + estate.name)
  await fill(dialog, { '1 层系数': '0.1' })
  await send('保存')
  assert.deepEqual((await find()).sharing, { mode: 'coefficient', coefficients: { 1: 10, 2: 125 } })
  await click('删除：' + estate.name)
  await send('删除')
  assert.equal(await find(), undefined)
})
