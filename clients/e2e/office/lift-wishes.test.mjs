// A stairwell before its plan: wishes on the phone and at the desk, the task, and 暂不办理.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asClerk, residentOf } from '../phone/renewal-world.mjs'
import { office, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const REASON = '地下的燃气管线迁不了'

test('wishes become a task, which a deferral ends and a new request brings back', async (t) => {
  const estate = await makeEstate(await office(), '想装', { floors: false, rooms: ROOMS })
  const unit = estate.units[0].id
  const homes = estate.homes.slice(0, 12)
  const owner = await phone(t, (await residentOf(homes[4].id)).openid)
  await owner.go('home/index')
  await owner.tap('想装电梯吗')
  await owner.sees('牵头人和邻居看不到')
  await savePicture(owner.page, 'lift-wish-question')
  await owner.tap(/^\s*想装\s*$/)
  await owner.sees('记下了，您家想装')

  const board = await at('street', '/lifts')
  const listed = board.page.getByRole('listitem').filter({ hasText: estate.name })
  assert.match(await listed.innerText(), /还在问各户.*12 户里 1 户想装/s)
  await inspect(board.page, 'lift-wish-board')

  for (const home of homes.slice(5, 8))
    await asClerk('PUT', `/units/${unit}/lift-intents/${home.id}`, { stance: 'want' })
  const { page, click, send } = await at('street', '/lifts/' + unit)
  await page.getByRole('row', { name: '601' }).getByRole('button', { name: '代记想装' }).click()
  await send('代记想装')
  await page.getByText('二层以上 10 户里 5 户想装').waitFor()
  await inspect(page, 'lift-wish-page')

  await at('street', '/today')
  await page.locator(`a[href$="/lifts/${unit}"]`).first().click()
  await click('暂不办理')
  await fill(page, { 原因: REASON })
  await send('告知各户')
  await page.getByText(REASON).waitFor()
  await inspect(page, 'lift-wish-deferred')

  await owner.revisit('home/index')
  await owner.tap('装电梯暂不办理')
  await owner.sees(REASON)
  await savePicture(owner.page, 'lift-wish-reason')
  await owner.tap('再提一次')
  await owner.tap(/^\s*再提一次\s*$/)
  await owner.sees('已经在问邻居了')
  await at('street', '/lifts/' + unit)
  await page.getByText('提出要装电梯').waitFor()
})

test('a request after a withdrawn plan can be seen and deferred', async (t) => {
  const estate = await makeEstate(await office(), '再提')
  const unit = estate.units[0].id
  const terms = { unit_id: unit, title: '方案一', cost_fen: 50_000_000, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', terms)
  await asClerk('POST', `/lift-plans/${plan.id}/withdraw`, { reason: '报价过期' })
  const owner = await phone(t, (await residentOf(estate.homes[4].id)).openid)
  await owner.go('lift/wish?id=' + unit)
  for (const words of [/^\s*想装\s*$/, '请邻居也说说', /^\s*问问邻居/]) await owner.tap(words)
  await owner.sees('已经在问邻居了')

  const { page, click, send } = await at('street', '/lifts/' + unit)
  await page.getByRole('link', { name: '方案一' }).click()
  await page.getByRole('link', { name: '看各户想不想装' }).click()
  await click('暂不办理')
  await fill(page, { 原因: REASON })
  await send('告知各户')
  await page.getByRole('heading', { name: '暂不办理' }).waitFor()
})
