// She answers first and is checked afterwards, whatever the office's list knows of her.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { savePicture } from '../pictures.mjs'
import { decideAll, makeThinList, publishPoll, RECEIVED } from './names-only.mjs'
import { seal } from './receipts.mjs'
import { asClerk, residentOf } from './renewal-world.mjs'
import { applyFor } from './requests.mjs'
import { publishSurvey } from './surveys.mjs'
import { findBarriers } from './unsighted.mjs'
import { ask, login, makePerson, newNumber, phone } from './world.mjs'

const MOST_REQUESTS = 27 // of a verified newcomer's visit
const AGREE = /^\s*同意(?!条款)/
const questions = [{ code: 'light', type: 'yesno', label: '楼道的灯够亮吗？', required: true }]

async function scan(t, scene, { openid = makePerson(), number = newNumber() } = {}) {
  const p = await phone(t, openid, { number, size: { width: 375, height: 667 } })
  await p.go('door/index?scene=' + scene)
  t.after(() =>
    assert.deepEqual(
      p.seen.errors.filter((error) => !error.includes('Failed to load resource')),
      [],
    ),
  )
  return Object.assign(p, {
    openid,
    fill: (i, text) => p.page.locator('input:visible').nth(i).fill(text),
    async follow(...buttons) {
      for (const words of buttons) {
        await p.tap(words)
        await p.settled()
      }
    },
    async reads(picture, ...texts) {
      for (const words of texts) await p.sees(words)
      await p.settled()
      await savePicture(p.page, 'answer-' + picture)
      assert.deepEqual(await findBarriers(p.page), [])
    },
  })
}

const giveNumber = (p, room) => p.follow('去投票', '1单元', room, '允许', '是，并同意条款', '允许')
const countRequests = async (estate) => (await asClerk('GET', '/bindings?status=pending&estate_id=' + estate.id)).total

async function openBallot(t, poll) {
  const p = await scan(t, 'm:' + poll.id)
  await giveNumber(p, '101')
  await p.fill(0, '赵测试')
  await p.follow('去投票')
  return p
}

test('only her name is listed: every scan continues, and her answer is changed, accepted and checked', async (t) => {
  const { estate, unit, homes } = await makeThinList()
  const poll = await publishPoll(estate)
  const door = 'door/index?scene=m:' + poll.id
  const p = await scan(t, 'm:' + poll.id)
  await p.reads('door', estate.name)
  await giveNumber(p, '101')
  await p.reads('form', '手机号没对上，也能投票', '选填', estate.name)
  await p.go(door)
  await p.follow('去投票')
  await p.fill(0, '赵测试')
  await p.button('去投票').dblclick()
  await p.follow('允许')
  await p.sees('先选一个')
  await p.go('door/index?scene=u:' + unit.id)
  await p.reads('ballot', '先选一个', `${estate.name} 1栋1单元101`)
  await p.follow(AGREE, '提交：同意', '允许')
  await p.reads('received', RECEIVED, '您选了：同意', '微信会告诉您', estate.name)
  await p.follow('想改一改', '不同意')
  await p.button('提交：不同意').dblclick()
  await p.sees('您选了：不同意')
  await p.follow('好了')
  await p.reads('home-waiting', RECEIVED, '看我的回答')
  assert.equal(await countRequests(estate), 0)

  const wiped = await scan(t, 'm:' + poll.id, { openid: p.openid })
  await wiped.follow('想改一改', AGREE)
  const rows = await decideAll(estate, 'accept')
  assert.deepEqual(
    rows.map((row) => row.proposed),
    [true],
  )
  await wiped.follow('提交：同意')
  await wiped.sees('已计入')
  await p.revisit('inbox/index')
  await p.follow('已计入')
  await p.reads('home-accepted', '已计入', '想核实身份')
  await p.follow('想核实身份', '填身份证后6位')
  await p.fill(0, '赵测试')
  await p.fill(1, '000000')
  await p.follow('同意条款，核对')
  await p.sees('手机上没能对上')
  await p.follow('先不核实')
  assert.equal(await countRequests(estate), 0)
  await p.follow('我家', '看看存了我哪些资料', '交给社区核对的回答')
  await p.reads('data', '已计入')

  const owner = await scan(t, 'm:' + poll.id, await residentOf(homes[0].id))
  await owner.reads('owner', '手机作答，社区核对', /^不同意$/)
  await owner.follow('不是我答的')
  await owner.reads('entry', '这是您家答的吗')
  assert.doesNotMatch(await owner.page.locator('.phone:visible').innerText(), /签|纸/)
  await owner.follow('您可以自己投', '您自己投', AGREE, '提交：同意')
  await owner.revisit(door)
  await owner.sees(/^您自己$/)

  await seal(poll.id)
  await owner.revisit(door)
  await owner.page.getByText('手机作答，社区核对：0户').scrollIntoViewIfNeeded()
  await owner.reads('result', '社区认可1份')
})

test('a survey without her number is refused; later things are offered, and she asks to be verified', async (t) => {
  const { estate } = await makeThinList()
  const survey = await publishSurvey(estate, { title: '楼道照明', intro: '', questions })
  const p = await scan(t, 'q:' + survey.id)
  await p.follow('找到您家', '1单元', '201', '拒绝', '是，并同意条款', '拒绝')
  await p.fill(0, '钱测试')
  await p.reads('form-no-number', '选填')
  await p.follow('同意条款，去填问卷')
  await p.reads('survey', '楼道的灯够亮吗', estate.name)
  await p.follow('否', '交上去', '留个电话')
  await p.fill(0, '19900000788')
  await p.follow('留给社区', '想改一改')
  await p.sees(/^否$/)
  await p.follow('交上去')
  await p.reads('survey-received', RECEIVED, estate.name)
  const [row] = await decideAll(estate, 'refuse')
  assert.equal(row.phone, '19900000788')
  await p.revisit('home/index')
  await p.reads('home-refused', '这一份没有单独计入', '0857-7200000', '不是这一户')

  await publishPoll(estate)
  await p.revisit('home/index')
  await p.reads('home-later', '这一份没有单独计入')
  await p.follow('去投票', AGREE, '提交：同意')
  await p.sees(RECEIVED)

  const anonymous = await publishSurvey(estate, { anonymous: true })
  await p.revisit('door/index?scene=q:' + anonymous.id)
  await p.follow('看怎么核实')
  await p.reads('verify', '这件事，要先核实身份')
  await p.follow('我要核实身份')
  await p.reads('come', '申请收到了，还没有核实', '用微信验证手机号')
  assert.deepEqual(await p.page.locator('.do:visible:not(.calm)').allInnerTexts(), ['好了，回首页'])
  assert.equal(await countRequests(estate), 1)
})

test('a danger in a waiting answer shows whom to call, and can be reported', async (t) => {
  const { estate } = await makeThinList()
  const remark = { code: 'remarks', type: 'text', label: '还想说什么？' }
  const survey = await publishSurvey(estate, { intro: '', questions: [remark] })
  const p = await scan(t, 'q:' + survey.id)
  await p.follow('找到您家', '1单元', '201', '拒绝', '是，并同意条款', '拒绝')
  await p.fill(0, '钱测试')
  await p.follow('同意条款，去填问卷')
  await p.page.locator('textarea:visible').fill('燃气管漏气')
  await p.follow('下一步：核对', '交上去')
  await p.reads('danger', '问卷交好了', '先到楼外', '打 119')
  await p.follow('马上反映这件事', '交上去')
  await p.sees('已经报给社区和街道')
})

test('a tenant answers a poll with items and a questionnaire, and a change keeps them', async (t) => {
  const { estate } = await makeThinList()
  const poll = await publishPoll(estate, { items: [{ code: 'roof', label: '屋面修缮' }] }, questions)
  const p = await scan(t, 'm:' + poll.id)
  await p.follow('去投票', '1单元', '101', '允许', '不是', '我是租客')
  await p.fill(0, '周测试')
  await p.follow('同意条款，去投票', AGREE, '屋面修缮', '下一题', '否', '交上去')
  await p.follow('想改一改', '不同意', '下一题', '否', '交上去')
  await p.sees('您选了：不同意')
  const { kept } = await ask('GET', '/me/data', undefined, await login(p.openid))
  const { choice, items, answers } = JSON.parse(kept.waiting_answers[0].content)
  assert.deepEqual([choice, items, answers], ['oppose', ['roof'], { light: false }])
})

test('an owners’ vote is named without a summons, and once she is verified her answer is her own', async (t) => {
  const { estate } = await makeThinList()
  const poll = await publishPoll(estate)
  const p = await openBallot(t, poll)
  await p.follow(AGREE, '提交：同意')
  const vote = await publishPoll(estate, {
    kind: 'ordinary',
    subject: 'other',
    title: '换单元门',
    question: '同意换门吗？',
  })
  await p.revisit('home/index')
  await p.reads('home-vote', '业主投票：换单元门', '在纸上办也算数', '报给上门的工作人员', RECEIVED)
  await p.go('door/index?scene=m:' + vote.id)
  await p.reads('door-vote', '在纸上办也算数')
  await p.follow('看怎么核实')
  await p.reads('request-vote', '业主投票：换单元门', '报给上门的工作人员', '我要核实身份')

  const [{ id }] = (await asClerk('GET', '/bindings?queue=to_answer&estate_id=' + estate.id)).items
  await asClerk('POST', `/bindings/${id}/verify`, {})
  await p.revisit(`motion/detail?id=${poll.id}&request=${id}`)
  await p.sees('您自己')
})

test('she answers for a second home, and takes the answer for a wrong door back', async (t) => {
  const { estate } = await makeThinList()
  const p = await openBallot(t, await publishPoll(estate))
  await p.follow(AGREE, '提交：同意', '我还有别的房子', '1单元', '201', '是，并同意条款', '允许')
  await p.fill(0, '赵测试')
  await p.follow('去投票', AGREE, '提交：同意', '不是这一户')
  await p.sees('也不再计入')
  await p.follow('去掉', '确定', '好了')
  await p.sees(RECEIVED)
  const rows = await decideAll(estate, 'accept')
  assert.deepEqual(
    rows.map((row) => row.label),
    ['1栋1单元101'],
  )
})

test('the list has her ID and another number: six digits on the same form pass her', async (t) => {
  const { estate } = await makeThinList()
  const p = await scan(t, 'm:' + (await publishPoll(estate)).id)
  await giveNumber(p, '301')
  await p.fill(0, '孙测试')
  await p.fill(1, '3100')
  await p.sees('填满6位，或者不填')
  await p.fill(1, '31002X')
  await p.follow('去投票', AGREE, '提交：同意')
  await p.sees('投好了')
})

test('the list has her number: the estate is named, one panel comes, and no request is looked up', async (t) => {
  const { estate, unit, number } = await makeThinList()
  const poll = await publishPoll(estate, { scope: { type: 'unit', id: unit.id } })
  const p = await scan(t, 'm:' + poll.id, { number })
  await p.follow('去投票', '401', '允许', '是，并同意条款', '允许')
  await p.sees(`${estate.name} 1栋1单元401`)
  await p.follow(AGREE, '提交：同意')
  await p.reads('receipt', '投好了', `${estate.name} 1栋1单元401`)
  assert.equal(await p.button('允许').count(), 0)
  assert.ok(p.seen.calls.length <= MOST_REQUESTS, p.seen.calls.join('\n'))
  assert.deepEqual(
    p.seen.calls.filter((call) => /^GET.*bindings/.test(call)),
    [],
  )
})

test('a connection that fails at the code asks again, and does not send her to the office', async (t) => {
  const { estate } = await makeThinList()
  const poll = await publishPoll(estate)
  const p = await scan(t, 'e:' + estate.id)
  await p.settled()
  await p.page.route('**/public/motions/*', (route) => route.abort('connectionreset'))
  await p.revisit('door/index?scene=m:' + poll.id)
  await p.sees('再试一次')
  await p.page.unroute('**/public/motions/*')
  await p.follow('再试一次')
  await giveNumber(p, '101')
  await p.sees('也能投票')
})

test('after a wrong door she finds her own, and is asked again', async (t) => {
  const { estate } = await makeThinList()
  const p = await openBallot(t, await publishPoll(estate))
  await p.follow(AGREE, '提交：同意', '不是这一户', '去掉', '确定', '重新找我家')
  await p.follow('1单元', '201', '是，并同意条款', '允许')
  await p.fill(0, '赵测试')
  await p.follow('去投票', AGREE, '提交：同意')
  await p.sees(RECEIVED)
  const rows = await decideAll(estate, 'accept')
  assert.deepEqual(
    rows.map((row) => row.label),
    ['1栋1单元201'],
  )
})

test('a list without IDs asks for no digits; she adds her WeChat number, and is told what is on the wall', async (t) => {
  const { estate } = await makeThinList({ document: '' })
  const terms = { kind: 'ordinary', subject: 'other', title: '换单元门', question: '同意换门吗？' }
  const vote = await publishPoll(estate, terms)
  const p = await scan(t, 'm:' + vote.id)
  await p.follow('去投票', '1单元', '101', '拒绝', '是，并同意条款', '拒绝')
  await p.reads('form-no-digits', '请留个姓名')
  assert.equal(await p.page.locator('input:visible').count(), 1)
  await p.fill(0, '赵测试')
  await p.follow('同意条款，核对', '先不填')
  await p.reads('request-no-number', '先用微信验证手机号', '填错了，改一改')
  await p.follow(/^\s*用微信验证手机号/, '是，并同意条款', '允许')
  await p.sees(/把手机号 199\*{4}\d{4} 报给上门的工作人员/)

  const scope = { type: 'estate', id: estate.id }
  const draft = { kind: 'announcement', title: '楼道粉刷', body: '请收好门口的东西', audience: scope }
  await asClerk('POST', `/notices/${(await asClerk('POST', '/notices', draft)).id}/publish`)
  await publishSurvey(estate, { title: '物业满意度', anonymous: true })
  await asClerk('POST', `/motions/${vote.id}/cancel`, { reason: '方案要改' })
  const due_on = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10)
  const sum = { scope, title: '屋面防水', basis: 'per_home', amount_fen: 100_000, due_on }
  await asClerk('POST', `/collections/${(await asClerk('POST', '/collections', sum)).id}/publish`)
  const token = await login(p.openid)
  while ((await ask('GET', '/inbox', undefined, token)).total < 4) await setTimeout(1000, null, { signal: t.signal })

  await p.revisit('home/index')
  await p.reads('home-wall', '小区筹资：屋面防水', '在纸上办也算数', '楼道粉刷')
  for (const [message, page] of [
    ['请看新的公告', '请收好门口的东西'],
    ['小区有一份问卷', '这份问卷问的是这里的住户'],
    ['投票取消了', '方案要改'],
    ['小区开始筹资了', '小区筹资：屋面防水'],
  ]) {
    await p.revisit('inbox/index')
    await p.reads('inbox-wall', message)
    await p.follow(message)
    await p.reads('wall-' + message, page)
  }
  await p.follow('我家', '我出的钱')
  await p.reads('money', '核实身份后才能看')
})

test('once verified, she is told that her paper counts, and can answer again', async (t) => {
  const { estate, homes } = await makeThinList()
  const poll = await publishPoll(estate)
  const she = await applyFor(homes[0].id, { name: '赵测试', relation: 'owner', to_answer: true })
  await ask('PUT', `/me/bindings/${she.id}/answer`, { motion_id: poll.id, choice: 'agree' }, she.token)
  const [{ voter_id }] = (await asClerk('GET', `/motions/${poll.id}/voters`)).items
  const paper = { channel: 'paper', choice: 'oppose', signed_on: poll.published_at.slice(0, 10) }
  await asClerk('PUT', `/motions/${poll.id}/ballots/${voter_id}`, paper)
  await asClerk('POST', `/bindings/${she.id}/verify`, {})

  const p = await phone(t, she.openid, { size: { width: 375, height: 667 } })
  await p.go('home/index')
  await p.sees('房主在纸上填的那一份')
  await p.page.getByText('房主在纸上填的那一份').scrollIntoViewIfNeeded()
  await savePicture(p.page, 'answer-instead')
  await p.tap('这一份没有单独计入')
  await p.sees('不同意')
  await p.settled()
  await savePicture(p.page, 'answer-again')
})
