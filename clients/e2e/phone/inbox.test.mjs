// Messages and the home screen: what is new, what waits, and what goes once she has seen it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { dayAhead } from '../dates.mjs'
import { savePicture } from '../pictures.mjs'
import { makeEstate } from './landlord.mjs'
import { announceOutage, asClerk, residentOf } from './renewal-world.mjs'
import { applyFor } from './requests.mjs'
import { findBarriers } from './unsighted.mjs'
import { ask, phone } from './world.mjs'

const size = { width: 360, height: 720 }
const readInbox = async ({ token }) => (await ask('GET', '/inbox', undefined, token)).items
const readText = (p) => p.page.locator('.phone:visible').innerText()
const findGroup = (p, name) => p.page.locator(`.part:has-text("${name}") + .list`)

async function waitForMessage(resident, isWanted) {
  while (!(await readInbox(resident)).some(isWanted)) await sleep(200)
}

/** Checks a screen with axe, also in 大字. */
async function inspect(p, name) {
  await p.settled()
  for (const [suffix, next] of [
    ['', '大字'],
    ['-large', '小字'],
  ]) {
    assert.deepEqual(await findBarriers(p.page), [])
    await savePicture(p.page, 'inbox-' + name + suffix, { fullPage: true })
    await p.tap(next)
  }
}

async function newEstate() {
  const { estate, homes } = (await makeEstate()).near
  const [unit] = (await asClerk('GET', `/estates/${estate.id}/units`)).items
  return { estate, unit, homes }
}

async function openVote(estate) {
  const time = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 5 * 86_400_000) }
  const scope = { type: 'estate', id: estate.id }
  const draft = { kind: 'willingness', title: '修屋面', text: '是否同意修屋面？', scope, ...time }
  const { id } = await asClerk('POST', '/motions', { ...draft, door_list: false }) // it takes no waiting answer
  return asClerk('POST', `/motions/${id}/publish`)
}

async function askForMoney(estate) {
  const scope = { type: 'estate', id: estate.id }
  const terms = { scope, title: '屋面防水', basis: 'per_home', amount_fen: 145000, due_on: dayAhead(20) }
  const { id } = await asClerk('POST', '/collections', terms)
  await asClerk('POST', `/collections/${id}/publish`)
}

test('her bill waits, and what she has done or opened is no longer new', { timeout: 120_000 }, async (t) => {
  const { estate, unit, homes } = await newEstate()
  const owner = await residentOf(homes[0].id)
  await openVote(estate)
  await askForMoney(estate)
  await announceOutage(unit)
  for (const kind of ['motion_opened', 'notice']) await waitForMessage(owner, (m) => m.kind === kind)

  const p = await phone(t, owner.openid, { size })
  await p.go('home/index')
  await p.page.getByLabel('消息，3条没看').waitFor()
  await p.tap('去投票')
  await p.choose(/^\s*同意/)
  await p.tap('提交：同意')
  assert.equal(p.taps, 3)
  await p.tap('拒绝')
  await p.sees('投好了')
  await p.revisit('home/index')
  await p.tap('换水管，停水')
  await p.sees('请先存好水')
  assert.doesNotMatch(await readText(p), /全文/)
  await inspect(p, 'notice')
  for (const words of ['知道了', '拒绝']) await p.tap(words)
  await p.page.getByLabel('消息，1条没看').waitFor() // back at home, although another step waits
  assert.doesNotMatch(await readText(p), /您已经办过的|已经投好了/)
  await inspect(p, 'home')

  await p.tap('消息')
  await findGroup(p, '等您办').getByText('屋面防水').waitFor()
  assert.equal(await findGroup(p, '等您办').locator('.row').count(), 1)
  assert.equal(await findGroup(p, '看看就行').locator('.row').count(), 3)
  assert.equal(await findGroup(p, '看看就行').locator('.new').count(), 0)
  await inspect(p, 'list')
  assert.deepEqual(
    (await readInbox(owner)).filter((m) => !m.read_at).map((m) => m.kind),
    ['collection'],
  )
  await p.tap('屋面防水')
  await p.sees('1,450')
  await p.tap('返回')
  await waitForMessage(owner, (m) => m.kind === 'collection' && m.read_at && m.asks)
})

test('a push leads to its page, and only its message is read', { timeout: 120_000 }, async (t) => {
  const { estate, unit, homes } = await newEstate()
  const owner = await residentOf(homes[0].id)
  await askForMoney(estate)
  const outage = await announceOutage(unit)
  await waitForMessage(owner, (m) => m.kind === 'notice')
  const bill = (await readInbox(owner)).find((m) => m.kind === 'collection')

  const p = await phone(t, owner.openid, { size })
  await p.go(`inbox/index?about=${bill.about.id}&kind=collection`)
  await p.page.waitForURL(/renewal\/collection/)
  await waitForMessage(owner, (m) => m.id === bill.id && m.read_at)
  assert.equal((await readInbox(owner)).find((m) => m.kind === 'notice').read_at, null)

  await p.go('notice/detail?id=' + outage.id) // a template's own page
  await p.sees('请先存好水')
  await p.tap('返回')
  await waitForMessage(owner, (m) => m.kind === 'notice' && m.read_at)
})

test('who waits for the clerk sees what is on the wall, and reads once that she is verified', async (t) => {
  const { estate, unit, homes } = await newEstate()
  const vote = await openVote(estate)
  await announceOutage(unit)
  const draft = {
    kind: 'announcement',
    title: '楼道粉刷',
    body: '正文',
    audience: { type: 'estate', id: estate.id },
  }
  await asClerk('POST', `/notices/${(await asClerk('POST', '/notices', draft)).id}/publish`)
  const applicant = await applyFor(homes[0].id, { relation: 'owner', came_for: 'motion:' + vote.id })

  const p = await phone(t, applicant.openid, { size })
  await p.go('home/index')
  for (const words of ['还没有核实身份', '换水管，停水']) await p.sees(words)
  await inspect(p, 'waiting-home')
  await p.tap(/^公告$/)
  await p.sees('才能看全部')
  assert.doesNotMatch(await readText(p), /还没有/)
  await p.sees('楼道粉刷')
  await inspect(p, 'waiting-notices')
  await p.tap('换水管，停水')
  await p.sees('请先存好水')
  await p.go('archive/list?section=motions')
  await p.sees('在纸上办也算数')
  await inspect(p, 'waiting-votes')

  await asClerk('POST', `/motions/${vote.id}/cancel`, { reason: '方案要改' })
  await asClerk('POST', `/bindings/${applicant.id}/verify`, {})
  await p.revisit('home/index')
  for (const words of ['您家核实好了', '楼道粉刷']) await p.sees(words)
  assert.doesNotMatch(await readText(p), /接着办之前的事/)
  await inspect(p, 'passed')
  await p.tap(/^我家$/)
  await p.tap('返回')
  await p.sees('今天没有要办的事')
  assert.doesNotMatch(await readText(p), /核实好了/)

  const other = await phone(t, applicant.openid, { size })
  await other.go('home/index')
  await other.sees('今天没有要办的事')
  assert.doesNotMatch(await readText(other), /核实好了/)
  await other.go('bind/request?id=' + applicant.id)
  await other.sees('核实好了')
  assert.doesNotMatch(await readText(other), /接着办之前的事/)
})
