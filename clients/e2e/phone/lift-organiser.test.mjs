// An owner tries a price, volunteers and is confirmed; his page shows doors, and his neighbours his estimate.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { savePicture } from '../pictures.mjs'
import * as made from './renewal-world.mjs'
import { BASE, office, phone, sampleOwner } from './world.mjs'

const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor * 100 + 1, floor * 100 + 2])
const size = { width: 375, height: 667 }

async function look(p, name) {
  await p.settled()
  await savePicture(p.page, 'organiser-' + name)
}

async function typePrices(p, cost, subsidy) {
  await p.sees('每户大约出')
  const fields = p.page.locator('input:visible')
  await fields.nth(0).fill(cost)
  await fields.nth(1).fill(subsidy)
}

async function openDesk(p, unit) {
  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 768 })
  await desk.goto(`${BASE}/office/?demo=street#/lifts/${unit}`)
  return desk
}

test('an owner tries a price, leads the stairwell, hands in his trial and steps down', async (t) => {
  const { units, homes } = await makeEstate(await office(), '牵头', { floors: false, rooms: ROOMS })
  const wish = 'lift/wish?id=' + units[0].id
  const his = await phone(t, (await made.residentOf(homes[9].id)).openid, { size })
  const hers = await phone(t, (await made.residentOf(homes[4].id)).openid, { size })
  await his.go(wish)
  await his.tap('自己算一算')
  await typePrices(his, '580000', '')
  await his.sees('请按万元填')
  await typePrices(his, '58', '20')
  await his.sees('44,700元')
  await look(his, 'trial')
  await his.tap('我愿意牵头')
  await his.sees('您愿意牵头吗？')
  await look(his, 'offer')
  await his.tap('我愿意牵头')
  await his.sees('等社区确认')

  const desk = await openDesk(his, units[0].id)
  await desk.getByText('愿意牵头').waitFor()
  await savePicture(desk, 'organiser-volunteer')
  await desk.getByRole('button', { name: '确认牵头人' }).click()
  await desk.getByRole('button', { name: '结束牵头' }).waitFor()

  await his.revisit('home/index')
  await his.tap('我牵头的电梯')
  await his.sees('问个价，算一算')
  await look(his, 'first-step')
  await his.tap('算一算')
  await typePrices(his, '58', '20')
  await his.sees('44,700元')
  await his.tap('交给社区起草方案')
  await his.sees('等社区起草方案')

  await hers.go(wish)
  await hers.sees('37,300元')
  await hers.sees('住502')
  await look(hers, 'wish')

  await his.tap('不当牵头人了')
  await his.tap(/^\s*不当了\s*$/)
  await his.sees('今天没有要办的事')
  await hers.revisit(wish)
  await hers.sees('想装电梯吗？')
  await hers.settled()
  assert.doesNotMatch(await hers.page.locator('.phone:visible').innerText(), /37,300|住502/)
  assert.deepEqual([...his.seen.errors, ...hers.seen.errors], [])
})

test('the demo leads to an organiser with three doors to visit, and to the ground floor', async (t) => {
  const p = await phone(t, (await sampleOwner()).openid, { size })
  await p.go('home/index')
  await p.tap('换一位示例业主')
  await p.sees('食品厂宿舍 2栋1单元502')
  await look(p, 'home')
  await p.tap('我们单元的电梯')
  await p.sees('您在牵头：还有3户没签')
  await look(p, 'lift')
  await p.tap('我牵头的电梯')
  await p.sees('302、501、602')
  await look(p, 'doors')
  await p.tap('大字')
  await savePicture(p.page, 'organiser-doors-large', { fullPage: true })
  await p.tap('小字')
  await p.tap('发到群里')
  await p.sees('协议还差3户签字')

  const desk = await openDesk(p, new URL(p.page.url()).hash.match(/id=(\w+)/)[1])
  await desk.getByRole('button', { name: '结束牵头' }).waitFor()
  await savePicture(desk, 'organiser-confirmed')

  await p.revisit('home/index')
  await p.tap('换一位示例业主')
  await p.sees('食品厂宿舍 2栋1单元101')
  await p.sees('补偿')
  assert.deepEqual(p.seen.errors, [])
})
