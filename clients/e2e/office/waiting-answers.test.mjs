// The clerk's side of answers from unverified phones, on a bad day. The residents' answers only set the scene.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask, login, makePerson, office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call } from './staff.mjs'
import { fill, inDays, inspect, makeEstate } from './tasks.mjs'

const staff = async (...request) => call(await office(), ...request)
const running = []
after(async () => {
  for (const path of running) await staff('POST', path + '/cancel', { reason: '演练' })
})
const at = deskOf('community', 'street')
const time = () => ({ opens_at: inDays(-0.01), closes_at: inDays(5) })
const link = (within, name) => within.getByRole('link', { name, exact: true })
const rowOf = (page, text) => page.locator('tbody tr', { hasText: text })
let numbers = 0
let estate
let poll

async function draftMotion(place, terms) {
  const draft = { scope: { type: 'estate', id: place.id }, kind: 'willingness', title: place.name + '改造意愿征询' }
  const motion = await staff('POST', '/motions', { ...draft, door_list: true, text: '是否同意？', ...time(), ...terms })
  return { ...motion, path: '/motions/' + motion.id }
}

const { version } = await ask('GET', '/public/privacy')

/** Leaves a waiting answer from a new phone, and returns the number that WeChat confirmed. */
async function answer(home, content, { name = '测试甲', relation = 'owner', isConfirmed = true } = {}) {
  const openid = makePerson()
  const token = await login(openid)
  const phone = String(19_905_550_000 + ++numbers)
  const body = { property_id: home.id, name, relation, to_answer: true, privacy_version: version }
  if (isConfirmed) body.phone_code = (await ask('POST', '/_standin/phone-codes', { openid, phone })).code
  const { id } = await ask('POST', '/me/bindings', body, token)
  await ask('PUT', `/me/bindings/${id}/answer`, content, token)
  return phone
}

async function typeDoor(page, door) {
  await page.getByLabel('门牌', { exact: true }).fill(door)
  await page.keyboard.press('Enter')
  await page.locator('.home b').waitFor()
}

test('the list sorts a poll’s answers, and says what came of each', async () => {
  estate = await makeEstate(await office(), '粮站')
  poll = await draftMotion(estate)
  await staff('POST', poll.path + '/publish', {})
  const { homes } = estate
  const yes = { motion_id: poll.id, choice: 'agree' }
  for (const home of homes.slice(0, 4)) await answer(home, yes)
  for (const home of homes.slice(4, 6)) await answer(home, yes, { isConfirmed: false })
  await answer(homes[6], yes, { name: '测试乙' })
  await answer(homes[6], yes, { name: '测试邻' })
  const phone = await answer(homes[7], yes, { name: '测试租', relation: 'tenant' })

  const { page, dialog, click, send } = await at('community', poll.path)
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.getByText(/另有 \d 份手机作答，等您核对/).waitFor()
  await link(page, '去核对').click()
  await page.getByText('4 户已经勾好').waitFor()
  await rowOf(page, '测试租').locator(`[href="tel:${phone}"]`).waitFor()
  await page.getByLabel('一起勾上').check()
  await page.getByLabel('测试邻').check()
  await page.getByLabel('测试乙').check()
  assert.equal(await page.getByLabel('测试邻').isChecked(), false)
  await inspect(page, 'waiting-list')

  await rowOf(page, '测试租').getByRole('button').click()
  await page.keyboard.press('Enter') // a slip decides nothing
  await dialog.waitFor({ state: 'detached' })
  await rowOf(page, '测试租').getByRole('button').click()
  await send('不计入')
  await page.getByText('测试租：没有计入').waitFor()

  const other = await at('street', poll.path + '?do=enter_papers')
  await typeDoor(other.page, '1-1-101')
  await other.page.getByText('这户有手机作答，请先核对').waitFor()
  await inspect(other.page, 'waiting-typing')
  await other.page.keyboard.type('2\n')
  await other.page.getByText('纸质 1 户').waitFor()
  await other.page.getByText('这户还有手机作答没有核对').waitFor()
  await click('计入这 7 户')
  await page.getByText('已计入 6 户。').waitFor()
  assert.match(await page.getByRole('alert').innerText(), /1栋1单元101 测试甲：.*已有回答/)
  assert.ok(await page.getByLabel('测试邻').isDisabled())
  await inspect(page, 'waiting-outcomes')

  await link(rowOf(page, '1栋1单元101'), '撤回原来的').click()
  await page.getByText('手机 6 户（其中社区核对 6 户），纸质 1 户').waitFor()
  assert.equal(await page.locator('.lately tr').count(), 1)
  await typeDoor(page, '1-1-101')
  await click('录错户了，撤回')
  await page.getByText('已撤回，请按正确的门牌').waitFor()
  await link(page, '去核对').click()
  await click('计入这 1 户')
  await link(page, '回到征询').click()
  await page.getByText('其中社区核对 7 户').waitFor()
})

test('a paper replaces an accepted answer, and only a colleague takes one back', async () => {
  const { page } = await at('community', poll.path + '?do=enter_papers')
  await typeDoor(page, '1-1-102')
  await page.getByText('再录入就按纸质的算').waitFor()
  assert.equal(await page.getByRole('button', { name: /撤回/ }).count(), 0)
  await inspect(page, 'waiting-poll')
  await page.getByRole('radio', { name: /不同意/ }).click()
  await page.getByRole('button', { name: /^录入/ }).click()
  await page.getByText('其中社区核对 6 户').waitFor()

  const other = await at('street', poll.path + '?do=enter_papers')
  await typeDoor(other.page, '1-1-201')
  await other.click('计错了，撤回')
  await fill(other.dialog, { 撤回原因: '业主说没有答过' })
  await other.send('撤回')
  await other.page.getByText('其中社区核对 5 户').waitFor()
})

test('an open poll is not sealed while an answer waits, and its result counts the answers', async () => {
  await answer(estate.homes[10], { motion_id: poll.id, choice: 'agree' }, { name: '测试晚' })
  const { page, dialog, click, send } = await at('street', poll.path)
  await choose(page, '更多', '提前出结果')
  await dialog.getByText('现在还不能出结果').waitFor()
  assert.equal(await dialog.getByRole('button', { name: '出结果' }).count(), 0)
  await link(dialog, '核对手机作答').click()
  await rowOf(page, '测试晚').getByRole('button', { name: '不计入' }).click()
  await send('不计入')
  await page.getByText('测试晚：没有计入').waitFor()
  await click('不计入')
  await send('不计入')
  await link(page, '回到征询').click()
  await choose(page, '更多', '提前出结果')
  await fill(dialog, { 提前出结果原因: '演练' })
  await send('出结果')
  await page
    .getByText('手机作答，社区核对 5 户；有疑点或无法比对仍计入 3 份；不计入 3 份；计入后撤回或改录 2 份。')
    .waitFor()
})

test('a denial leads to who gave the answer', async () => {
  const path = `/properties/${estate.homes[6].id}/entries`
  const [entry] = (await staff('GET', path)).items
  await staff('POST', `${path}/${entry.id}/denial`, { name: '测试甲' })
  const { page } = await at('street', '/doubts')
  await page.locator('article', { hasText: estate.name }).getByRole('button').first().click()
  await link(page, '谁答的').click()
  await page.getByRole('heading', { name: '已计入的手机作答' }).waitFor()
  assert.match(await page.locator('tbody tr').innerText(), /1栋2单元101\s+测试乙.*199 0555/s)
  await inspect(page, 'waiting-accepted')
})

test('a closed poll and its row on the board lead to the list instead of the result', async () => {
  const place = await makeEstate(await office(), '纺织')
  const short = await draftMotion(place, { closes_at: new Date(Date.now() + 6000).toISOString() })
  await staff('POST', short.path + '/publish', {})
  await answer(place.homes[0], { motion_id: short.id, choice: 'agree' })
  await new Promise((resolve) => setTimeout(resolve, Date.parse(short.closes_at) - Date.now() + 50))
  const { page, click } = await at('community', short.path)
  await link(page, '核对手机作答').waitFor()
  assert.equal(await page.getByRole('button', { name: '出结果' }).count(), 0)
  await inspect(page, 'waiting-closed')
  await at('community', '/today')
  const task = page.locator('a[href$="#/waiting-answers"]')
  await task.click()
  await task.waitFor({ state: 'detached' }) // 今日待办 has rows for the estate too
  await rowOf(page, place.name).waitFor()
  await at('community', '/estates')
  await rowOf(page, place.name).waitFor()
  await rowOf(page, place.name).getByRole('checkbox').check()
  await page.getByText('1 个还不能出结果').waitFor()
  assert.equal(await page.getByRole('button', { name: /出结果/ }).count(), 0)
  await inspect(page, 'waiting-board')
  await link(rowOf(page, place.name), '1 份手机作答待核对').click()
  await click('计入这 1 户')
  await link(page, '回到征询').click()
  await click('没有纸质的')
  await click('出结果')
  await page.getByRole('dialog').getByRole('button', { name: '出结果' }).click()
  await page.getByText('手机作答，社区核对 1 户。').waitFor()
  await inspect(page, 'waiting-result')
  await at('community', short.path + '?tab=receipts')
  await page.getByText('暂无登记。').waitFor() // the line that accepting wrote is no paper's
})

test('a survey’s false answer is taken back, and its results wait for the list', async () => {
  const questions = [{ code: 'light', type: 'yesno', label: '楼道的灯够亮吗？', required: true }]
  const draft = { title: '楼道照明', audience: { type: 'estate', id: estate.id }, unit: 'household', anonymous: false }
  const { id } = await staff('POST', '/surveys', { ...draft, questions, ...time() })
  const path = '/surveys/' + id
  await staff('POST', path + '/publish')
  const yes = { survey_id: id, answers: { light: true } }
  await answer(estate.homes[8], yes)
  const { page, click } = await at('community', path)
  await link(page, '去核对').click()
  await click('计入这 1 户')
  await link(page, '回到问卷').click()
  await page.getByText('其中社区核对 1 户').waitFor()

  await answer(estate.homes[8], yes, { name: '测试乙' })
  await at('community', '/waiting-answers?survey=' + id)
  await link(page, '撤回原来的').click()
  await click('1栋2单元201')
  await page.getByText('这是您计入的，要撤回须由同事办理。').waitFor()
  assert.equal(await page.getByRole('button', { name: /在家/ }).count(), 0)

  const typed = { visit: 'answered', relation: 'owner', answers: yes.answers }
  await staff('PUT', `${path}/responses/${estate.homes[9].id}`, typed)
  for (const door of ['1栋2单元202', '1栋2单元201']) {
    const other = await at('street', `${path}/doors?q=${door}`)
    await other.click(door)
    await other.page.getByRole('button', { name: /在家/ }).click()
    await inspect(other.page, 'waiting-take-back')
    await other.send('撤回')
  }
  assert.equal((await staff('GET', path + '/results')).responses, 0)

  await at('community', path + '/doors?q=1栋2单元201')
  await page.getByText('这户有手机作答，请先核对').waitFor()
  await inspect(page, 'waiting-at-visit')
  await at('community', path + '?do=enter_papers')
  await page.getByLabel('门牌', { exact: true }).fill('1-2-201')
  await page.keyboard.press('Enter')
  await page.getByText('这户有手机作答，请先核对').waitFor()
  await inspect(page, 'waiting-at-paper')
  await click('仍要录入')
  await page.getByLabel('填写人').waitFor()
  await click('清空')

  await staff('POST', path + '/close')
  await at('community', path)
  await page.getByText('核对完才能公开结果').waitFor()
  assert.ok(await (await openMenu(page, '更多')).getByRole('button', { name: '公开结果' }).isDisabled())
  await page.keyboard.press('Escape')
  await inspect(page, 'waiting-survey')
  await link(page, '去核对').click()
  await click('计入这 1 户')
  await link(page, '回到问卷').click()
  await choose(page, '更多', '公开结果')
  await page.getByText('结果已公开').waitFor()
})

test('a vote and an anonymous survey count the unverifiable homes, and the clerk passes one at its door', async () => {
  const vote = await draftMotion(estate, { kind: 'ordinary', subject: 'scheme', title: '改造方案表决' })
  const { page, dialog, click, send } = await at('community', vote.path + '/draft')
  await page.getByText('12 户凭名册核实不了').waitFor()
  await inspect(page, 'waiting-draft')
  await click('发布')
  await dialog.getByText('12 户凭名册核实不了').waitFor()
  await send('发布')
  running.push(vote.path)

  await at('community', '/today')
  const task = page.locator(`a[href$="tab=to_answer&estate=${estate.id}"]`)
  await task.waitFor()
  await inspect(page, 'waiting-today')
  await task.click()
  await page.getByRole('button', { name: /1栋1单元102.*手机作答/ }).waitFor()
  await inspect(page, 'waiting-queue')

  await at('community', vote.path + '?tab=reach')
  await rowOf(page, '1栋1单元102').waitFor()
  await inspect(page, 'waiting-serving')
  await link(rowOf(page, '1栋1单元102'), '上门时请核实身份').click()
  await page.getByLabel('当面看过本人和证件').check()
  await click('通过')
  await page.getByText('已通过，并已通知申请人。').waitFor()

  await at('community', '/surveys/new?estate=' + estate.id)
  await fill(page, { 问卷内容: '满意度', 匿名: true })
  await click('发布')
  await dialog.getByText('11 户凭名册核实不了').waitFor()
  await inspect(page, 'waiting-anonymous')
})

test('more answers than one request decides are accepted with one button', async () => {
  const rooms = Array.from({ length: 252 }, (_, i) => 100 * (1 + Math.floor(i / 12)) + 1 + (i % 12))
  const place = await makeEstate(await office(), '高层', { rooms })
  const large = await draftMotion(place)
  await staff('POST', large.path + '/publish', {})
  running.push(large.path)
  for (const number of [1, 2, 3]) {
    const { items } = await staff('GET', `/properties?estate_id=${place.id}&page_size=200&page=${number}`)
    for (const home of items) await answer(home, { motion_id: large.id, choice: 'agree' }, { isConfirmed: false })
  }
  const { page, click } = await at('community', '/waiting-answers?motion=' + large.id)
  await page.getByLabel('一起勾上').check()
  await click('计入这 504 户')
  await page.getByText('已计入 504 户。没有等着核对的手机作答了。').waitFor({ timeout: 60_000 })
})
