// A closed owners' vote is not sealed while a matter is open, and its page leads through each of them.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inDays, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street', 'community')
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const YES = { channel: 'paper', choice: 'agree', signed_on: today }
const inSeconds = (seconds) => new Date(Date.now() + seconds * 1000)
const waitUntil = (instant) => sleep(Math.max(0, Date.parse(instant) - Date.now() + 50))
const tileOf = (page, code) => page.locator(`[data-matter=${code}]`)
const cardOf = (page) => page.getByRole('region', { name: '还不能出结果' })
let street, community

before(async () => {
  street = await logIn('street')
  community = await logIn('community')
})

async function publishVote(estate, terms) {
  const scope = { type: 'estate', id: estate.id }
  const draft = { scope, kind: 'ordinary', title: '改造方案表决', text: '是否同意？', opens_at: inDays(-0.01) }
  const { id } = await call(street, 'POST', '/motions', { ...draft, paper_check: 'double', ...terms })
  const path = '/motions/' + id
  const vote = await call(street, 'POST', path + '/publish')
  return { ...vote, path, voters: (await call(street, 'GET', path + '/voters?page_size=50')).items }
}

function logBox(vote, sheets, clerk = community, reason) {
  const received_at = new Date(Date.parse(vote.closes_at) - 1)
  const line = { way: 'box', place: '门厅', collectors: ['甲某', '乙某'], sheets, received_at, reason }
  return call(clerk, 'POST', vote.path + '/receipts', line)
}

async function typePaper(page, voter) {
  const { label } = voter.properties[0]
  await page.getByLabel('门牌', { exact: true }).fill(label)
  await page.keyboard.press('Enter')
  await page.getByText('还未参与').waitFor()
  await page.keyboard.type('1\n')
  await page.getByRole('button', { name: '改' + label }).waitFor()
}

async function checkPapers(page, voters) {
  await page.getByRole('link', { name: `核对这 ${voters.length} 张` }).click()
  for (const [i, voter] of voters.entries()) {
    await page.getByText(`尚有 ${voters.length - i} 张`).waitFor()
    await page.getByLabel('门牌', { exact: true }).fill(voter.properties[0].label)
    await page.keyboard.type('\n1\n')
  }
  await page.getByText('尚有').waitFor({ state: 'detached' })
}

test('untyped and unchecked papers are typed, checked and written off, and then the vote is sealed', async () => {
  const vote = await publishVote(await makeEstate(street, '粮食局', { rooms: ROOMS }), { closes_at: inSeconds(5) })
  await waitUntil(vote.closes_at)
  const line = await logBox(vote, 23)
  for (const [i, { voter_id }] of vote.voters.slice(0, 15).entries()) {
    const ballot = `${vote.path}/ballots/${voter_id}`
    await call(community, 'PUT', ballot, { ...YES, receipt_id: line.id })
    if (i < 13) await call(street, 'POST', ballot + '/confirm', {})
  }

  const typist = await at('community', vote.path)
  await tileOf(typist.page, 'paper_unconfirmed').getByText('请同事登录核对').waitFor()
  assert.equal(await tileOf(typist.page, 'paper_unconfirmed').getByRole('link').count(), 0)

  const { page, dialog, click, send } = await at('street', '/today')
  const task = page.getByRole('row', { name: /8 张纸质票登记了还没录入；2 张纸质票等同事核对/ })
  await task.waitFor()
  await inspect(page, 'matters-today')
  await task.getByRole('link').click()
  await cardOf(page).getByText('已计入 13/24 户，还差 3 户').waitFor()
  await page.getByRole('region', { name: '同事核对' }).getByText('已核对 13/15 张').waitFor()
  assert.equal(await page.getByRole('button', { name: '出结果', exact: true }).count(), 0)
  assert.equal(await page.getByText('等同事核对').count(), 1)
  await inspect(page, 'matters-card')
  await checkPapers(page, vote.voters.slice(13, 15))

  await typist.page.getByRole('link', { name: '录入这 8 张' }).click()
  for (const voter of vote.voters.slice(15, 20)) await typePaper(typist.page, voter)
  await typist.click('查看')
  await typist.click('有的无法录入')
  await fill(typist.dialog, { 张数: '3', 理由: '被雨水泡烂' })
  await inspect(typist.page, 'matters-write-off')
  await typist.send('核销')
  await typist.page.getByText('请同事登录确认').waitFor()
  assert.equal(await typist.page.getByRole('button', { name: '确认属实' }).count(), 0)

  await at('street', '/today')
  await page.getByText('3 张纸质票登记了还没录入，核销等同事确认').waitFor()
  await at('street', vote.path)
  await checkPapers(page, vote.voters.slice(15, 20))
  await cardOf(page).getByText('核销 3 张：被雨水泡烂').waitFor()
  await inspect(page, 'matters-confirm')
  await click('确认属实')
  await click('出结果')
  await dialog.getByText('已计入 20/24 户，已达到').waitFor()
  await dialog.getByRole('button', { name: '撤回' }).waitFor()
  await inspect(page, 'matters-seal')
  await send('出结果')
  await page.getByRole('heading', { name: '通过', exact: true }).waitFor()
  await openMenu(page, '更多')
  assert.match((await download(page, '下载公告附件')).replace(/\s/g, ''), /被雨水泡烂/)
})

test('once the seal has had to wait, only the street logs papers, and owners are told no date', async (t) => {
  const estate = await makeEstate(street, '推迟')
  const owner = makePerson()
  await bind(owner, estate.homes[0].id)
  const vote = await publishVote(estate, { closes_at: inSeconds(5), count_until: inSeconds(6) })
  await call(community, 'PUT', `${vote.path}/ballots/${vote.voters[1].voter_id}`, YES)
  await waitUntil(vote.count_until)

  const clerk = await at('community', vote.path)
  await cardOf(clerk.page).getByText('结果一直在等').waitFor()
  await clerk.page.getByRole('link', { name: '张数登记错了' }).click()
  await clerk.page.getByText('新的收票登记须由街道办理').waitFor()
  assert.equal(await clerk.page.getByRole('button', { name: '确认是截止前收到的' }).count(), 0)
  const p = await phone(t, owner)
  await p.go('motion/detail?id=' + vote.id)
  await p.sees('办完就出结果')

  const { page, dialog, click, send } = await at('street', vote.path + '?tab=receipts')
  const form = { 这一批几张: '1', 地点: '门厅', 经手人一: '甲某', 经手人二: '乙某', 为什么现在才登记: '当时漏登' }
  await page.getByRole('checkbox', { name: '补登' }).check()
  await fill(page, form)
  await inspect(page, 'matters-late-receipt')
  await click('确认是截止前收到的')
  await page.getByText('计票期后登记：当时漏登').waitFor()
  await at('street', vote.path)
  await checkPapers(page, [vote.voters[1]])
  await click('出结果')
  await dialog.getByText('按现有票数不能通过').waitFor()
  await send('出结果')
})

test('the result says what was joined, written off, logged late and irregular', async () => {
  const estate = await makeEstate(street, '载明')
  const joined = { kind: 'same_owner', property_ids: estate.homes.slice(-2).map((home) => home.id), yes: true }
  await call(street, 'POST', `/estates/${estate.id}/roll-answers`, { answers: [joined] })
  const vote = await publishVote(estate, { closes_at: inSeconds(5), count_until: inSeconds(10) })
  await waitUntil(vote.closes_at)
  const box = await logBox(vote, 9)
  await waitUntil(vote.count_until)
  const late = await logBox(vote, 2, street, '落在门卫室')
  const byAgent = { channel: 'proxy', proxy: { agent: '丙某', matter: vote.title, scope: '代为投票', until: today } }
  for (const [i, { voter_id }] of vote.voters.slice(0, 10).entries()) {
    const ballot = `${vote.path}/ballots/${voter_id}`
    await call(community, 'PUT', ballot, { ...YES, ...(i < 4 && byAgent), receipt_id: i < 8 ? box.id : late.id })
    await call(street, 'POST', ballot + '/confirm', {})
  }
  await call(community, 'POST', vote.path + '/write-offs', { sheets: 1, reason: '认不出是哪一户' })

  const { page, click, send } = await at('street', vote.path)
  await click('确认属实')
  await click('出结果')
  await send('出结果')
  await page.getByText('有一名代理人签了4张委托票').waitFor()
  await inspect(page, 'matters-result')
  await click('打印')
  const sheet = (await download(page, '打印结果公告')).replace(/\s/g, '')
  const printed = ['封存推迟', '2张纸质票在原定计票期过后才登记', '1张登记过的纸质票没有录入', '代理人签了4张']
  for (const words of printed) assert.ok(sheet.includes(words), words)
  await openMenu(page, '更多')
  assert.match((await download(page, '下载公告附件')).replace(/\s/g, ''), /同一业主的房屋：共2套/)
})

test('a vote whose matter nobody can finish is cancelled from the card', async () => {
  const vote = await publishVote(await makeEstate(street, '取消'), { closes_at: inSeconds(5) })
  await waitUntil(vote.closes_at)
  await logBox(vote, 3)
  const { page, dialog, click, send } = await at('street', vote.path)
  await click('办不完，取消表决')
  await fill(dialog, { 取消原因: '票箱遗失' })
  await send('取消表决')
  await page.getByText('这次表决已经取消').waitFor()
  assert.equal(await cardOf(page).count(), 0)
})

test('papers are written off from the dialog of an early seal', async () => {
  const vote = await publishVote(await makeEstate(street, '核销'), { closes_at: inDays(5) })
  const line = { way: 'box', place: '门厅', collectors: ['甲某', '乙某'], sheets: 2, received_at: new Date() }
  await call(street, 'POST', vote.path + '/receipts', line)
  const { page, click } = await at('street', vote.path)
  await choose(page, '更多', '提前出结果')
  await click('有的无法录入')
  await page.getByLabel('张数').fill('2')
  await page.getByLabel('理由').fill('字迹不清')
  await click('核销')
  await page.getByText('2 张纸质票登记了还没录入，核销等同事确认').first().waitFor()
  await inspect(page, 'matters-early-write-off')
  await call(street, 'POST', vote.path + '/cancel', { reason: '测试结束' })
})

test('an early seal waits until two people have said that none of the printed papers came', async () => {
  const vote = await publishVote(await makeEstate(street, '提前'), { closes_at: inDays(5) })
  await call(street, 'POST', '/sheets/print', { motion_ids: [vote.id] })
  const { page, dialog, click, send } = await at('street', vote.path)
  await choose(page, '更多', '提前出结果')
  await click('没有纸质的')
  await dialog.getByText('请同事登录确认').waitFor()
  assert.equal(await dialog.getByRole('button', { name: '出结果', exact: true }).count(), 0)
  await inspect(page, 'matters-early')

  const clerk = await at('community', vote.path)
  await clerk.click('确认属实')
  await clerk.page.getByText('已生效').waitFor()
  await at('street', vote.path)
  await choose(page, '更多', '提前出结果')
  await fill(dialog, { 提前出结果原因: '演练' })
  await send('出结果')
})

test('a death that awaits its colleague, and a line that is to be struck, are finished from the page', async () => {
  const estate = await makeEstate(street, '去世')
  const vote = await publishVote(estate, { closes_at: inSeconds(5), paper_check: 'single' })
  const [voter] = vote.voters
  await call(community, 'PUT', `${vote.path}/ballots/${voter.voter_id}`, YES)
  const homePath = '/properties/' + voter.properties[0].id
  const { home } = await call(street, 'GET', homePath + '/page')
  // A paper is in doubt only if nobody was left to sign it.
  const enterDeath = ({ id }) =>
    call(community, 'POST', homePath + '/deaths', { owner_id: id, on: '2020-01-01', reason: '死亡证明' })
  await call(street, 'POST', `/endings/${(await enterDeath(home.owners[0])).id}/confirm`)
  await enterDeath(home.owners[1])
  await waitUntil(vote.closes_at)
  await logBox(vote, 3)

  const clerk = await at('community', vote.path + '?tab=receipts')
  await clerk.click('作废')
  await fill(clerk.dialog, { 作废的原因: '是别的表决的票' })
  await clerk.send('作废')
  await clerk.page.getByText('作废等同事确认').waitFor()
  assert.equal(await clerk.page.getByRole('button', { name: '确认作废' }).count(), 0)

  const { page, click } = await at('street', vote.path)
  await tileOf(page, 'papers_unentered').getByText('作废登记等同事确认').waitFor()
  await inspect(page, 'matters-death')
  await page.getByRole('link', { name: '查看要作废的登记' }).click()
  await page.getByText('是别的表决的票').waitFor()
  await inspect(page, 'matters-strike')
  await click('确认作废')
  await page.getByText('作废：是别的表决的票').waitFor()

  await at('street', vote.path)
  await tileOf(page, 'ending_waiting').getByRole('link', { name: '去复核' }).click()
  await page.getByText('死亡证明').first().waitFor()
  await call(street, 'POST', vote.path + '/cancel', { reason: '测试结束' })
})
