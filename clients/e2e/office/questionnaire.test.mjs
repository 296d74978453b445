// A satisfaction survey with every kind of question: built, printed, answered by phone and on paper, and read.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const squeeze = (text) => text.replace(/\s/g, '')
const picture = (p, name) => savePicture(p.page, `questionnaire-${name}`, { fullPage: true })
let token, estate, id, owner

test('a clerk builds it, tries it out and prints it', async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '问卷')
  const { page, dialog, click, send } = await at('street', '/surveys/new')
  await fill(page, { 问卷内容: '自己出题', 调查范围: estate.name })
  const buffer = Buffer.from('题型,题目,最大值\n打分,施工队,4.5')
  await fill(page, { 选择改好的表格: { name: '题目.csv', mimeType: 'text/csv', buffer } })
  await page.getByText('C2：最高分应为整数').waitFor()
  async function add(label, fields, ...ticks) {
    await click('添加题目')
    await dialog.getByLabel('题目', { exact: true }).fill(label)
    await fill(dialog, fields)
    for (const name of ticks) await dialog.getByRole('checkbox', { name, exact: true }).check()
    if (ticks.length) await inspect(page, 'question-dialog')
    await send('确定')
  }
  await add('总体是否满意', { 题型: '满意度', 必答: true, 分级: '四级：非常满意、满意、不满意' })
  const reasons = { 题型: '多选', 选项: '工期长\n噪声大\n其他\n说不上来', 留横线: '其他', 显示条件: '第 1 题' }
  await add('哪里做得不好', reasons, '说不上来', '不满意', '非常不满意')
  await add('各项是否满意', { 题型: '满意度', 矩阵题: true, 评价项目: '道路\n绿化', 分级: '四级' })
  await page.getByText('没有勾选总体评价题').waitFor()
  await click('修改第 3 题')
  await fill(dialog, { 总体评价题: true, 哪一行是总体评价: '绿化' })
  await inspect(page, 'question-overall')
  await send('确定')
  await page.getByText('满意率按“各项是否满意（绿化）”计算').waitFor()
  await click('修改第 1 题')
  await fill(dialog, { 总体评价题: true }) // which takes the mark from the other
  await send('确定')
  await page.getByText('满意率按“总体是否满意”计算').waitFor()
  await add('给施工队打分', { 题型: '打分', 最低分: '1', 最高分: '5' })
  await add('给物业打分', { 题型: '打分', 最高分: '100' })
  await click('删除第 1 题')
  await page.getByText('“哪里做得不好”的显示条件就对不上了').waitFor()
  for (const number of [1, 2, 3]) {
    await click(`修改第 ${number} 题`) // opening and saving loses nothing
    await send('确定')
  }
  await fill(page, { 问卷内容: '长效管理' })
  await fill(page, { 问卷内容: '自己出题', 标题: '改造满意度回访' })
  await page.reload()
  await page.getByText('第 1 题答“不满意”或“非常不满意”才问').waitFor()
  await inspect(page, 'question-editor')
  await click('预览试填')
  await page.getByRole('radio', { name: '不满意', exact: true }).check()
  await page.getByRole('group', { name: '2. 哪里做得不好' }).waitFor()
  await click('发布')
  await click('确认发布')
  await page.waitForURL(/surveys\/(?!new)/)
  id = page.url().split('/').pop()

  await openMenu(page, '打印')
  const paper = squeeze(await download(page, '打印空白问卷'))
  for (const words of [
    '2.哪里做得不好（第1题答“不满意”或“非常不满意”的填写，否则跳到第3题',
    '其他（请写明）',
    '说不上来（选此项不选别的）',
    '项目非常满意满意基本满意不满意不清楚',
    '3.2绿化',
    '5.给物业打分（0至100的整数）',
  ])
    assert.ok(paper.includes(words), words + ' in ' + paper)
})

test('a resident answers a matrix row by row, and 其他 on its question’s screen', async (t) => {
  owner = makePerson()
  await bind(owner, estate.homes.at(-1).id)
  const p = await phone(t, owner)
  await p.go('home/index')
  await p.tap(/去填|改造满意度回访/)
  for (const words of ['非常不满意', '工期长', '说不上来', '其他']) await p.tap(words)
  await p.page.locator('input:visible').fill('<b>路灯</b>不亮')
  await picture(p, 'line')
  await p.tap('下一题')
  await p.sees('第3题，共6题')
  await p.sees('各项是否满意')
  await picture(p, 'row')
  await p.tap('非常满意')
  await p.sees('第4题，共6题')
  await p.tap('基本满意')
  await p.sees('第5题，共6题')
  assert.deepEqual((await p.page.locator('.scale .tile').allInnerTexts()).map(squeeze), [...'12345', '不清楚'])
  await p.tap(/^2$/)
  await p.page.locator('input:visible').fill('101')
  await p.sees('填0到100的整数')
  await p.page.locator('input:visible').fill('85')
  await p.tap('下一步：核对')
  await p.sees(/^其他（<b>路灯<\/b>不亮）$/)
  assert.equal((await p.page.locator('.phone:visible').innerText()).split('各项是否满意').length - 1, 1)
  await picture(p, 'check')
  await p.tap('交上去')
  await p.sees('您家已经填好了')
})

test('papers are entered under their printed numbers', async () => {
  const { page, click } = await at('street', `/surveys/${id}/doors`)
  await page.getByLabel('产权人').check()
  await click('保存，下一户')
  await page.getByText('第 1 题：这道题必须回答').waitFor()
  const first = await page.locator('form h2').textContent()
  await page.reload()
  await page.locator('form input:focus').waitFor()
  await page.keyboard.press('PageDown')
  assert.notEqual(await page.locator('form h2').textContent(), first)
  await page.keyboard.press('PageUp')
  await page.keyboard.type('19')
  await page.getByText('本题没有 9，请按 1 至 5').waitFor()
  await page.keyboard.type('323\n车棚没修\n4') // 不满意; 噪声大 and 其他 with its line; the matrix's first row
  await inspect(page, 'question-entry')
  await page.keyboard.type('5160\n\n')
  await page.getByRole('button', { name: first, exact: true }).waitFor({ state: 'detached' })
  await page.locator('.who-answered input:focus').waitFor()
  const papers = [
    ['不满意', '工期长', '说不上来', '道路：满意', '绿化：满意', '4'],
    ['不满意', '其他', '满意', '道路：满意', '5'], // a slip of the hand takes its follow-up along
    ['非常满意', '道路：非常满意', '绿化：不满意', '5'],
  ]
  for (const ticks of papers) {
    const name = await page.locator('form h2').textContent()
    await page.getByLabel('产权人').check()
    for (const tick of ticks) {
      await page.getByLabel(tick, { exact: true }).check()
      if (tick === '其他') await page.getByLabel('请写明').fill('车棚没修')
    }
    await click('保存，下一户')
    await page.getByRole('button', { name, exact: true }).waitFor({ state: 'detached' })
  }
})

test('the console, the report, the export and the phone show the same figures', async (t) => {
  await call(token, 'POST', `/surveys/${id}/close`)
  const { page, click } = await at('street', '/surveys/' + id)
  await choose(page, '更多', '得分')
  await click('查看文字答案')
  for (const words of ['<b>路灯</b>不亮', '车棚没修', '有 2 户写了具体内容', '平均 3.4，中位数 4', '平均 72.5'])
    await page.getByText(words).last().waitFor()
  const rows = (await page.getByRole('row').allInnerTexts()).map((row) => row.trim().replace(/\s+/g, ' '))
  for (const row of [
    '总体是否满意 1 1 2 1 0 40.00% 2/5 户 56.00',
    '其他 2 户 66.67%',
    '噪声大 1 户 33.33%',
    '说不上来 1 户 33.33%',
    '工期长 0 户 0.00%',
    '道路 2 2 0 1 0 80.00% 4/5 户 80.00',
    '绿化 0 1 1 1 1 33.33% 1/3 户 60.00',
  ])
    assert.ok(rows.includes(row), row + ' in ' + rows)
  await inspect(page, 'question-results')
  await openMenu(page, '打印')
  assert.match(squeeze(await download(page, '打印报告')), /（绿化）01113233.33%60.00/)
  await openMenu(page, '更多')
  assert.match(await download(page, '下载表格'), /各项是否满意（绿化）/)
  await openMenu(page, '更多')
  assert.match(await download(page, '下载编码数据'), /dissatisfied,o2\|o3,车棚没修,dissatisfied,unknown,1,60/)

  await openMenu(page, '更多')
  assert.match(await download(page, '下载逐户答卷（留记录）'), /1栋1单元101[^]*车棚没修/)

  await choose(page, '更多', '公开结果')
  await page.getByText('结果已公开').waitFor()
  const p = await phone(t, owner)
  await p.go('archive/survey?id=' + id)
  await p.sees('平均3.4分')
  assert.match(
    squeeze(await p.page.locator('.matrix-row').first().innerText()),
    /^道路满意率80%（5份里有4份）非常满意：2份满意：2份基本满意：0份不满意：1份/,
  )
  await picture(p, 'results')
})

test('the next round has its own period, and is compared row by row', async () => {
  const { page, click } = await at('street', '/surveys/' + id)
  await choose(page, '更多', '再发起一轮')
  await click('确认发布')
  await page.getByRole('button', { name: '去录入' }).waitFor()
  const path = '/surveys/' + page.url().split('/').pop()
  const answers = { q1: 'satisfied', q5: 'satisfied' }
  await call(token, 'PUT', `${path}/responses/${estate.homes[0].id}`, { visit: 'answered', answers })
  const { opens_at } = await call(token, 'POST', path + '/close')
  const { compared } = await call(token, 'GET', path + '/results')
  assert.ok(new Date(opens_at) > new Date(compared.opens_at))
  const row = compared.questions.find((q) => q.label === '各项是否满意（绿化）')
  assert.deepEqual(row.satisfaction_rate, { now: 100, before: 33.33, change: 66.67 })
})

test('an anonymous survey from a workbook says so, shows no door and offers no change', async (t) => {
  const { page, click } = await at('street', '/surveys/new?estate=' + estate.id)
  const buffer = Buffer.from('题型,题目,是否必答,选项,备注\n满意度,保洁,✔,不满意,旧题\n,,,基本满意\n,,,满意\n,,,不了解')
  await fill(page, { 标题: '物业服务评价', 卷首语: '想听听您的心里话。', 匿名: true })
  await fill(page, { 选择改好的表格: { name: '题目.csv', mimeType: 'text/csv', buffer } })
  await page.getByText('E1：不认识列名“备注”').waitFor()
  await click('修改第 1 题')
  await click('确定')
  await page.getByText('三级满意度，必答').waitFor()
  await inspect(page, 'question-workbook')
  await click('发布')
  await click('确认发布')
  await page.waitForURL(/surveys\/(?!new)/)

  const p = await phone(t, owner)
  await p.go('home/index')
  await p.tap(/去填|物业服务评价/)
  await p.sees('想听听您的心里话。')
  await p.sees('这份问卷是匿名的')
  await p.sees('用手机填的不到5份时')
  await picture(p, 'intro')
  for (const words of ['开始填', '不满意']) await p.tap(words)
  await p.sees('交上去以后不能再改')
  assert.doesNotMatch(await p.page.locator('body').innerText(), /单元|意愿调查|截止前可以改/)
  await picture(p, 'anonymous')
  await p.tap('交上去')
  await p.sees('您家已经填好了')
  assert.doesNotMatch(await p.page.locator('body').innerText(), /想改一改/)
  await picture(p, 'done')
})

test('labels that contradict their grades are pointed out', async () => {
  const { audience, unit, opens_at, closes_at } = await call(token, 'GET', '/surveys/' + id)
  const options = [
    { code: 'very_satisfied', label: '非常不满意' },
    { code: 'very_dissatisfied', label: '非常满意' },
  ]
  const questions = [{ code: 'q', type: 'satisfaction', label: '总体', options }]
  const old = await call(token, 'POST', '/surveys', {
    title: '往年的问卷',
    audience,
    unit,
    opens_at,
    closes_at,
    questions,
  })
  await call(token, 'POST', `/surveys/${old.id}/publish`)
  const response = { visit: 'answered', answers: { q: 'very_satisfied' } }
  await call(token, 'PUT', `/surveys/${old.id}/responses/${estate.homes[0].id}`, response)
  const { page } = await at('street', '/surveys')
  await page
    .getByRole('row', { name: /分级有误/ })
    .getByRole('link')
    .click()
  await page.getByText('第 1 题“非常不满意”被算作“非常满意”').waitFor()
  await page.getByRole('button', { name: '看目前的结果' }).click()
  await page.getByRole('row', { name: /^非常不满意.*1 户 100.00%/ }).waitFor()
  assert.equal(await page.getByText('100.00%').count(), 1, 'that share, and no satisfaction rate')
  await inspect(page, 'question-conflict')
})
