// What a resident says to a notice arrives as what it is, and what she reads of one is true.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { makeEstate } from './landlord.mjs'
import { announceOutage, asClerk, residentOf } from './renewal-world.mjs'
import { bind, makePerson, phone } from './world.mjs'

const { near, far } = await makeEstate()
const cut = (route) => route.abort('internetdisconnected')
const typed = (p) => p.page.locator('textarea:visible').inputValue()
const shownText = (p) => p.page.locator('.phone:visible').innerText()
const listSaid = async (id, what) => (await asClerk('GET', `/notices/${id}/${what}`)).items
const revise = (id) => asClerk('POST', `/notices/${id}/revise`, { title: '车棚', body: '改到南门。', reason: '改址' })

async function publicise() {
  const draft = { kind: 'publicity', title: '车棚', body: '建在北门。', audience: { type: 'unit', id: near.unit.id } }
  const { id } = await asClerk('POST', '/notices', draft)
  await asClerk('POST', `/notices/${id}/publish`)
  return id
}

async function say(p, words) {
  await p.type(words)
  await p.page.locator('.do:not(.off):visible', { hasText: '交给社区' }).waitFor()
  await p.tap('交给社区')
}

/** Makes the phone's stored copies old enough to be asked for again. */
const ageCopies = (p) =>
  p.page.evaluate(() => {
    for (const name of Object.keys(localStorage).filter((name) => name.startsWith('gongdi.seen.'))) {
      localStorage[name] = localStorage[name].replace(/"at":\d+/, `"at":${Date.now() - 60_000}`)
    }
  })

test("an owner's words are an objection, even if the form could load nothing", async (t) => {
  const id = await publicise()
  const p = await phone(t, (await residentOf(near.homes[0].id)).openid)
  const reads = new RegExp(`/api/v1/(me|notices/${id})$`)
  await p.page.route(reads, cut)
  await p.go('notice/object?id=' + id)
  await p.settled()
  await p.page.unroute(reads)
  await say(p, '挡住窗户了')
  await p.sees('前答复您')
  assert.equal((await listSaid(id, 'objections')).length, 1)
  assert.deepEqual(await listSaid(id, 'suggestions'), [])
})

test('one who owns elsewhere and rents here sends a suggestion', async (t) => {
  const id = await publicise()
  const { openid } = await residentOf(far.homes[0].id)
  await bind(openid, near.homes[1].id, 'tenant')
  const p = await phone(t, openid)
  await p.go('notice/detail?id=' + id)
  await p.tap('我有意见')
  await say(p, '多装一盏灯')
  await p.sees('您的建议，社区收到了')
})

test('her text outlasts 返回 and 收回, which asks first', async (t) => {
  const id = await publicise()
  const p = await phone(t, (await residentOf(near.homes[0].id)).openid)
  await p.go('notice/detail?id=' + id)
  await p.tap('我有意见')
  await p.type('离楼太近')
  await p.page.locator('.do:not(.off):visible', { hasText: '交给社区' }).waitFor()
  await p.tap('返回')
  await p.tap('我有意见')
  assert.equal(await typed(p), '离楼太近')
  await p.tap('交给社区')
  await p.tap('不提了，收回')
  await p.sees('要收回吗')
  await savePicture(p.page, 'notice-words-withdraw')
  await p.tap('先留着')
  assert.equal((await listSaid(id, 'objections'))[0].status, 'submitted')
  await p.tap('不提了，收回')
  await p.tap('收回，不提了')
  await p.sees('您的意见已经收回了')
  await p.tap('我有意见')
  assert.equal(await typed(p), '离楼太近')
  assert.equal((await listSaid(id, 'objections'))[0].status, 'withdrawn')
})

test('a 知道了 that waited on the phone does not count for a later version', async (t) => {
  const id = await publicise()
  const p = await phone(t, (await residentOf(near.homes[0].id)).openid)
  await p.go('notice/detail?id=' + id)
  await p.page.route('**/confirm?*', cut)
  await p.tap('知道了')
  await p.tap('拒绝')
  await p.sees('1件事还没有交上去')
  await revise(id)
  await p.page.unroute('**/confirm?*')
  await Promise.all([p.page.waitForResponse('**/confirm?*'), p.go('home/index')])
  assert.equal((await asClerk('GET', '/notices/' + id)).households_read, 0)

  await p.revisit('notice/detail?id=' + id)
  await p.sees('改到南门')
  await Promise.all([p.page.waitForResponse('**/confirm?*'), p.tap('知道了')])
  assert.equal((await asClerk('GET', '/notices/' + id)).households_confirmed, 1)
})

test('an objector sees the correction that came after her objection', async (t) => {
  const id = await publicise()
  const p = await phone(t, (await residentOf(near.homes[0].id)).openid)
  await p.go('notice/object?id=' + id)
  await say(p, '北门太窄')
  await p.sees('您的意见，社区收到了')
  await revise(id)
  await p.revisit('notice/detail?id=' + id)
  for (const words of ['公示改过了', '改到南门', '北门太窄']) await p.sees(words)
  await savePicture(p.page, 'notice-words-corrected')
})

test('an ended publicity says so, however it is opened', async (t) => {
  const id = await publicise()
  const owner = await phone(t, (await residentOf(near.homes[0].id)).openid)
  const stranger = await phone(t, makePerson())
  // The journeys share the real clock, so the answers get the status that the server gives after the period.
  async function endPeriod(route) {
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()).replaceAll('"published"', '"ended"') })
  }
  for (const p of [owner, stranger]) await p.page.route(/\/api\/v1\/(public\/)?notices/, endPeriod)
  const ways = [
    [owner, 'archive/list?section=current'],
    [owner, 'notice/detail?id=' + id],
    [stranger, 'text/index?notice=' + id],
    [stranger, 'door/index?scene=n:' + id],
  ]
  for (const [i, [p, way]] of ways.entries()) {
    await p.go(way)
    await p.sees('公示已经结束')
    assert.doesNotMatch(await shownText(p), /有意见|要提意见/)
    await savePicture(p.page, 'notice-words-ended-' + i)
  }
})

test('a withdrawn water cut says so first, however it is opened', async (t) => {
  const { id } = await announceOutage(near.unit)
  const owner = await phone(t, (await residentOf(near.homes[0].id)).openid)
  const stranger = await phone(t, makePerson())
  const ways = [
    [owner, 'notice/detail?id='],
    [owner, 'text/index?notice='],
    [stranger, 'text/index?notice='],
    [stranger, 'door/index?scene=n:'],
  ]
  for (const [p, way] of ways) {
    await p.go(way + id)
    await p.sees('请先存好水')
  }
  await asClerk('POST', `/notices/${id}/withdraw`, { reason: '水管不换了，不停水' })

  await ageCopies(owner)
  await owner.page.route('**/api/v1/notices/' + id, cut)
  await owner.go('notice/detail?id=' + id)
  await owner.sees(/这是.+的内容/)
  await savePicture(owner.page, 'notice-words-stored')
  await owner.page.unroute('**/api/v1/notices/' + id)

  for (const [i, [p, way]] of ways.entries()) {
    await ageCopies(p)
    await p.go(way + id)
    await p.sees('撤回的原因：水管不换了，不停水')
    assert.equal(await p.page.locator('.ask:visible').first().innerText(), '这份通知已经撤回')
    assert.doesNotMatch(await shownText(p), /\d+月\d+日.+到|请先存好水|原来写的/)
    await savePicture(p.page, 'notice-words-withdrawn-' + i)
  }
})
