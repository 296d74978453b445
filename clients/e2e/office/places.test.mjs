// Homes, buildings and estates are renumbered and retired.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street', 'community')

async function record(role, address, button, values, deed, picture) {
  const { page, dialog, click, send } = await at(role, address)
  await page.locator('main h1').waitFor()
  const isRare = await page.locator('main .menu-button').getByText(button, { exact: true }).count()
  await (isRare ? choose(page, '更多', button) : click(button))
  await fill(dialog, values)
  await click('查看影响')
  await dialog.getByRole('button', { name: deed, exact: true }).waitFor()
  if (picture) await inspect(page, 'places-' + picture)
  await send(deed)
  return page
}
const confirm = (address) => record('community', address, '复核', {}, '确认')

test('a running vote and a lift plan point out what has changed', async () => {
  const token = await logIn('street')
  const { id, homes, units } = await makeEstate(token, '门牌')
  const motion = await call(token, 'POST', '/motions', {
    scope: { type: 'estate', id },
    kind: 'willingness',
    title: '改造意愿',
    text: '是否愿意？',
    opens_at: inDays(-0.01),
    closes_at: inDays(1),
  })
  await call(token, 'POST', `/motions/${motion.id}/publish`)
  const plan = await call(token, 'POST', '/lift-plans', {
    unit_id: units[0].id,
    title: '按面积分摊',
    cost_fen: 40_000_000,
    sharing: { mode: 'area' },
    households: [{ property_id: homes[1].id, joins: false }],
  })
  await call(token, 'PATCH', '/properties/' + homes[2].id, { area_m2: 91.5, reason: '不动产权证' })

  const page = await record(
    'street',
    '/homes/' + homes[0].id,
    '更改门牌',
    { 房号: '103', 理由: '录错' },
    '确认',
    'room',
  )
  await page.getByRole('heading', { name: '1栋1单元103' }).waitFor()
  await record(
    'street',
    '/estates/' + id,
    '更改楼栋或单元号',
    { 原编号: '整栋', 新编号: '5号楼', 理由: '重新编号' },
    '确认',
    'building',
  )
  await page.getByText('“1栋”改为“5栋”').waitFor()
  await inspect(page, 'places-estate')
  const duplicate = { 事由: '重复登记', 理由: '登记了两次' }
  await record('street', '/homes/' + homes[1].id, '注销房屋', duplicate, '提交复核', 'retire')
  await confirm('/homes/' + homes[1].id)
  await at('street', '/homes?estate=' + id)
  await choose(page, '更多', '已注销的房屋')
  await page.getByText('已注销', { exact: true }).waitFor()
  await page.getByRole('link', { name: '5栋1单元102' }).click()
  await page.getByText('这一户已于').waitFor()
  await inspect(page, 'places-retired')

  await at('street', '/motions/' + motion.id)
  await page.getByText('房屋登记更正了面积').waitFor()
  await page.getByText(/1栋1单元102\s+移出名册/).waitFor()
  await inspect(page, 'places-vote')
  assert.equal(await page.getByRole('button', { name: '复核无误，更正' }).count(), 0)

  await at('street', '/lifts/' + units[0].id)
  await page.getByText('方案仍按原面积分摊').waitFor()
  await inspect(page, 'places-lift')
  await page.getByRole('link', { name: '保存新的一版' }).click()
  await fill(page, { 修改原因: '名册有变' })
  await page.getByRole('button', { name: /^保存/ }).click()
  await page.getByRole('region', { name: '各户', exact: true }).waitFor()
  assert.equal((await call(token, 'GET', '/lift-plans/' + plan.id)).shares.length, 5)
  await call(token, 'POST', `/motions/${motion.id}/cancel`, { reason: '另行组织' })
})

test('a duplicate estate is retired, found again and restored', async () => {
  const token = await logIn('street')
  const { id, name } = await makeEstate(token, '重复')
  await record('street', '/estates/' + id, '注销小区', { 事由: '重复登记', 理由: '导入了两次' }, '提交复核')
  await confirm('/estates/' + id)
  const { page } = await at('street', '/estates')
  await page.getByText('已注销的小区').click()
  await page.getByRole('link', { name }).waitFor()
  await inspect(page, 'places-estates')
  await page.getByRole('link', { name }).click()
  await page.getByText('这个小区已于').waitFor()
  await inspect(page, 'places-retired-estate')
  await record('street', '/estates/' + id, '撤回', { 理由: '并非重复' }, '提交复核')
  await confirm('/estates/' + id)
  assert.equal((await call(token, 'GET', '/properties?estate_id=' + id)).total, 12)
})
