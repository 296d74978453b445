// Notices, cases, surveys, projects, schemes, assessment and reports: what is done now and then.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { dayAhead, thisYear } from '../dates.mjs'
import { ask, bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, chooseInWorks, openMainMenu, openMenu } from './menus.mjs'
import { call, logIn, showRanks } from './staff.mjs'
import { choosePublicity, download, fill, inDays, inspect, makeEstate, openPicture, PICTURE, today } from './tasks.mjs'

const at = deskOf('street', 'county', 'department')
let token, estate, scope
before(async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '其他')
  scope = { type: 'estate', id: estate.id }
})
const get = (path) => call(token, 'GET', path)
const post = (path, body) => call(token, 'POST', path, body)
const fileCase = (text) => post('/complaints', { channel: 'call', estate_id: estate.id, text })

test('a notice with an attachment reaches one stairwell and not the next', async () => {
  const inside = await bind(makePerson(), estate.homes[0].id)
  const outside = await bind(makePerson(), estate.homes[6].id)
  const { page, click } = await at('street', '/notices/new')
  await page.getByRole('radio', { name: '公告', exact: true }).click()
  await fill(page, { 发布范围: estate.name, 楼栋或单元: '1栋1单元', 标题: '楼道粉刷', 正文: '请勿触摸墙面。' })
  await fill(page, { '附件（': [PICTURE, PICTURE] })
  await click('移除附件 2')
  await inspect(page, 'notice-draft')
  await click('发布')
  await click('确认发布')
  await page.waitForURL(/notices\/\w{26}$/)
  const id = page.url().split('/').at(-1)
  const { audience, file_ids } = await ask('GET', '/notices/' + id, undefined, inside)
  assert.deepEqual([audience.type, audience.id, file_ids.length], ['unit', estate.units[0].id, 1])
  const listed = async (resident) => (await ask('GET', '/notices', undefined, resident)).items.some((n) => n.id === id)
  assert.deepEqual([await listed(inside), await listed(outside)], [true, false])
})

test('a publicity goes to one building, and an objection on paper is entered', async () => {
  const { page, dialog, click, send } = await at('street', '/notices/new')
  await choosePublicity(page, '改造方案')
  await fill(page, { 发布范围: estate.name, 楼栋或单元: '1栋，', 标题: '屋面方案', 正文: '屋面重做防水。' })
  await click('发布公示')
  await click('确认发布')
  await click('登记书面异议')
  await fill(dialog, { 异议人: '测试甲', 异议内容: '工期太长', 书面材料: PICTURE })
  await send('登记')
  await openPicture(page, page.getByRole('button', { name: '查看材料' }))
  const id = page.url().split('/').at(-1)
  assert.equal((await get('/notices/' + id)).audience.type, 'building')
  assert.equal((await get(`/notices/${id}/objections`)).items[0].text, '工期太长')
})

test('a visit noted in error is taken back, and a ballot left at the door has its picture', async () => {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const { id } = await post('/motions', { scope, kind: 'willingness', title: '意愿', text: '愿意？', ...time })
  await post(`/motions/${id}/publish`)
  const [voter] = (await get(`/motions/${id}/voters`)).items
  const contacts = () => get(`/motions/${id}/voters/${voter.voter_id}/contacts`)
  await post(`/motions/${id}/voters/${voter.voter_id}/visits`, { result: 'refused' })
  const { page, dialog, click, send } = await at('street', `/motions/${id}?tab=details`)
  await page.locator(`button.door[aria-label*="${voter.properties[0].label}"]`).click()
  await click('撤回走访')
  await page.getByRole('button', { name: '撤回走访' }).waitFor({ state: 'detached' })
  await click('登记走访、送达')
  await click('表决票放入信箱')
  await fill(dialog, { 送达照片: PICTURE })
  await send('登记')
  const { visits, deliveries } = await contacts()
  assert.deepEqual([visits, deliveries.filter((d) => d.way === 'posted').map((d) => d.proven)], [[], [true]])
})

test('a mediated agreement is followed up', async () => {
  const { id } = await fileCase('楼上漏水')
  const session = { held_on: today, place: '社区', present: ['甲', '乙'], facts: '漏水', outcome: 'agreed' }
  await post(`/complaints/${id}/mediations`, { ...session, agreement: '十日内修好' })
  const { page, dialog, click, send } = await at('street', '/complaints/' + id)
  await click('登记履行情况')
  await fill(dialog, { 协议履行: '未履行', 回访情况: '仍在漏水' })
  await send('保存')
  await page.getByText('未履行：仍在漏水').waitFor()
  await inspect(page, 'mediation')
  const [{ kept, follow_up }] = (await get(`/complaints/${id}/mediations`)).items
  assert.deepEqual([kept, follow_up], [false, '仍在漏水'])
})

test('several cases are assigned at once, and the one that fails is named', async () => {
  const cases = [await fileCase('路灯不亮'), await fileCase('下水道堵了')]
  for (const { id } of cases) await post(`/complaints/${id}/accept`, { text: '已受理' })
  const { page, dialog } = await at('street', '/complaints')
  await openMenu(page, '更多')
  assert.match(await download(page, '下载当前清单'), new RegExp(cases[0].number))
  await choose(page, '更多', '批量派单')
  await fill(dialog, { [cases[0].number]: true, [cases[1].number]: true, 承办部门: '县水务局' })
  await post(`/complaints/${cases[1].id}/merge`, { text: '同一件事', into: cases[0].number })
  await dialog.getByRole('button', { name: '派单' }).click()
  await dialog.getByText('1 件已派单。未派单：' + cases[1].number).waitFor()
  await inspect(page, 'bulk-assignment')
  const { status, department } = await get('/complaints/' + cases[0].id)
  assert.deepEqual([status, department.name], ['assigned', '县水务局'])
})

test('the longer terms of a category are set', async () => {
  const category = (await get('/complaint-categories')).items.at(-1)
  const { page, dialog, send } = await at('street', '/settings?section=routing')
  const rules = page.locator('section', { hasText: '投诉分派规则' })
  await rules.getByRole('button').last().click()
  await fill(dialog, { 复杂事项期限: '44', 最长延期: '9', 此时间后收到的: '17:30' })
  await send('保存')
  const after = (await get('/complaint-categories')).items.find((c) => c.code === category.code)
  assert.deepEqual([after.complex_working_days, after.extension_working_days, after.closes_minutes], [44, 9, 1050])
})

test('a survey shows its texts, and its scales in their own order', async () => {
  const options = ['很方便', '一般', '不方便'].map((label, i) => ({ code: 'zyx'[i], label }))
  const questions = [
    { code: 'easy', type: 'single', label: '出行方便吗', options },
    { code: 'score', type: 'scale', label: '打几分' },
    { code: 'more', type: 'text', label: '还有什么意见' },
  ]
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = { title: '出行', audience: scope, unit: 'household', anonymous: false, questions, ...time }
  const { id } = await post('/surveys', draft)
  const { page, dialog, click } = await at('street', '/surveys/' + id)
  await click('发布')
  await click('确认发布')
  await page.getByRole('button', { name: '去录入' }).waitFor()
  for (const [i, home] of estate.homes.slice(0, 6).entries()) {
    const answers = { easy: i ? 'x' : 'z', score: i ? 10 : 2, more: i ? '多装路灯' : '<b>坡道</b>太陡' }
    await call(token, 'PUT', `/surveys/${id}/responses/${home.id}`, { visit: 'answered', relation: 'owner', answers })
  }
  await page.reload()
  await click('看目前的结果')
  await click('查看文字答案')
  const rowsOf = (label) => page.locator('section', { hasText: label }).locator('td:first-child').allInnerTexts()
  assert.deepEqual(await rowsOf('出行方便吗'), ['很方便', '一般', '不方便'])
  assert.deepEqual(
    await rowsOf('打几分'),
    Array.from({ length: 11 }, (_, n) => String(n)),
  )
  await page.getByText('共 6 条').waitFor()
  await inspect(page, 'survey')
  await fill(page, { 按关键词查找: '坡道' })
  await page.keyboard.press('Enter')
  await page.getByText('共 1 条').waitFor()
  await page.getByText('<b>坡道</b>太陡').waitFor()
  await openMenu(page, '更多')
  assert.match(await download(page, '下载编码数据'), /easy/)

  await at('street', `/surveys/${id}/doors`)
  await click('显示已作答')
  await click('查看答卷：1栋1单元101')
  await dialog.getByRole('row', { name: '出行方便吗 很方便' }).waitFor()
})

test('a survey ranks the wishes of each building, and a draft is deleted', async () => {
  const options = ['屋面防水', '外墙', '路灯', '车棚'].map((label, i) => ({ code: 'abcd'[i], label }))
  const questions = [{ code: 'want', type: 'multiple', label: '想改什么', options, wish: true }]
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = { title: '意愿', audience: scope, unit: 'household', anonymous: false, questions, ...time }
  const [{ id }, spare] = [await post('/surveys', draft), await post('/surveys', draft)]
  await post(`/surveys/${id}/publish`)
  for (const [i, home] of estate.homes.entries()) {
    const answers = { want: ['c', 'a', 'd', 'b'].slice(0, 1 + (i % 4)) }
    await call(token, 'PUT', `/surveys/${id}/responses/${home.id}`, { visit: 'answered', relation: 'owner', answers })
  }
  const { page, send } = await at('street', `/surveys/${id}?do=read_results`)
  await page.getByRole('row', { name: /1栋 路灯、屋面防水、车棚$/ }).waitFor()
  await at('street', '/surveys/' + spare.id)
  await choose(page, '更多', '删除草稿')
  await send('删除草稿')
  await assert.rejects(get('/surveys/' + spare.id), /404/)
})

test('the progress reports of a project are listed, the latest first', async () => {
  const { id } = (await get('/projects')).items.find((project) => project.name.startsWith('纺织厂宿舍'))
  await post(`/projects/${id}/reports`, { on: today, works_done_bp: 9_925, paid_bp: 5_000, text: '屋面完工' })
  const { dialog, click } = await at('street', '/projects/' + id)
  await click(/^进度记录/)
  assert.match(await dialog.getByRole('listitem').first().innerText(), /工程 99\.25%.*屋面完工/s)
})

test('a named department enters papers and the acceptance, and the street the representatives', async (t) => {
  const site = await makeEstate(token, '验收')
  const terms = { batch_year: thisYear, works_done_bp: 10_000, dates: { finished: { actual: today } } }
  const { id } = await post('/projects', { estate_id: site.id, ...terms })
  const street = await at('street', '/projects/' + id)
  await chooseInWorks(street.page, '参与部门')
  await fill(street.dialog, { 县水务局: true })
  await inspect(street.page, 'project-departments')
  await street.send('保存')

  const department = await at('department', '/today')
  await department.page.getByRole('row', { name: site.name }).getByRole('link', { name: '去办理：组织验收' }).click()
  await fill(department.dialog, { 验收日期: today, 结论: '整改' })
  await department.send('保存')
  await department.click('上传材料')
  await fill(department.dialog, { 材料类型: '验收报告', 文件: PICTURE })
  await department.send('上传')
  await department.click('全部 1 份')
  await department.page.getByText('仅街道和社区').waitFor()

  await at('street', '/projects/' + id)
  await street.click(/^实际验收/)
  await street.dialog.getByText('居民代表和验收意见').click()
  await fill(street.dialog, { 居民参与: '有居民代表', 代表姓名: '测试甲，测试乙', 总体意见: '不满意' })
  await inspect(street.page, 'project-representatives')
  await street.send('保存')
  await street.page.getByText('2位居民代表').waitFor()
  await chooseInWorks(street.page, '项目详情')
  await street.dialog.getByText('测试甲、测试乙').waitFor()

  const summary = /2位居民代表参加了.*不满意/
  const refused = []
  department.page.on('response', (answer) => answer.status() === 403 && refused.push(answer.url()))
  await at('department', '/estates/' + site.id)
  await department.page.getByText(summary).waitFor()
  await department.seen.settled()
  await inspect(department.page, 'project-department')
  assert.equal(await department.page.locator('main .card').count(), 1)
  assert.deepEqual(refused, [])
  await chooseInWorks(department.page, '项目详情')
  await department.dialog.getByText(summary).waitFor()
  assert.equal(await department.page.getByText('测试甲').count(), 0)
  const openid = makePerson()
  await bind(openid, site.homes[0].id)
  const resident = await phone(t, openid)
  await resident.go('renewal/index?id=' + site.id)
  await resident.page.getByText('验收没通过').waitFor()
  await resident.page.getByText(summary).waitFor()
})

test('the handover is added to an acceptance, which keeps its dates', async () => {
  const { id } = (await get('/projects')).items.find((project) => project.name.startsWith('东门新村'))
  const { reported_on, dates } = await get('/projects/' + id)
  const acceptance = { on: dates.accepted.actual, result: 'qualified', reported_on }
  await call(token, 'PUT', `/projects/${id}/acceptance`, acceptance)
  const { page, dialog, send } = await at('street', '/projects/' + id)
  await page.getByRole('button', { name: /实际移交：\s*填写/ }).click()
  await fill(dialog, { 移交街道日期: dates.handed_over.actual, 接收人: '测试接收人' })
  await send('保存')
  const stored = await get('/projects/' + id)
  assert.ok(reported_on)
  assert.deepEqual([stored.reported_on, stored.dates], [reported_on, dates])
})

test('a project gets its dates, and one made in error is withdrawn', async () => {
  const { id } = await post('/projects', { estate_id: estate.id, batch_year: thisYear, override_reason: '测试' })
  const { page, dialog, send } = await at('street', '/projects/' + id)
  await chooseInWorks(page, '立项、批复和招标日期')
  const planned = dayAhead(60)
  await fill(dialog, { 计划立项: planned })
  await send('保存')
  assert.equal((await get('/projects/' + id)).dates.set_up.planned, planned)
  await inspect(page, 'project')
  await chooseInWorks(page, '撤回项目')
  await fill(dialog, { 撤回原因: '选错小区' })
  await send('撤回项目')
  await assert.rejects(get('/projects/' + id), /404/)
})

test('the catalogue grows, versions of a scheme are compared, and its vote is named', async () => {
  const { page, dialog, click, send } = await at('street', '/schemes/catalogue')
  await click('新增类别')
  await fill(dialog, { 名称: estate.name })
  await send('保存')
  await click('新增内容')
  await fill(dialog, { 名称: estate.name + '晾衣架', 计量单位: '个', 类别: estate.name })
  await send('保存')
  const content = (await get('/scheme-catalogue')).contents.find((c) => c.name === estate.name + '晾衣架')
  assert.equal(content.class_name, estate.name)

  const version = (estimate_fen) => ({ title: '方案', contents: [{ code: content.code, estimate_fen }] })
  const { id } = await post('/schemes', { scope, ...version(100_000) })
  await post(`/schemes/${id}/publish`)
  await call(token, 'PUT', '/schemes/' + id, { ...version(250_050), reason: '加量' })
  await post(`/schemes/${id}/publish`)
  const time = { opens_at: inDays(16), closes_at: inDays(20) }
  const motion = await post('/motions', {
    scope,
    kind: 'ordinary',
    subject: 'scheme',
    title: '方案',
    text: '同意？',
    ...time,
  })
  await at('street', '/schemes/' + id)
  await click('第 2 版与上一版对比')
  assert.match(await dialog.getByRole('row', { name: '晾衣架' }).innerText(), /1,000\.00.*2,500\.50/s)
  await inspect(page, 'scheme-diff')
  await click('关闭')
  await choose(page, '更多', '关联已有表决')
  await fill(dialog, { 表决: estate.name })
  await send('确定')
  assert.equal((await get('/schemes/' + id)).motion_id, motion.id)
})

test('an assessment item is struck, and weights are set from a later day', async () => {
  await showRanks()
  const { page, dialog, click, send } = await at('street', '/assessments')
  await click('加分、减分')
  await fill(dialog, { 分数: '-2', 理由: estate.name })
  await dialog.locator('.go').click()
  await click('撤销：' + estate.name)
  await fill(dialog, { 撤销原因: '记错单位' })
  await send('撤销')
  await inspect(page, 'assessment')
  const period = await page.locator('.top select').inputValue()
  const item = (await get(`/assessments/${period}/items`)).items.find((each) => each.reason === estate.name)
  assert.equal(item.struck_reason, '记错单位')
  assert.ok(!JSON.stringify(await get('/assessments/' + period)).includes(estate.name))

  await page.getByRole('link', { name: '考核权重' }).click()
  await click('修改部门权重')
  for (const field of await dialog.getByRole('spinbutton').all()) await field.fill('0')
  await fill(dialog, { 诉求按期办结率: '100', 生效日期: '2099-01-01' })
  await send('保存')
  const later = (await get('/assessment-weights')).items.filter((w) => w.from === '2099-01-01' && w.weight)
  assert.deepEqual(
    later.map((w) => [w.kind, w.indicator, w.weight]),
    [['department', 'cases_in_time', 100]],
  )
})

test('the minutes of a joint meeting are read, and a decision is added', async () => {
  const meeting = { title: estate.name, held_on: today, place: '街道', present: ['街道'], minutes: '先修管网' }
  const { id: meeting_id } = await post('/joint-meetings', meeting)
  const { page, dialog, click, send } = await at('street', '/assessments/meetings')
  await page.getByText('先修管网').first().waitFor()
  await click('补登事项：' + estate.name)
  await fill(dialog, { 议定事项: estate.name, 责任单位: '县水务局', 完成期限: inDays(9).slice(0, 10) })
  await send('保存')
  assert.ok((await get('/joint-meetings/' + meeting_id)).decisions.some((d) => d.text === estate.name))
})

for (const role of ['street', 'county']) {
  test(`${role}: the monthly reports of a chosen month are saved from 导出`, async () => {
    const { page } = await at(role, '/exports')
    await page.getByLabel('月份').selectOption({ index: 1 })
    const month = await page.getByLabel('月份').locator('option:checked').innerText()
    assert.ok((await download(page, '打印：诉求办理情况通报')).replaceAll(' ', '').includes(month))
    assert.ok((await download(page, '下载表格：诉求办理情况通报')).includes(month))
    assert.ok((await download(page, '打印：统计月报')).replaceAll(' ', '').includes(month))
    assert.match(await download(page, '下载表格：改造项目台账'), /纺织厂宿舍/)
    await inspect(page, 'exports-' + role)
  })
}

test('one’s own messages are read', async () => {
  await fileCase('单元门坏了')
  const { page, click } = await at('street', '/inbox')
  await click('全部标为已读')
  await page.getByText('未读 0 条').waitFor()
  const { total, unread } = await get('/inbox')
  assert.deepEqual([total > 0, unread], [true, 0])
})

test('a reminder that WeChat refused is listed, sent again, and arrives', { timeout: 120_000 }, async () => {
  const openid = makePerson()
  const resident = await bind(openid, estate.homes[11].id)
  const { items } = await ask('GET', '/me/subscriptions', undefined, resident)
  const results = Object.fromEntries(items.map((item) => [item.template_id, 'accept']))
  await ask('POST', '/_standin/subscribe', { openid, results })
  await ask('POST', '/me/subscriptions', { results }, resident)
  await ask('POST', '/_standin/faults', { path: '/cgi-bin/message/subscribe/send', errcode: 47003, times: 20 })
  const audience = { type: 'unit', id: estate.units[1].id }
  const { id } = await post('/notices', { kind: 'announcement', title: '停水', body: '上午停水。', audience })
  await post(`/notices/${id}/publish`)
  const isDead = async () => (await get('/messages/dead')).items.some((message) => message.about.id === id)
  while (!(await isDead())) await sleep(300)
  await ask('DELETE', '/_standin/faults')

  const { page } = await at('street', '/notices')
  await page.getByRole('link', { name: '未送达的消息' }).click()
  const row = page.getByRole('row').filter({ has: page.locator(`a[href$="${id}"]`) })
  await row.getByText('47003').waitFor()
  await row.getByText('内容与消息模板的字段不符').waitFor()
  await inspect(page, 'undelivered')
  await row.getByRole('button', { name: '重发' }).click()
  await row.waitFor({ state: 'detached' })
  while (!(await get('/messages/progress?about_type=notice&about_id=' + id)).states.sent) await sleep(300)
  assert.match(JSON.stringify(await ask('GET', '/_standin/messages?openid=' + openid)), /停水/)
})

test('the menu has no entry more', async () => {
  const { page } = await at('street', '/today')
  assert.equal(await (await openMainMenu(page)).count(), 13)
})
