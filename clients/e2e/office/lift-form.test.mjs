// A lift plan's form: five answers, with the rest folded away.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asClerk, residentOf } from '../phone/renewal-world.mjs'
import { ask, office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor * 100 + 1, floor * 100 + 2])
const sharesOn = (page) => page.getByRole('table', { name: '各户出多少' })
const moreOn = (page) => page.getByRole('region', { name: '更多设置' })

async function save({ page, click }) {
  await click('保存方案')
  await page.waitForURL(/\?plan=/)
  return asClerk('GET', '/lift-plans/' + page.url().split('plan=')[1])
}

test("the organiser's trial fills the form, which then needs the advancer, the site and a compensation", async () => {
  const { units, homes } = await makeEstate(await office(), '试算', { floors: false, rooms: ROOMS })
  const unit = '/units/' + units[0].id
  const { token } = await residentOf(homes[9].id)
  await ask('PUT', unit + '/organiser', { volunteer: true }, token)
  await asClerk('PUT', unit + '/organiser', { confirmed: true })
  await ask('POST', unit + '/lift-trial', { cost_fen: 58_000_000, subsidy_fen: 20_000_000, propose: true }, token)

  const desk = await at('street', '/lifts/new?unit=' + units[0].id)
  const { page, click } = desk
  await page.getByText(/已按牵头人.*（502）.*的试算填好，请核对/).waitFor()
  await sharesOn(page).getByText('6 层？').waitFor()
  await inspect(page, 'lift-form-floors')
  await click('楼层没错，写入名册')
  await fill(page, { 电梯位置: '单元门北侧，离101的窗户3米', '给这户补偿：1栋1单元101': '10000' })
  await page.getByText('各户共出 390,000').waitFor()
  await click('保存方案')
  assert.equal(await page.locator('input[type=radio]:invalid').count(), 2, 'nobody is proposed as the advancer')

  await page.reload()
  await page.getByText('已找回您上次填写的内容').waitFor()
  await page.getByLabel('各户先垫').check()
  await page.getByText('最后实出 390,000').waitFor()
  assert.match(await sharesOn(page).innerText(), /3 层\s+1\s+301[^]*57,843\s+19,608\s+38,235[^]*10 户出资\s+590,000/)
  assert.ok(await moreOn(page).isHidden())
  await inspect(page, 'lift-form')
  const plan = await save(desk)
  assert.deepEqual(
    [plan.title, plan.advanced_by, plan.whole_yuan, plan.compensation_fen, plan.shares[0].compensation_fen],
    ['方案一', 'homes', true, 1_000_000, 1_000_000],
  )

  const again = await at('street', '/lifts/plans/' + plan.id)
  await fill(again.page, { 修改原因: '核对' })
  assert.ok(await moreOn(again.page).isHidden())
  assert.equal((await save(again)).digest, plan.digest)
})

test('a stored plan that names no advancer stays as it is, until its substance changes', async () => {
  const { units } = await makeEstate(await office(), '旧案')
  const plan = await asClerk('POST', '/lift-plans', {
    unit_id: units[0].id,
    title: '均摊',
    cost_fen: 40_000_000,
    subsidy: { mode: 'fixed', amount_fen: 10_000_000 },
    sharing: { mode: 'equal' },
    clauses: ['一楼住户不承担电费。'],
  })
  const first = await at('street', '/lifts/plans/' + plan.id)
  await fill(first.page, { 方案名称: '各户均摊', 修改原因: '补全名称' }) // the clause has opened 更多设置
  const corrected = await save(first)
  assert.deepEqual([corrected.title, corrected.version, corrected.digest], ['各户均摊', 1, plan.digest])

  const second = await at('street', '/lifts/plans/' + plan.id)
  await fill(second.page, { '总价（元）': '460000', 修改原因: '重新报价' })
  await second.page.locator('input[type=radio]:invalid').first().waitFor()
  await second.page.getByLabel('施工单位垫').check()
  const revised = await save(second)
  assert.deepEqual([revised.version, revised.advanced_by, revised.clauses], [2, 'firm', plan.clauses])
})

test('a total with fen is refused in whole yuan, and one press shares it to the fen', async () => {
  const { units } = await makeEstate(await office(), '角分')
  const desk = await at('street', '/lifts/new?unit=' + units[0].id)
  await fill(desk.page, { '总价（元）': '300000.06', 分摊办法: '广州参考系数' })
  await desk.page.getByRole('alert').getByText('不能取整到元').waitFor()
  await moreOn(desk.page).getByLabel('3 层系数').waitFor()
  assert.equal(await desk.page.getByLabel('4 层系数').count(), 0, 'the stairwell has three floors')
  await inspect(desk.page, 'lift-form-more')
  await desk.click('改为算到分')
  assert.equal((await save(desk)).shares[5].share_fen, 10_000_002)
})

test('the form proposes floors, and computes no share from them', async () => {
  const { units } = await makeEstate(await office(), '门牌', { floors: false, rooms: ['101', '201', '东户'] })
  const { page } = await at('street', '/lifts/new?unit=' + units[0].id)
  await fill(page, { '总价（元）': '300000', 分摊办法: '按专有部分面积' })
  await sharesOn(page).getByText('3 户出资').waitFor()
  assert.deepEqual(await sharesOn(page).locator('tbody th').allInnerTexts(), ['2 层？', '1 层？', '楼层未填'])
  await fill(page, { 分摊办法: '广州参考系数' })
  await sharesOn(page).getByText('3 户出资').waitFor({ state: 'detached' })
  await page.getByRole('button', { name: '按房号补全楼层' }).waitFor() // 东户 has no proposal to confirm
  assert.ok(await page.getByRole('button', { name: '保存方案' }).isDisabled())
})
