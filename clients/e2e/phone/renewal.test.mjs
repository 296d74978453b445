// Following the renewal on the phone: every journey begins on the home screen and goes on by taps alone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as made from './renewal-world.mjs'
import { ask, BASE, bind, openMotion, ownerBound, phone } from './world.mjs'

const place = await made.stairwell('纺织厂宿舍', 0)
const plan = await made.liftPlan(place)
const yuan = (fen) => (fen / 100).toLocaleString('en', { minimumFractionDigits: 2 }) + '元'
const shownText = (p) => p.page.locator('.phone:visible').innerText()

async function atHome(t, { openid }, ...buttons) {
  const p = await phone(t, openid)
  await p.context.addInitScript(() => (window.open = (url) => (window.opened = url)))
  await p.go('home/index')
  p.follow = async (...words) => {
    for (const word of words) await p.tap(word)
  }
  await p.follow(...buttons)
  return p
}

const picturesLoad = (p, count) =>
  p.page.waitForFunction((n) => {
    const shown = [...document.querySelectorAll('.gallery-picture')].filter((e) => e.offsetParent)
    return shown.filter((e) => e.querySelector('img')?.naturalWidth).length === n
  }, count)

async function assertOpensPdf(p) {
  await p.tap(/^打开$/)
  const link = await (await p.page.waitForFunction(() => window.opened)).jsonValue()
  assert.equal((await (await fetch(BASE + link)).text()).slice(0, 5), '%PDF-')
}

test('a tenant sees the outage and the work of the day, the progress and whom to call', async (t) => {
  await made.announceOutage(place.unit)
  const p = await atHome(t, await made.residentOf(place.homes[1].id, 'tenant'))
  await p.sees('单元门口挖沟')
  await p.follow('换水管，停水', '知道了', '拒绝')
  await p.sees('单元门口挖沟') // 知道了 has led back
  await p.go('home/index')
  await p.sees('换水管，停水') // read, and still there
  await p.follow('小区改造')
  await p.sees('整个小区做完了41%')
  await picturesLoad(p, 1)
  assert.match(
    await shownText(p),
    /今天[^]*换水管，停水[^]*单元门口挖沟[^]*明天[^]*九点至十二点停水[^]*施工队 演示建筑公司\s+0857-7200001/,
  )
  await p.follow('以前的进度')
  await picturesLoad(p, 3)
  await p.follow('看大图')
  await p.page.locator('uni-swiper:visible img').first().waitFor()
})

test('a day without work has no card, at any stage', async (t) => {
  const heads = {
    邮电局宿舍: '您家小区的改造',
    铁厂宿舍: '您家小区的改造',
    银行宿舍: '您家小区的改造',
    锅炉厂宿舍: '停止了',
  }
  for (const [name, head] of Object.entries(heads)) {
    const { estate, homes } = await made.stairwell(name, 0)
    const p = await phone(t, (await made.residentOf(homes[0].id, 'tenant')).openid)
    await p.go('renewal/index?id=' + estate.id)
    await p.sees(head)
    assert.doesNotMatch(await shownText(p), /今天|明天|没有施工安排/)
    for (const card of await p.page.locator('.paper:visible').allInnerTexts()) assert.ok(card.trim(), name)
  }
})

test('without a line the renewal shows what was there last, and says so', async (t) => {
  const p = await atHome(t, await made.residentOf(place.homes[2].id, 'tenant'), '小区改造')
  await p.sees('整个小区做完了41%')
  await p.settled()
  await p.page.clock.install({ time: Date.now() + 60_000 })
  await p.page.route('**/api/**', (route) => route.abort('internetdisconnected'))
  await p.page.reload()
  await p.sees(/这是.*的内容/)
  await p.sees('0857-7200001')
  await p.sees(/图片打不开/)
})

test('a share is pledged, due, paid and certified to the fen, and the ledger shows its use', async (t) => {
  const payer = await made.payerOf(plan, 0)
  const fen = payer.share % 100
  assert.ok(fen, 'the share must have fen')
  const p = await atHome(t, payer, '我们单元的电梯', '去说愿不愿意')
  await p.sees(yuan(payer.share))
  await p.follow(/^\s*愿意/)
  await p.sees('记下了，您家愿意出' + yuan(payer.share))

  const [pledge] = (await ask('GET', '/pledges', undefined, payer.token)).items
  const purpose = { type: 'lift', id: plan.id }
  await made.asClerk('POST', `/pledges/${pledge.id}/confirm`, { due_on: made.dayAhead(5) })
  await made.receive(pledge.id, payer.share - fen)
  await made.spend(purpose, '地质勘察费', 300_025)
  await made.asClerk('POST', '/ledger/publish', { purpose })

  const later = await atHome(t, payer)
  await later.sees('还要交' + yuan(fen))
  await later.follow(/看怎么交钱|还要交/) // a row, if another step comes first
  await later.sees('还差' + yuan(fen))
  await later.follow('看出资证明')
  await later.sees('净到账：' + yuan(payer.share - fen))
  await later.follow('打印用的文件')
  await assertOpensPdf(later)
  await later.follow('看完了', '办到哪一步', '电梯的钱')
  await later.sees('地质勘察费')
  assert.ok((await shownText(later)).replace(/\s/g, '').includes('还剩' + yuan(payer.share - fen - 300_025)))
  await later.follow('看公布的账目')
  await later.page.getByRole('row', { name: /地质勘察费 3,?000\.25/ }).waitFor()
  assert.doesNotMatch(await shownText(later), /\||---/)
})

test('a home that pays nothing is not asked to pay, and is asked about its occupied part', async (t) => {
  const p = await atHome(t, await made.residentOf(place.homes[0].id), '我们单元的电梯')
  await p.sees('您家不用出钱')
  await p.follow('去回话')
  await p.sees('给您家补偿2,000.50元')
  await p.follow('不同意', '确定不同意', '想改一改', '同意占用', '确定同意')
  await p.sees('记下了，您家同意占用')
  await p.go('lift/wish?id=' + plan.id)
  await p.sees('您家不用出钱')
})

const liftPledgesOf = async ({ token }) =>
  (await ask('GET', '/pledges', undefined, token)).items.filter((pledge) => pledge.purpose.id === plan.id)

test('a signature is taken back, and its pledge with it', async (t) => {
  const signer = await made.payerOf(plan, 1)
  await made.sign(plan, signer)
  const p = await atHome(t, signer, '我们单元的电梯', '签好了', '收回签字')
  await p.sees('您家已经签了字')
  await p.follow('收回签字')
  await p.sees('要收回您家的签字吗？')
  await p.follow('确定收回')
  await p.sees('签字收回了')
  assert.equal((await liftPledgesOf(signer))[0].status, 'withdrawn')
})

test('an owner of two homes in a stairwell pledges for the second', async (t) => {
  const [one, other] = [await made.payerOf(plan, 2), plan.shares.filter((s) => s.share_fen).at(-4)]
  await bind(one.openid, other.property_id)
  const p = await atHome(t, one, '我们单元的电梯')
  await p.sees('换成')
  if (await p.button('换成' + other.label).count()) await p.follow('换成' + other.label)
  await p.follow('去说愿不愿意', /^\s*愿意/)
  await p.sees('记下了')
  const items = await liftPledgesOf(one)
  assert.deepEqual(
    items.map((pledge) => pledge.contributor.property_id),
    [other.property_id],
  )
})

test("a pledge to the estate's works is made and withdrawn", async (t) => {
  const giver = await made.residentOf(place.homes[3].id)
  const p = await atHome(t, giver, '小区改造', '自愿出一份', /^\s*出钱\s*$/)
  const sum = p.page.locator('input:visible').first()
  await sum.fill('19.999')
  await p.sees(/最小到1分/)
  await sum.fill('１.5万')
  await p.sees('告诉社区：出15,000元')
  await sum.fill('19.99')
  await p.follow('告诉社区：出19.99元', '不想出了，收回', '收回，不出了')
  await p.sees('收回了，不用出了')
  const [{ status, amount_fen }] = (await ask('GET', '/pledges', undefined, giver.token)).items
  assert.deepEqual([status, amount_fen], ['withdrawn', 1999])
})

test('a wish for a lift reaches the neighbour, who answers from the message', async (t) => {
  const { homes, unit } = await made.stairwell('东门新村', 1)
  const [owner, neighbour] = [await made.residentOf(homes[0].id), await made.residentOf(homes[1].id)]
  const hers = await atHome(t, owner, '想装电梯吗', /^\s*想装\s*$/, '请邻居也说说', /^\s*问问邻居/)
  await hers.sees('已经在问邻居了')
  const his = await atHome(t, neighbour, '消息', '邻居想装电梯', '不想装')
  await his.sees('记下了，您家不想装')
  const { mine } = await ask('GET', `/units/${unit.id}/lift-intents`, undefined, neighbour.token)
  assert.equal(mine[0].stance, 'against')
})

test('the ballot leads to the drawings and suggestions of its scheme, and 往期 to past meetings', async (t) => {
  const motion = await openMotion()
  const { token } = await ownerBound(motion.id)
  const notice = await made.publiciseScheme(motion.scope.id, token)
  const suggestions = `/notices/${notice.id}/suggestions`
  const { id } = await ask('POST', suggestions, { text: '车棚加个顶' }, token)
  await made.asClerk('POST', `${suggestions}/${id}/answer`, { status: 'adopted', answer: '下一版加上' })
  const p = await atHome(t, await ownerBound(motion.id), '去投票', '看图纸')
  await p.sees('管网示意图')
  await picturesLoad(p, 1)
  await p.follow('看方案全文')
  await assertOpensPdf(p)
  const isModerated = async () => (await made.asClerk('GET', suggestions)).items.find((s) => s.id === id).shown
  for (let tries = 0; tries < 100 && !(await isModerated()); tries++) await p.page.waitForTimeout(200)
  await p.follow('大家的建议')
  await p.sees('邻居的建议，社区采纳了')
  await p.sees('下一版加上')
  await p.go('home/index')
  await p.follow('往期', /还没有开|开完了/)
  await p.sees('看开会通知')
})

test('a scrutineer confirms only what is the same as the scan', async (t) => {
  const checker = await made.scrutineer()
  const before = await checker.papers()
  const p = await atHome(t, checker, '纸质票等您核对')
  for (const paper of before) {
    await p.sees(paper.properties[0].label)
    await p.follow('说不准', '不确认，看下一张')
  }
  await p.sees(`有${before.length}张没有确认`)
  assert.equal((await checker.papers()).length, before.length)
  await p.page.reload()
  await p.follow(/^\s*一样/, '提交：一样')
  await p.sees(before.length > 1 ? `还有${before.length - 1}张` : '您确认了1张')
  assert.deepEqual(await checker.papers(), before.slice(1))
})

test("a report shows one's own picture and the office's, and moving out ends the binding", async (t) => {
  const tenant = await made.residentOf(place.homes[4].id, 'tenant')
  await made.caseWithPictures(tenant.token)
  const p = await atHome(t, tenant, '去说一声')
  await p.sees('您拍的')
  await picturesLoad(p, 2)
  await p.go('home/index')
  await p.follow(/^\s*我家/, '搬走了', '去掉', '确定')
  await p.sees('这一户去掉了')
  assert.deepEqual((await ask('GET', '/me', undefined, tenant.token)).bindings, [])
})
