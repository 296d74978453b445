// From the code that the office prints to a counted ballot and its result, with the taps counted.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  ask,
  login,
  makePerson,
  meetingNow,
  newNumber,
  office,
  openMotion,
  openSurvey,
  ownerBound,
  voterWithPhone,
} from '../phone/world.mjs'
import { learned, printedCode, templatesAsked, weapp } from './phone.mjs'

const ballotOf = async (motion, token) => (await ask('GET', '/motions/' + motion.id, undefined, token)).my_ballots[0]
const partsOf = (voter) => /^(.+栋)(.+单元)(.+)$/.exec(voter.properties[0].label).slice(1)

async function unitOf(motion, building, unit) {
  const { items } = await ask('GET', `/staff/estates/${motion.scope.id}/units?page_size=200`, undefined, await office())
  return items.find((u) => u.building === building && u.unit === unit).id
}

async function vote(p, choice) {
  await p.tap(choice)
  await learned(p)
  await p.tap('提交：' + choice)
  await p.sees('已计入')
}

test('a bound owner votes in at most three taps', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const p = weapp(t, owner.openid)
  p.scan(await printedCode('motion', motion.id))
  await vote(p, '不同意')
  assert.ok(p.taps <= 3, `${p.taps} taps`)
  assert.equal((await ballotOf(motion, owner.token)).choice, 'oppose')
  assert.ok(templatesAsked(p).includes('standin-motion-result'))
})

for (const type of ['motion', 'unit'])
  test(`a newcomer votes from the code of a ${type} in at most seven taps, and may be reminded`, async (t) => {
    const motion = await openMotion()
    const { voter, number } = await voterWithPhone(motion.id)
    const [building, unit, room] = partsOf(voter)
    const person = makePerson()
    const p = weapp(t, person, { number })
    p.scan(await printedCode(type, type === 'unit' ? await unitOf(motion, building, unit) : motion.id))
    await p.tap('去投票')
    if (type === 'motion') await p.tap(unit, building)
    await p.sees(building + unit)
    await learned(p)
    await p.tap(room)
    await p.sees(`您是${building}${unit}${room}的房主吗`)
    assert.ok(templatesAsked(p).includes('standin-motion-closing'), 'binding asks for the reminder')
    await p.tap('是，并同意条款')
    await p.sees('弃权')
    await vote(p, '同意')
    assert.equal(p.calls.filter((c) => c.name === 'requestSubscribeMessage').length, 1)
    assert.ok(templatesAsked(p).includes('standin-motion-result'), 'the one panel also asks for the result')
    t.diagnostic(`${p.taps} taps`)
    assert.ok(p.taps <= 7, `${p.taps} taps`)
    assert.equal((await ballotOf(motion, await login(person))).choice, 'agree')
  })

test('a child votes from the card that the owner sent', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const hers = weapp(t, owner.openid)
  hers.scan(await printedCode('motion', motion.id))
  await hers.tap('请孩子帮我投')
  const card = await hers.tap('发给孩子')

  const his = weapp(t, makePerson(), { number: newNumber() })
  his.open(card)
  await his.tap('同意条款，用微信手机号继续')
  await his.sees('您在替')
  await his.tap('同意')
  await his.tap('替家里人提交：同意')
  await his.sees('已计入')
  const { choice, cast_by } = await ballotOf(motion, owner.token)
  assert.deepEqual([choice, cast_by], ['agree', 'agent'])
})

test('the result reaches the phone that voted, and its shared card shows neither choice nor home', async (t) => {
  const { scope } = await openMotion('willingness')
  const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()
  const { id } = await ask(
    'POST',
    '/staff/motions',
    {
      scope: { type: 'estate', id: scope.id },
      kind: 'willingness',
      title: '楼道粉刷',
      text: '是否愿意粉刷楼道？',
      opens_at: inDays(-0.01),
      closes_at: inDays(5),
      count_until: inDays(5),
    },
    await office(),
  )
  await ask('POST', `/staff/motions/${id}/publish`, undefined, await office())
  const owner = await ownerBound(id)
  const p = weapp(t, owner.openid)
  const code = await printedCode('motion', id)
  p.scan(code)
  await vote(p, '弃权')
  const card = await p.tap('请邻居也来投')
  assert.doesNotMatch(decodeURIComponent(JSON.stringify(card)), new RegExp('弃权|' + owner.voter.properties[0].label))
  const neighbour = weapp(t, makePerson())
  neighbour.open(card)
  await neighbour.sees('去投票')

  await ask('POST', `/staff/motions/${id}/close`, { reason: '提前结束' }, await office())
  p.scan(code)
  await p.sees('您家投的是“弃权”')
  let delivered
  for (let i = 0; i < 180 && !delivered; i++) {
    const sent = await ask('GET', `/_standin/messages?openid=${owner.openid}&template=standin-motion-result`)
    delivered = sent.find((m) => m.errcode === 0) ?? (await new Promise((done) => setTimeout(done, 500)))
  }
  p.open({ path: delivered.page })
  await p.sees('票已经数完')
})

test('the code of a meeting signs in', async (t) => {
  const owner = await ownerBound((await openMotion()).id)
  const meeting = await meetingNow(owner.token)
  const p = weapp(t, owner.openid)
  p.scan(await printedCode('meeting', meeting.id))
  await p.sees('签到了')
  await p.sees(meeting.title)
})

test('the codes of a notice and a survey open them, and lead a newcomer to the home', async (t) => {
  const owner = await ownerBound((await openMotion()).id)
  const [{ estate_id: id }] = (await ask('GET', '/me', undefined, owner.token)).bindings
  const body = '更换总阀门。\n时间：8点至18点，下雨顺延\n请提前接好水。'
  const draft = { kind: 'announcement', title: '停水通知', body, audience: { type: 'estate', id } }
  const notice = await ask('POST', '/staff/notices', draft, await office())
  await ask('POST', `/staff/notices/${notice.id}/publish`, undefined, await office())
  const codes = [
    await printedCode('notice', notice.id),
    await printedCode('survey', (await openSurvey(t, owner.token)).id),
  ]

  const p = weapp(t, owner.openid)
  p.scan(codes[0])
  await p.sees('更换总阀门。时间：8点至18点，下雨顺延请提前接好水。')
  const cards = [await p.tap('转发到微信群')]
  await learned(p)
  await p.tap('知道了')
  await p.sees('反映问题') // the home screen
  assert.ok(templatesAsked(p).includes('standin-notice'))
  p.scan(codes[1])
  await p.sees('楼道的灯够亮吗')
  await p.tap('否')
  await p.sees('都对吗')
  await p.tap('交上去')
  await p.sees('下一件：')
  cards.push(await p.tap('转发到微信群'))
  assert.deepEqual(
    cards.map((card) => [card.title, decodeURIComponent(card.path)]),
    ['停水通知', '临江花园：楼道照明'].map((title, i) => [title, '/pages/door/index?scene=' + codes[i].scene]),
  )

  const newcomer = weapp(t, makePerson())
  for (const card of cards) {
    newcomer.open(card)
    for (const words of card.title.split('：')) await newcomer.sees(words)
  }
  for (const code of codes) {
    newcomer.scan(code)
    await newcomer.tap('找到您家')
    await newcomer.sees('您家在哪个单元')
  }
})
