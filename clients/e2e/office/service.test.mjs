// Twenty homes, six of whose owners live elsewhere: from the list to a sealed result with nobody unserved.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { ask, bind, makePerson, office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call } from './staff.mjs'
import { download, fill, inDays, inspect, openPicture, PICTURE } from './tasks.mjs'
import { workbookOf } from './workbook.mjs'

const at = deskOf('street')
const RUN = Date.now() % 1_000_000
const ESTATE = `送达${RUN}小区`
const TITLE = ESTATE + '改造方案表决'
const ROOMS = [1, 2, 3, 4, 5].flatMap((floor) => [1, 2, 3, 4].map((door) => floor * 100 + door))
const LET = [101, 102, 103, 104, 201] // each with an address
const EMPTY = 202 // without one
const door = (room) => '1栋1单元' + room
// Other names in each run, or the importer takes the list for a copy.
const ownerOf = (room) => '测试' + `${RUN % 100}${room}`.replace(/\d/g, (digit) => '甲乙丙丁戊己庚辛壬癸'[digit])
const addressOf = (room) => `外地市测试路${room}号`
const squeeze = (text) => text.replace(/\s/g, '')
const staff = async (...request) => call(await office(), ...request)
let estate, motion

const atService = () => at('street', `/motions/${motion}?tab=reach`)
const wantCounts = (page, served, announced, unserved) =>
  page
    .locator('.counts')
    .getByText(new RegExp(`已送达 ${served} 户.*已公告 ${announced} 户.*未送达 ${unserved} 户`))
    .waitFor()
const openVoter = (page, room) =>
  page
    .getByRole('row', { name: door(room) })
    .getByRole('button')
    .click()

/** Fills and sends a form that opens over a voter's record, then closes that. */
async function sendOverRecord(page, button, values, deed = button) {
  await page.getByRole('button', { name: button }).click()
  const form = page.locator('dialog dialog')
  await fill(form, values)
  await form.getByRole('button', { name: deed, exact: true }).click()
  await form.waitFor({ state: 'detached' })
  await inspect(page, 'service-' + button)
  await page.getByRole('dialog').getByRole('button', { name: '关闭' }).click()
}

test('the list is imported, the vote published, and the clerk warned of the unserved', async () => {
  const rows = ROOMS.map((room) => [
    ...[ESTATE, '临江社区', '1栋', '1单元', room, '住宅', 80, ownerOf(room)],
    ...(LET.includes(room) ? ['出租', addressOf(room)] : [room === EMPTY ? '空置' : '自住', '']),
    room === 203 ? '19900005399' : '',
  ])
  const heading = ['小区', '社区', '楼栋', '单元', '房号', '用途', '面积', '产权人', '居住情况', '通讯地址', '电话']
  const { page, click, send } = await at('street', '/estates')
  await choose(page, '更多', '导入名册')
  await page.setInputFiles('input[type=file]', workbookOf('名册.xlsx', [heading, ...rows]))
  await click(/^存入 20 户/)
  await page.getByRole('row', { name: ESTATE }).getByRole('link', { name: '摸底排查' }).waitFor()

  estate = (await staff('GET', '/estates?page_size=200')).items.find((e) => e.name === ESTATE).id
  const draft = { scope: { type: 'estate', id: estate }, kind: 'ordinary', title: TITLE, text: '是否同意改造方案？' }
  motion = (await staff('POST', '/motions', { ...draft, opens_at: inDays(-0.01), closes_at: inDays(2) })).id
  await at('street', `/motions/${motion}/draft`)
  await click('发布')
  await send('发布')
  await page.getByText('已送 0/20 户').waitFor()
  await inspect(page, 'service-warning')

  await at('street', '/today')
  await page
    .getByRole('row', { name: TITLE })
    .getByRole('link', { name: /尚未全部送达/ })
    .click()
  await wantCounts(page, 0, 0, 20)
})

test('absent owners get a letter each, and the numbers are scanned', async () => {
  const { page, dialog, click, send } = await atService()
  const steps = page.getByRole('navigation', { name: '办理顺序' }).getByRole('link')
  await steps.first().waitFor()
  assert.deepEqual(await steps.allInnerTexts(), ['全部', '邮寄表决票 5', '上门送票 14', '列入未送达公告 1'])
  assert.equal(await page.getByText('短信未启用').count(), 1)
  await steps.nth(2).click()
  await page.reload()
  await page.getByText('共 14 户').waitFor()
  await openVoter(page, 301)
  await click('没人在家')
  await dialog.getByRole('button', { name: '撤回走访' }).waitFor()
  await inspect(page, 'service-household')
  await send('关闭')
  await page.getByRole('row', { name: new RegExp(door(301) + '.*走访：没人在家 上门送票') }).waitFor()
  await steps.first().click()

  await click('打印邮寄材料')
  await dialog.getByRole('region', { name: '没有通讯地址' }).getByText(door(EMPTY)).waitFor()
  await fill(dialog, { 寄回地址: '临江路1号临江社区居民委员会' })
  await dialog.getByText('单面打印共 12 张').waitFor()
  await inspect(page, 'service-mailing')
  const pages = (await download(page, '生成 PDF')).split('\f').map(squeeze)
  assert.equal(pages.filter(Boolean).length, 12)
  assert.match(pages[0], new RegExp('共5封.*没有通讯地址.*' + door(EMPTY)))
  for (const [i, room] of LET.entries()) {
    assert.match(pages[2 + 2 * i], new RegExp(`^${addressOf(room)}.*寄回地址：临江路1号`))
    assert.match(pages[3 + 2 * i], new RegExp(`房屋：${door(room)}.*同意`))
  }

  await click('登记挂号信')
  await dialog.waitFor()
  await page.keyboard.type('XA00000000101\nXA00000000101\n') // one envelope twice
  await dialog.getByText('这个单号已经填在 ' + door(101)).waitFor()
  await page.keyboard.type('XA00000000102\nXA1\nXA00000000999\n')
  await page.keyboard.press('Escape') // loses nothing
  await click('登记挂号信')
  await dialog.waitFor()
  await page.keyboard.type('XA00000000201\nXA00000000888\n') // and one too many
  assert.equal(await dialog.getByLabel(door(201)).inputValue(), 'XA00000000201')
  await click('登记 5 封')
  await dialog.getByRole('alert').getByText(door(103)).waitFor()
  await inspect(page, 'service-tracking')
  await page.keyboard.type('XA00000000103\n')
  await send('登记 5 封')
  await wantCounts(page, 5, 0, 15)

  await openVoter(page, 104)
  await sendOverRecord(page, '更正单号', { 挂号单号: 'XA00000000104', 更正原因: '输错' }, '保存')
  await openVoter(page, 201)
  await sendOverRecord(page, '登记退信', { 退回原因: '查无此人' })
  await wantCounts(page, 4, 0, 16)
})

test('a grid worker puts a paper into a letterbox', async (t) => {
  const { items: accounts } = await call(await office('admin'), 'GET', '/accounts?page_size=200')
  const { area } = accounts.find((a) => a.username === 'demo-grid')
  const account = { username: 'grid-' + Date.now(), password: 'Gong-Di-2027' }
  const { id } = await call(await office('admin'), 'POST', '/accounts', {
    ...account,
    name: '测试员',
    role: 'grid',
    area,
  })
  const { token } = await call('', 'POST', '/session', account)
  await ask('PUT', '/staff/password', { old_password: account.password, new_password: 'Gong-Di-2028' }, token)
  const building_ids = (await staff('GET', `/estates/${estate}/buildings`)).items.map((b) => b.id)
  await ask('PUT', `/staff/grid-members/${id}/buildings`, { building_ids }, await office())
  const path = `/staff/motions/${motion}`
  await ask('POST', path + '/call-session', { purpose: '提醒投票' }, await office())
  const next = await staff('POST', `/motions/${motion}/calls`, {})
  await ask('PUT', `${path}/calls/${next.call.id}/outcome`, { outcome: 'wants_paper' }, await office())

  const { browser, page } = await open({ width: 390, height: 844 })
  t.after(() => browser.close())
  await page.goto(BASE + '/office/')
  await fill(page, { 用户名: account.username, 密码: 'Gong-Di-2028' })
  await page.keyboard.press('Enter')
  await page.getByText('1 条未读消息').click()
  await page.getByText(door(203) + '：业主要纸质票').waitFor()
  await inspect(page, 'service-grid-message')
  await page.getByRole('button', { name: '标为已读' }).click()
  await page.getByText('条未读消息').waitFor({ state: 'detached' })
  await page.getByRole('button', { name: door(203) }).click()
  await inspect(page, 'service-grid')
  await page.getByRole('button', { name: '放下表决票' }).click()
  await sendOverRecord(page, '表决票放入信箱', { 送达照片: PICTURE }, '登记')
  await page.getByRole('button', { name: door(203) + '，已送达' }).waitFor()
})

test('papers are handed over, and one that was ticked by mistake is taken back', async () => {
  const { items: voters } = await staff('GET', `/motions/${motion}/voters`)
  for (const { voter_id, properties } of voters.slice(-3)) {
    const owner = await bind(makePerson(), properties[0].id)
    if (properties[0].label === door(504)) await ask('GET', '/motions/' + motion, undefined, owner)
    else await ask('PUT', `/motions/${motion}/ballots/${voter_id}`, { choice: 'agree' }, owner)
  }
  const { page, dialog, click, send } = await atService()
  await page.getByLabel('送达情况').selectOption('unserved')
  await page.getByText('共 12 户').waitFor()
  await page.getByLabel('选择本页').check()
  await page.getByLabel('选择' + door(201)).uncheck() // but not the empty home
  await click('所选 11 户已当面送达')
  await send('登记')
  await wantCounts(page, 19, 0, 1)

  await choose(page, '更多', '各户和统计')
  await page.getByRole('button', { name: door(203) }).click()
  await openPicture(page, page.getByRole('button', { name: '查看照片' }))
  await page.getByRole('button', { name: door(EMPTY) + '，已送达' }).click()
  await click('撤回登记')
  await fill(dialog, { 撤回原因: '空置房，勾错了' })
  await send('撤回登记')
  await page.getByText('登记有误：空置房，勾错了').waitFor()
  await inspect(page, 'service-door')
  await page.getByRole('link', { name: '回到表决' }).click()
  await page.getByText('已送 18/20 户').waitFor()
})

test('the seal warns of the last two, who are announced in the words of the preview', async () => {
  const { page, dialog, click, send } = await at('street', '/motions/' + motion)
  for (const role of ['street', 'community'])
    // nobody sent a printed ballot back
    await call(await office(role), 'PUT', `/checklists/${motion}/enter_papers`, { done: true })
  await choose(page, '更多', '提前出结果')
  await dialog.getByText(`${door(201)}、${door(EMPTY)}`).waitFor()
  await inspect(page, 'service-seal')
  await dialog.getByRole('link', { name: '查看名单' }).click()
  await click('发布未送达公告')
  const preview = squeeze(await dialog.getByRole('region', { name: '公告预览' }).innerText())
  await inspect(page, 'service-announcement')
  await send('发布公告')
  await wantCounts(page, 18, 2, 0)
  const poster = squeeze(await download(page, '打印公告'))
  assert.ok(poster.includes(preview), poster)
  assert.equal(poster.match(/1栋1单元[\d、]+/)[0], `${door(201)}、${EMPTY}`)
  assert.doesNotMatch(poster, /测试|测\*/)
  await openMenu(page, '打印')
  assert.match(await download(page, '打印送达情况表'), /送达情况表（暂定）/)
  await inspect(page, 'service-tab')
})

test('the sealed result has every voter served or announced', async () => {
  const { page, dialog, send } = await at('street', '/motions/' + motion)
  await choose(page, '更多', '提前出结果')
  await fill(dialog, { 提前出结果原因: '测试' })
  await send('出结果')
  await page.getByRole('region', { name: '已出结果' }).waitFor()
  await choose(page, '更多', '通知与送达')
  await wantCounts(page, 18, 2, 0)
  await inspect(page, 'service-result')
  await openMenu(page, '打印')
  assert.match(squeeze(await download(page, '打印结果公告')), /已送达18人，已公告2人，未送达0人.*共1页/)

  await openMenu(page, '更多')
  const record = JSON.parse(await download(page, '下载送达记录'))
  const ways = Object.fromEntries(record.ways.filter((w) => w.heads).map((w) => [w.way, w.heads]))
  assert.deepEqual(ways, { took_part: 2, opened: 1, handed: 10, posted: 1, letter: 4, announced: 2 })
  await openMenu(page, '更多')
  const list = squeeze(await download(page, '下载送达情况表（不得公开）'))
  assert.match(list, new RegExp(record.table + '.*XA00000000104.*曾有信件退回'))
  assert.doesNotMatch(list, /暂定|测试|XA00000000999/)
  await openMenu(page, '更多')
  assert.match(squeeze(await download(page, '下载公告附件')), new RegExp('挂号信4人.*' + record.table))
})
