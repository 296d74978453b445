// A landlord's other homes, the short home screen, and lists that are longer than one page.
import assert from 'node:assert/strict'
import { mkdirSync } from 'node:fs'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { makeEstate, manyBuildings } from './landlord.mjs'
import { announceOutage, asClerk, liftPlan, residentOf, sign } from './renewal-world.mjs'
import { ask, bind, login, makePerson, newNumber, phone } from './world.mjs'

const size = { width: 375, height: 667 }
const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()
const shownText = (p) => p.page.locator('.phone:visible').innerText()

async function snap(p, name) {
  if (!process.env.GONGDI_PICTURES) return
  const folder = new URL('../pictures/', import.meta.url).pathname
  mkdirSync(folder, { recursive: true })
  await p.page.screenshot({ path: `${folder}homes-${name}.png` })
}

async function publishVote(type, id, question = '您同意修屋面吗？') {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = {
    scope: { type, id },
    kind: 'willingness',
    title: '修屋面',
    text: '是否同意修屋面？',
    question,
    ...time,
  }
  const motion = await asClerk('POST', '/motions', draft)
  return asClerk('POST', `/motions/${motion.id}/publish`)
}

async function publishNotice(estate, terms) {
  const draft = { kind: 'announcement', body: '请互相转告。', audience: { type: 'estate', id: estate.id }, ...terms }
  const { id } = await asClerk('POST', '/notices', draft)
  await asClerk('POST', `/notices/${id}/publish`)
}

async function assertTilesInSight(p, name) {
  await p.settled()
  await snap(p, name)
  const { y, height } = await p.page.locator('.places:visible').boundingBox()
  const statusBar = 20
  assert.ok(y + height <= size.height - statusBar, `the tiles end at ${y + height}`)
}

test('a new landlord votes in seven taps, and then adds his other home with one', async (t) => {
  const { near, far, number } = await makeEstate()
  const motion = await publishVote('estate', near.estate.id)
  await announceOutage(far.unit)
  const p = await phone(t, makePerson(), { size, number })
  await p.go('door/index?scene=m:' + motion.id)
  await p.settled()
  for (const words of ['去投票', '1单元', '301', '是，并同意条款', '允许', /^\s*同意(?!条款)/]) {
    await p.tap(words)
    await p.settled()
  }
  assert.doesNotMatch(await shownText(p), /您名下/)
  await p.tap('提交：同意')
  await p.sees('您还有一套房子没加上')
  assert.ok(p.taps <= 7, `${p.taps} taps`)
  await p.tap('加上这一户')
  await p.sees('1栋2单元301，加上了')
  await snap(p, 'added')
  // A willingness vote counts households, so the second home has a ballot of its own.
  for (const words of ['接着投', /^\s*同意/, '提交：同意', /^好了$/]) await p.tap(words)
  await p.sees('换水管，停水')
})

test("a landlord who is bound already gets the offer at home, in 我家 and by the other home's codes", async (t) => {
  const { near, far } = await makeEstate()
  const motion = await publishVote('unit', far.unit.id)
  const outage = await announceOutage(far.unit)
  const p = await phone(t, (await residentOf(near.homes[2].id)).openid, { size })
  await p.go('home/index')
  await assertTilesInSight(p, 'offer')
  await p.tap('大字')
  await assertTilesInSight(p, 'offer-large')
  await p.tap('先不加')
  await p.sees('今天没有要办的事')
  await p.tap(/^\s*我家/)
  await p.sees('您还有一套房子没加上')
  await p.go('door/index?scene=n:' + outage.id)
  await p.sees('加上，接着看')
  await p.go('door/index?scene=m:' + motion.id)
  await p.sees('也在您名下')
  await snap(p, 'door')
  await p.tap('加上，去投票')
  await p.tap(/^\s*同意/)
  await p.tap('提交：同意')
  await p.sees('投好了')
})

test('a busy home screen shows its tiles first, current notices, and no signed lift', async (t) => {
  const { near } = await makeEstate()
  const owner = await residentOf(near.homes[2].id)
  await sign(await liftPlan(near), owner)
  for (const thing of ['屋面', '外墙'])
    await publishVote(
      'estate',
      near.estate.id,
      `您同意把小区的${thing}连同雨水管、楼道照明和单元门一起翻修，费用从专项维修资金里出，不够的按面积分摊吗？`,
    )
  for (const n of [1, 2, 3, 4]) await publishNotice(near.estate, { title: `清理楼道第${n}批` })
  const p = await phone(t, owner.openid, { size })
  await p.go('home/index')
  await assertTilesInSight(p, 'busy')
  await p.sees('还有1件事')
  assert.doesNotMatch(await shownText(p), /您家出多少/)
  await p.tap('大字')
  await assertTilesInSight(p, 'large')
  await p.tap('现在的公告')
  await p.sees('清理楼道第1批')
  await p.tap('返回')
  await p.tap('往期')
  await p.sees('以前的事')
  assert.doesNotMatch(await shownText(p), /清理楼道/)
})

test('a tenant searches for his estate, finds its 203rd stairwell, and is not sent for a ballot', async (t) => {
  const { name } = await makeEstate(manyBuildings)
  const p = await phone(t, makePerson(), { size })
  await p.go('home/index')
  await p.tap('找到您家')
  await p.page.locator('input:visible').fill(name.slice(2))
  await p.sees('找到1个小区')
  await snap(p, 'search')
  await p.tap(name)
  await p.page.locator('.part:has-text("202栋") + .tiles .tile').tap()
  await p.settled()
  for (const words of ['101', '不是', '我是租客']) await p.tap(words)
  await p.page.locator('input:visible').fill('测试租客')
  for (const words of ['同意条款，核对', '先不填', '好了']) await p.tap(words)
  await p.sees('房主在手机上确认')
  assert.doesNotMatch(await shownText(p), /着急投票|纸质票/)
})

test('the console offers the 202nd building too', async (t) => {
  const { near } = await makeEstate(manyBuildings)
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.goto(`${BASE}/office/?demo=street`)
  await page.locator('.nav').waitFor()
  await page.goto(`${BASE}/office/#/homes?estate=${near.estate.id}`)
  await page.getByRole('button', { name: /^202栋/ }).click()
  await page.getByText('202栋1单元101').waitFor()
})

test('a second objection stands beside the first, and each is withdrawn alone', async (t) => {
  const { near } = await makeEstate()
  await publishNotice(near.estate, { kind: 'publicity', title: '车棚位置', publicity_days: 7 })
  const p = await phone(t, (await residentOf(near.homes[0].id)).openid, { size })
  await p.go('home/index')
  await p.tap('去看看')
  for (const [button, text] of Object.entries({ 我有意见: '挡住窗户了', 再提一条意见: '离楼太近' })) {
    await p.tap(button)
    await p.type(text)
    await p.settled()
    await p.tap('交给社区')
    await p.sees('公示的是什么')
  }
  await p.sees('您提了2条意见')
  await p.sees('挡住窗户了')
  await snap(p, 'objections')
  await p.tap('不提了，收回')
  await p.tap('收回，不提了')
  await p.sees('您的意见，社区收到了')
  assert.doesNotMatch(await shownText(p), /离楼太近/)
})

test("a helping child's card leads to the result after the grant has expired", async (t) => {
  const { near } = await makeEstate()
  const motion = await publishVote('estate', near.estate.id)
  const { token } = await residentOf(near.homes[0].id)
  const [{ voter_id }] = (await ask('GET', '/motions/' + motion.id, undefined, token)).my_ballots
  const openid = makePerson()
  const child = await login(openid)
  const { code } = await ask('POST', '/_standin/phone-codes', { openid, phone: newNumber() })
  const until = new Date(Date.now() + 8000)
  const grant = await ask('POST', '/me/grants', { voter_id, motion_id: motion.id, until }, token)
  await ask('POST', `/grants/${grant.token}/accept`, { phone_code: code }, child)
  await asClerk('POST', `/motions/${motion.id}/close`, { reason: '都问过了' })
  const p = await phone(t, openid, { size })
  await p.page.waitForTimeout(Math.max(0, until - Date.now()))
  await p.go('help/child?token=' + grant.token)
  await p.sees('票已经数完')
  await p.tap('知道了')
  await p.sees('刚结束的投票')
})

test('an owner in two estates reads which is meant, and chooses the home to correct', async (t) => {
  const [first, second] = [(await makeEstate()).near, (await makeEstate()).near]
  const owner = await residentOf(first.homes[0].id)
  await bind(owner.openid, second.homes[0].id)
  await publishVote('estate', first.estate.id, '您同意修路吗？')
  await publishVote('estate', second.estate.id)
  await publishNotice(second.estate, { title: '周六清理楼道' })
  await announceOutage(second.unit)
  const p = await phone(t, owner.openid, { size: { width: 375, height: 1300 } })
  await p.go('home/index')
  await p.sees('周六清理楼道')
  await snap(p, 'two-estates')
  const rowOf = (words) => p.page.locator('.row:visible', { hasText: words }).first().innerText()
  assert.match(await p.page.locator('.top-card:visible').innerText(), /两套\d+小区 1栋1单元101/)
  for (const words of ['周六清理楼道', '换水管']) assert.match(await rowOf(words), new RegExp(second.estate.name))
  const rows = p.page.locator('.row:visible', { hasNotText: /现在的公告|示例业主/ })
  for (const row of await rows.allInnerTexts()) assert.match(row, /两套\d+小区/)
  await p.tap('公告')
  await p.sees('现在的公告')
  assert.match(await rowOf('周六清理楼道'), new RegExp(second.estate.name))

  await p.go('help/ask')
  await p.sees('请孩子帮您投哪一票')
  await snap(p, 'which-ballot')
  assert.equal((await ask('GET', '/me/grants', undefined, owner.token)).items.length, 0)
  await p.tap(new RegExp(second.estate.name))
  await p.sees('发给孩子')
  const [grant] = (await ask('GET', '/me/grants', undefined, owner.token)).items
  assert.equal(grant.properties[0].id, second.homes[0].id)

  await p.go('me/index')
  await p.tap('有错，请社区改')
  await p.sees('哪一套房子的资料不对')
  await snap(p, 'which-home')
  await p.tap(new RegExp(second.estate.name))
  await p.sees('哪里不对？')
  await p.type('面积不对')
  await snap(p, 'correction')
  await p.tap('交给社区')
  await p.sees('交给社区了')
  const { items } = await asClerk('GET', '/data-requests?status=open&page_size=200')
  const request = items.find((r) => r.property_id === second.homes[0].id)
  await asClerk('POST', `/data-requests/${request.id}/answer`, { outcome: 'done', answer: '已经改了' })
  await p.go('inbox/index')
  await p.sees('您要改的资料有答复了')
  assert.match(await rowOf('您要改的资料有答复了'), new RegExp(second.estate.name))

  await p.go('me/data')
  await p.sees('请社区改的资料')
  for (const section of await p.page.locator('.kept:visible').all()) {
    await section.locator('.row').click()
    await section.locator('.value').first().waitFor()
    const text = await section.innerText()
    assert.doesNotMatch(text, /[a-z]{2}|未注明/)
    if (text.startsWith('我的房子')) await snap(p, 'own-data')
  }
})
