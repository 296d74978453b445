// The organiser's and the ground floor's screens on WeChat's simulator.
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { asClerk, liftPlan, residentOf } from '../phone/renewal-world.mjs'
import { office } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor * 100 + 1, floor * 100 + 2])

test('an owner tries a price and leads the stairwell, and the ground floor reads its sum', async (t) => {
  const { units, homes } = await makeEstate(await office(), '小程序', { floors: false, rooms: ROOMS })
  const [unit] = units
  const his = weapp(t, (await residentOf(homes[9].id)).openid)
  his.go('lift/wish?id=' + unit.id)
  await his.tap('自己算一算')
  await his.sees('每户大约出')
  his.type('58', 0)
  his.type('20', 1)
  await his.sees('44,700元')
  await his.tap('我愿意牵头')
  await his.sees('您愿意牵头吗？')
  await his.tap('我愿意牵头')
  await his.sees('等社区确认')

  await asClerk('PUT', `/units/${unit.id}/organiser`, { confirmed: true })
  await liftPlan({ unit, homes })
  his.go('lift/organiser?id=' + unit.id)
  await his.sees('方案出来了')

  const hers = weapp(t, (await residentOf(homes[0].id)).openid)
  hers.go('home/index')
  await hers.tap('去回话')
  await hers.sees('2,000.50')
})
