// A neighbour joins a lift whose agreement is in force: proposed, cancelled, proposed again, and signed on the phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, passMotion } from './tasks.mjs'

const at = deskOf('street', 'community')

/** Two variants were voted on; five of six homes have signed the first. */
async function agreeOnLift(newcomer) {
  const token = await logIn('street')
  const estate = await makeEstate(token, '加入')
  const [unit] = estate.units
  const homes = estate.homes.slice(0, 6)
  homes[5].owner = await bind(newcomer, homes[5].id)
  const households = [{ property_id: homes[5].id, joins: false }]
  const terms = { unit_id: unit.id, cost_fen: 30_000_000, sharing: { mode: 'equal' }, households }
  const plans = []
  for (const title of ['五户均摊', '另一家报价'])
    plans.push(await call(token, 'POST', '/lift-plans', { ...terms, title }))
  const motion_id = await passMotion(token, unit, homes, 'special', 'lift')
  for (const { id } of plans) await ask('PUT', `/staff/lift-plans/${id}/motion`, { motion_id }, token)
  for (const { id, owner } of homes.slice(0, 5)) {
    await ask('PUT', `/lift-plans/${plans[0].id}/agreement/${id}`, { accept: true, agreement_version: 1 }, owner)
  }
  return '/lifts/' + unit.id
}

async function confirm(address) {
  const { page, click } = await at('community', address)
  await page.getByText('原出资户已签的字不用再签').waitFor()
  await inspect(page, 'lift-joining-revision')
  await click('复核通过')
  await page.getByRole('heading', { name: '方案修改待复核' }).waitFor({ state: 'detached' })
}

async function admit(address) {
  const { page, dialog, send } = await at('street', address)
  await choose(page, '更多', '住户后加入')
  await fill(dialog, { '1栋1单元302': true })
  await dialog.getByText('50,000.00').waitFor()
  await inspect(page, 'lift-joining')
  await send('提交')
  await confirm(address)
}

test('a neighbour joins later, and nobody else signs again', async (t) => {
  const newcomer = makePerson()
  const address = await agreeOnLift(newcomer)
  await admit(address)
  const { page, click, send } = await at('street', address)
  await fill(page, { 本单元的方案: '另一家报价' })
  await page.getByText('本方案不能同时生效').waitFor()
  await at('street', address)
  await page.getByRole('button', { name: '取消后加入' }).waitFor()
  await inspect(page, 'lift-joining-pending')
  await openMenu(page, '打印')
  assert.match(await download(page, '打印协议'), /本版接续第\s*1\s*版/)
  await click('取消后加入')
  await send('取消后加入')
  await confirm(address)
  await admit(address)

  const p = await phone(t, newcomer)
  await p.go('home/index')
  for (const words of ['去签字', /^\s*不签/, '确定不签']) await p.tap(words)
  await p.sees('记下了，您家不签')
  await page.reload()
  await page.getByText('还差 1 户签字，其中 1 户不签').waitFor()
  await page.getByRole('cell', { name: '表示不签' }).waitFor()
  await inspect(page, 'lift-refusal')
  await p.tap('改主意了')
  await p.sees('您家是后加入的')
  await p.sees('只差您家了，签了就不能收回')
  for (const words of ['我签字', '确定签字']) await p.tap(words)
  await p.sees('电梯办到哪一步了')
  await page.reload()
  await page.getByRole('cell', { name: '6/6 户' }).waitFor()
})
