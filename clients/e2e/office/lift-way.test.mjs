// From a list without floors to a signed agreement, by the page's next step, on a small laptop and a phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect, makeEstate, PICTURE } from './tasks.mjs'

const at = deskOf('street', 'community')
const CLAUSE = '一楼住户不承担电费和维护费。'

test('the next step leads from the plan through its vote to one signed sheet', async (t) => {
  const token = await logIn('street')
  const { units, homes } = await makeEstate(token, '步骤', { floors: false })
  const address = '/lifts/' + units[0].id
  const { page, dialog, click, send } = await at('street', '/lifts/new?unit=' + units[0].id)
  await page.setViewportSize({ width: 1366, height: 650 })
  const next = page.getByRole('region', { name: '下一步' })
  async function takeNext(words) {
    await at('street', address)
    const button = next.locator('.go', { hasText: words })
    assert.ok((await button.boundingBox()).y < 600)
    await button.click()
  }

  await fill(page, { 方案名称: '方案一', '总价（元）': '300000', 分摊方式: '按楼层系数', '302 单独系数': '3' })
  await click('按房号补全楼层')
  assert.equal(await dialog.getByLabel('1单元302').inputValue(), '3')
  assert.equal((await call(token, 'GET', '/properties/' + homes[5].id)).floor, null)
  await inspect(page, 'way-floors')
  await send('确认并写入名册')
  await click('增加条款')
  await fill(page, { 分摊方式: '层内按面积', '1 层系数': '0', '2 层系数': '1', '3 层系数': '2', '第 1 条': CLAUSE })
  await page.getByText('302的单独系数 3.00 不起作用').waitFor()
  await inspect(page, 'way-draft')
  await click('清除这项约定')
  await click('保存')
  await next.waitFor()
  await inspect(page, 'way-next')

  await takeNext('新建表决')
  await choose(page, '更多', '删除草稿')
  await send('删除')
  await takeNext('新建表决')
  await page.getByText('总价300,000.00元').waitFor()
  await inspect(page, 'way-vote')
  const [plan] = (await call(token, 'GET', '/lift-plans?unit_id=' + units[0].id)).items
  const vote = '/motions/' + plan.motion_id
  await takeNext('打开表决草稿')
  await page.getByText('已保存').waitFor()
  await at('street', address)
  const { scope, kind, subject, title, text, closes_at } = await call(token, 'GET', vote)
  assert.deepEqual([scope.id, kind, subject], [units[0].id, 'special', 'lift'])
  await call(token, 'PUT', vote, {
    scope: { type: 'unit', id: scope.id },
    kind,
    subject,
    title,
    text,
    closes_at,
    opens_at: new Date(),
  })
  const people = homes.slice(0, 6).map(() => makePerson())
  const owners = await Promise.all(people.map((person, i) => bind(person, homes[i].id)))
  await call(token, 'POST', vote + '/publish')
  const p = await phone(t, people[5])
  await p.go('motion/detail?id=' + plan.motion_id)
  await p.sees('您家出100,000元')
  await p.sees('方案一（第1版），总价300,000元')
  for (const owner of owners) {
    const [{ voter_id }] = (await ask('GET', vote, undefined, owner)).my_ballots
    await ask('PUT', `${vote}/ballots/${voter_id}`, { choice: 'agree' }, owner)
  }
  await call(token, 'POST', vote + '/close', { reason: '全部投完' })
  await p.go('lift/sign?id=' + plan.id)
  await p.sees(CLAUSE)

  async function enterSheet() {
    await takeNext('登记签字')
    await click('全选')
    await fill(dialog, { 已签字的材料: PICTURE })
    await inspect(page, 'way-sheet')
    await send('登记')
    return at('community', address)
  }
  const second = await enterSheet()
  await second.click('退回')
  await fill(second.dialog, { 哪里有误: '照片看不清' })
  await second.send('退回')
  await enterSheet()
  await second.page.getByText('签字待复核').waitFor()
  await inspect(second.page, 'way-check')
  await second.click('核对无误')
  await second.page.getByText('下一步：公示方案').waitFor()
  assert.ok((await call(token, 'GET', `/lift-plans/${plan.id}/agreement`)).in_force)
})
