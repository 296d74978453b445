// Owners deny papers on the phone and at the counter, and the street decides.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { enterPapers, SCAN } from '../phone/papers.mjs'
import { asClerk, residentOf } from '../phone/renewal-world.mjs'
import { ask, colleague, office, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call } from './staff.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street', 'community')

/** Publishes a vote of six homes, the first of them bound. Voting and counting each take so many seconds. */
async function openVote(seconds) {
  const { units, homes } = await makeEstate(await office(), '代签')
  const owner = await residentOf(homes[0].id)
  const { id } = await asClerk('POST', '/motions', {
    scope: { type: 'unit', id: units[0].id },
    kind: 'ordinary',
    title: '更换单元门',
    text: '是否同意？',
    opens_at: new Date(),
    closes_at: new Date(Date.now() + seconds * 1000),
    count_until: new Date(Date.now() + seconds * 2000),
    paper_check: 'single',
  })
  return { vote: await asClerk('POST', `/motions/${id}/publish`), homes, owner }
}

async function decide({ dialog, click, send }, outcome, fields, deed = '确认') {
  await click(outcome)
  await fill(dialog, fields)
  await click('查看影响')
  await dialog.getByRole('status').waitFor()
  await savePicture(dialog, 'doubt-' + outcome)
  await send(deed)
}

async function denyOnPhone(t, owner, page, way) {
  const p = await phone(t, owner.openid)
  await p.go(page)
  for (const words of [way, /^\s*不是我签的/, '提交：不是我签的']) await p.tap(words)
  await p.sees('记下了，等街道核实')
  return p
}

test('three forged papers are struck: of a bound owner, an unbound one, and one who binds after the seal', async (t) => {
  const { vote, homes, owner } = await openVote(3600)
  const address = '/motions/' + vote.id
  await enterPapers(vote.id, owner.home)
  const bound = await denyOnPhone(t, owner, 'inbox/index', '不是我签的')
  await bound.sees('您可以自己投')

  const street = await at('street', address)
  const { page, dialog, click } = street
  let scansOpened = 0
  page.on('request', (request) => (scansOpened += request.url().includes('/scans/')))
  await choose(page, '更多', '提前出结果')
  await dialog.getByText('现在还不能出结果').waitFor()
  await dialog.getByText('1 户业主否认代录的票，尚未核实').waitFor()
  assert.equal(await dialog.getByRole('button', { name: '出结果' }).count(), 0)
  await inspect(page, 'doubt-seal')
  await at('street', '/today')
  await page.getByRole('link', { name: '去办理：待核实的投票和签字' }).click()
  await page.locator('article', { hasText: vote.title }).getByRole('button', { name: '核实' }).click()
  await page.getByAltText('纸质票照片').waitFor()
  await inspect(page, 'doubt-scan')
  await decide(street, '作废', { 理由: '笔迹不符' })
  assert.equal(scansOpened, 1)
  await bound.revisit('inbox/index')
  await bound.tap('这一项不算数')
  await bound.sees('理由：“笔迹不符”')

  const counter = await at('community', '/homes/' + homes[1].id)
  await choose(counter.page, '更多', '登记业主否认')
  await counter.dialog.getByRole('radio').check()
  await fill(counter.dialog, { 来人姓名: '测试甲', 来人的说明: '那天在外地' })
  await inspect(counter.page, 'doubt-counter')
  await counter.send('登记')
  await counter.click('查看')
  await counter.page.getByText('这项否认由您登记').waitFor()
  await inspect(counter.page, 'doubt-home')
  await at('street', address)
  await click('核实')
  await decide(street, '作废', { 理由: '没有原件' })
  await asClerk('POST', address + '/close', { reason: '都已交票' })
  assert.equal((await asClerk('GET', address + '/tally')).participating.heads, 4)

  const result = 'motion/result?id=' + vote.id
  const late = await denyOnPhone(t, await residentOf(homes[2].id), result, '纸上不是我签的')
  await at('community', address)
  await counter.page.getByText('有1张票正在核实').waitFor()
  await counter.click('核实')
  await decide(counter, '作废', { 理由: '邻居代签' }, '提交复核')
  await at('street', address)
  await click('核实')
  await decide(street, '复核', {})
  await (await openMenu(page, '更多')).getByRole('button', { name: '登记撤销' }).waitFor()
  await page.keyboard.press('Escape')
  await page.getByText('已作废', { exact: true }).nth(2).waitFor()
  await inspect(page, 'doubt-challenged')
  await decide(street, '维持决定', { 理由: '两户已书面追认' }, '提交复核')
  const { items } = await asClerk('GET', '/endings?of=' + vote.id)
  await call(await colleague(), 'POST', `/endings/${items[0].id}/confirm`)
  await late.revisit(result)
  await late.sees(/有1张票在计票结束后查实作废.*两户已书面追认/)
  await savePicture(late.page, 'doubt-result')
})

test('a forged paper is the top card; she denies it, the street strikes it, and she votes in three taps', async (t) => {
  const { vote, owner } = await openVote(3600)
  await enterPapers(vote.id, owner.home)
  const p = await phone(t, owner.openid)
  await p.go('home/index')
  await p.page.locator('.top-card', { hasText: /您家的纸质票：\s*同意/ }).waitFor()
  assert.doesNotMatch(await p.page.locator('body').innerText(), /已经投好了/)
  await savePicture(p.page, 'entry-card')
  for (const words of ['不是我签的', '提交：不是我签的', /^好了$/, '没签这张票，等街道核实']) await p.tap(words)
  await p.sees('核实以前，这张票先算在里面')
  assert.doesNotMatch(await p.page.locator('body').innerText(), /投好了|已计入/)
  await savePicture(p.page, 'entry-denied-vote')

  const street = await at('street', '/motions/' + vote.id)
  await street.click('核实')
  await decide(street, '作废', { 理由: '笔迹不符' })
  await p.revisit('home/index')
  await p.page.locator('.top-card', { hasText: '这张票核实过了，不算数' }).waitFor()
  await savePicture(p.page, 'entry-struck-home')
  await p.tap('去投票')
  await p.sees('不算数。请您自己投')
  await savePicture(p.page, 'entry-struck-vote')
  await p.choose(/^\s*不同意/)
  await p.tap('提交：不同意')
  await p.tap('拒绝') // WeChat's own question about messages
  await p.sees('投好了')
  await p.tap(/^好了$/)
  await p.sees('今天没有要办的事')
})

test('a true paper that is denied after the close holds the seal, and stands', async (t) => {
  const { vote, owner } = await openVote(5)
  await enterPapers(vote.id)
  const { items } = await ask('GET', '/me/entries', undefined, owner.token)
  await sleep(Date.parse(vote.closes_at) - Date.now())
  await ask('POST', `/me/entries/${items[0].id}/denial`, {}, owner.token)
  const p = await phone(t, owner.openid)
  await sleep(Date.parse(vote.count_until) - Date.now())

  const street = await at('street', '/motions/' + vote.id)
  await street.page.getByText('1 户业主否认代录的票，尚未核实').waitFor()
  await street.page.getByRole('button', { name: '补录截止前收到的' }).waitFor()
  await p.go('motion/detail?id=' + vote.id)
  await p.sees('核实完、数完票，才出结果')
  await savePicture(p.page, 'doubt-held')
  await street.click('核实')
  await inspect(street.page, 'doubt-held')
  await decide(street, '认定有效', { 理由: '是共有人所签', 扫描件: SCAN })
  await street.page.getByRole('button', { name: '公示结果' }).waitFor()
  assert.equal((await asClerk('GET', `/motions/${vote.id}/tally`)).participating.heads, 6)
  await p.tap('看核实的情况')
  await p.sees('这一项仍然算数')
  await p.sees('是共有人所签')
  await p.page.locator('.gallery-picture img').waitFor({ state: 'attached' })
  await savePicture(p.page, 'doubt-stands')
})
