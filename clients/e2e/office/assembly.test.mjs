// A first assembly from its template to the printed filing papers, with phones and papers mixed.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { before, test } from 'node:test'
import { BASE } from '../browser.mjs'
import { voteInAssembly } from '../phone/assemblies.mjs'
import { ask, bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu, openSettings } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, postResult, today } from './tasks.mjs'
import { skipBatch, waitForTyped } from './typing.mjs'

const at = deskOf('street', 'community')
const OWNERS = [...'甲乙丙丁戊己庚辛壬癸子丑'].map((letter) => '测试' + letter)
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const AREAS = [60, 60, 60, 60, 60, 60, 60, 60, 90, 90, 120, 120]
const estate = { name: `大会${Date.now() % 1_000_000}小区` }
const label = (owner) => '1栋1单元' + ROOMS[owner]
let token, id, voters, papers

before(async () => {
  token = await logIn('street')
  const rows = OWNERS.map((name, i) => [estate.name, '临江社区', '1栋', '1单元', ROOMS[i], AREAS[i], name].join())
  const body = new FormData()
  body.append('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人', ...rows].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + token }
  const answer = await fetch(BASE + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  estate.id = (await answer.json()).estates[0].id
})

const press = async (page, keys) => {
  for (const key of keys.split(' ')) await page.keyboard.press(key)
}

async function publishNow({ page, click, dialog }) {
  await page.getByLabel('开始时间').fill(today + 'T00:00')
  await press(page, 'Enter')
  await page.getByText('发布至开始不足').waitFor()
  await click('发布')
  await dialog.getByText('马上开始').waitFor()
  await dialog.getByRole('button', { name: '发布', exact: true }).click()
  await page.getByRole('heading', { name: '参与情况' }).waitFor()
  return page.url().split('/').pop()
}

async function seal({ page, dialog, send }) {
  await choose(page, '更多', '提前出结果')
  await dialog.getByLabel('提前出结果原因').fill('演练')
  await send('出结果')
  await page.getByRole('heading', { name: '表决结果' }).waitFor()
}

test('the template is filled from the owners’ list, and nobody is published without consent', async () => {
  const desk = await at('street', '/motions')
  const { page, click, dialog } = desk
  await page.getByRole('link', { name: '新建业主大会' }).click()
  await page.getByLabel('模板').selectOption('first')
  await page.getByLabel('小区', { exact: true }).selectOption({ label: estate.name })
  await page.getByLabel('草案全文').fill('第一条 业主委员会设委员五名。')
  await page.getByRole('button', { name: /^二、/ }).click()
  await page.getByLabel('草案全文').fill('第一条 不得占用楼道。')
  await page.getByRole('button', { name: /^三、/ }).click()
  for (const company of ['栖桐物业服务有限公司', '澄溪物业服务有限公司', '禾邻物业服务有限公司']) {
    await page.getByLabel('选项名称').fill(company)
    await press(page, 'Enter')
  }
  await page.getByRole('button', { name: /^四、/ }).click()
  await page.getByText('少于应选名额').waitFor()
  await fill(page, { 末位票数相同时: '抽签' })
  for (const [i, name] of OWNERS.slice(0, 7).entries()) {
    await page.getByLabel('候选人的门牌或姓名').fill(i % 2 ? name : label(i))
    await press(page, 'Enter')
    await page.getByLabel(name + '本人同意公示').setChecked(i < 6)
  }
  await page.getByText('候选人测试庚尚未确认同意公示').waitFor()
  await page.getByText('已保存').waitFor()
  assert.ok(await page.getByRole('button', { name: '发布', exact: true }).isDisabled())
  await inspect(page, 'assembly-draft')

  await page.reload() // nothing is lost
  await page.getByRole('button', { name: /^四、/ }).click()
  await page.getByLabel('测试庚本人同意公示').check()
  for (const preview of ['预览表决票', '预览公告']) {
    await click(preview)
    await dialog.getByAltText(preview + '，第 1 页').waitFor()
    await inspect(page, 'assembly-' + preview)
    await press(page, 'Escape')
  }
  id = await publishNow(desk)
  const { motions } = await call(token, 'GET', '/assemblies/' + id)
  assert.deepEqual(
    motions[3].options.map((o) => [o.label, o.home, o.consented]),
    OWNERS.slice(0, 7).map((name, i) => [name, label(i), true]),
  )
  voters = (await call(token, 'GET', `/motions/${id}/voters`)).items
  await openMenu(page, '打印')
  assert.match(await download(page, '打印表决公告'), /应选5名[^]*测试庚[^]*抽\s*签/)

  await choose(page, '打印', '打印表决票')
  const [file] = await Promise.all([page.waitForEvent('download'), click('生成 PDF')])
  papers = await file.path()
  const pages = execFileSync('pdftotext', ['-layout', papers, '-']).toString().split('\f').slice(1, -1)
  assert.equal(pages.length, 12, 'one page for each owner')
})

/** Casts a ballot through the residents' API: yes, yes, the second company, and candidates by number. */
async function castByPhone(owner, numbers) {
  const resident = await bind(makePerson(), voters[owner].properties[0].id)
  const { motions } = await ask('GET', '/assemblies/' + id, undefined, resident)
  const chosen = [[], [], [2], numbers]
  const answers = motions.map((q, i) => ({
    motion_id: q.id,
    choice: 'agree',
    options: chosen[i].map((n) => q.options[n - 1].code),
  }))
  return ask('PUT', `/assemblies/${id}/ballots/${voters[owner].voter_id}`, { answers }, resident)
}

// Owners 1 to 3 tick ABCDE, 4 to 6 ABCDF, 7 and 8 ABCEF, 11 ABDEF, 12 ABCD: E and F tie for the last seat.
const PAPERS = ['1 2 3 4 5', '1 2 3 4 5', '1 2 3 4 5', '1 2 3 4 6', '1 2 3 4 6', '1 2 3 4 6']

test('owners vote on the phone, and the office finds a receipt that is read out', async (t) => {
  const openid = makePerson()
  await bind(openid, voters[11].properties[0].id)
  const p = await phone(t, openid)
  await p.go('door/index?scene=m:' + id)
  await voteInAssembly(p, [['同意'], ['同意'], ['澄溪物业'], OWNERS.slice(0, 4)])
  const number = (await p.page.locator('body').innerText()).match(/回执号\s*(\w{4} ?\w{4})/)[1]
  for (const owner of [6, 7]) await castByPhone(owner, [1, 2, 3, 5, 6])
  await castByPhone(10, [1, 2, 4, 5, 6])

  const { page, dialog } = await at('street', '/motions/' + id)
  await choose(page, '更多', '查询回执号')
  await dialog.getByLabel('回执号').fill(number)
  await press(page, 'Enter')
  await dialog.getByText(new RegExp(label(11) + '.*，是该户现行的一票')).waitFor()
  await inspect(page, 'assembly-receipt')
})

test('a scanned pile is entered by keyboard, with a tick too many and a paper against the phone', async () => {
  const { page } = await at('street', `/motions/${id}?do=enter_scans`)
  await skipBatch(page)
  const pile = Array.from({ length: 7 }, (_, i) => ({
    name: i + '.png',
    mimeType: 'image/png',
    buffer: execFileSync('pdftoppm', ['-png', '-gray', '-r', '120', '-f', `${i + 2}`, '-l', `${i + 2}`], {
      input: readFileSync(papers),
    }),
  }))
  await page.locator('input[type=file]').setInputFiles(pile)
  for (const [i, ticks] of [...PAPERS, '1 2 3 4 5 6'].entries()) {
    await page.locator('.home', { hasText: label(i) }).waitFor({ timeout: 60_000 })
    await press(page, i === 1 ? '1 Enter 0 3' : '1 1 2') // Enter saves no paper with a question unread
    await press(page, ticks)
    if (i === 6) {
      await page.getByText('已选 6 人，本议题无效').waitFor()
      await inspect(page, 'assembly-paper')
    }
    await press(page, 'Enter')
    await waitForTyped(page, i + 1)
  }
  const { marks } = await call(token, 'GET', `/motions/${id}/ballots/${voters[6].voter_id}`)
  assert.deepEqual(
    marks.map((m) => m.choice),
    ['agree', 'agree', 'agree', 'invalid'],
  )
})

test('the second check finds a slip, which is corrected, and the owner settles the conflict', async () => {
  const second = await at('community', `/motions/${id}?do=check_papers`)
  const check = async (owner, keys) => {
    await second.page.locator('.home', { hasText: label(owner) }).waitFor()
    await press(second.page, keys + ' Enter')
  }
  for (const [i, ticks] of [...PAPERS, '1 2 3 4 5 6'].entries()) {
    await check(i, (i === 1 ? '1 0 2 ' : '1 1 2 ') + ticks)
    if (i !== 1) continue
    await second.page.getByText('录入内容为“选聘物业服务企业：禾邻物业服务有限公司”').waitFor()
    await inspect(second.page, 'assembly-check')
    await second.page.getByRole('button', { name: /通知录入人/ }).click()
  }
  await second.page.getByText('1 张已登记不一致').waitFor()

  const { page, click } = await at('street', `/motions/${id}?do=enter_papers`)
  await page.getByText('读作“选聘物业服务企业：澄溪物业服务有限公司”').waitFor()
  await click('更正' + label(1))
  await page.locator('.home', { hasText: label(1) }).waitFor()
  // The other answers stand as they were typed.
  await press(page, 'ArrowDown')
  for (const firm of ['禾邻', '澄溪']) await page.getByRole('checkbox', { name: new RegExp(firm) }).click()
  await page.getByLabel('更正的原因').fill('看错了一格')
  await inspect(page, 'assembly-correction')
  await press(page, 'Enter')
  await page.getByText('复核不一致，待更正').waitFor({ state: 'detached' })
  await second.page.reload() // the corrected paper has kept its scan, and so comes by itself
  await check(1, '1 0 2 ' + PAPERS[1])
  await second.page.getByText('没有等核对的票了').waitFor()

  await at('community', `/motions/${id}?tab=conflicts`)
  await second.page.getByLabel(label(6) + '见证人').fill('刘一、陈二')
  await second.click('业主确认以手机票为准')
  await second.page.getByLabel(label(6) + '见证人').waitFor({ state: 'detached' })
})

test('a withdrawal and a lot decide the committee, whose filing papers are printed', async () => {
  const desk = await at('street', `/motions/${id}?tab=details`)
  const { page, click, dialog, send } = desk
  await page.getByText('四、选举业主委员会委员').click()
  await inspect(page, 'assembly-progress')
  await click('登记退出：测试庚')
  await dialog.getByLabel('退出原因').fill('迁居外地')
  await send('登记退出')
  await page.getByRole('link', { name: '回到表决' }).click()
  await seal(desk)
  await page.getByText('测试戊、测试己票数相同，须抽签决定').waitFor()
  await page.getByText('尚缺 1 名').waitFor()
  assert.ok(await page.getByRole('button', { name: '成立业委会' }).isDisabled())
  const row = (name) => page.getByRole('row', { name: new RegExp('^' + name) }).innerText()
  assert.match(await row('测试戊'), /6\s+60\.00%\s+420\.00\s+58\.33%\s+票数相同/)
  assert.match(await row('二、管理规约'), /10\s+720\.00\s+9\s+660\.00\s+通过/)
  assert.match(await row('三、'), /10\s+720\.00\s+通过，澄溪物业服务有限公司当选/)
  await inspect(page, 'assembly-result')
  await click('明细：二、管理规约')
  await dialog.getByText('弃权 1 户').waitFor()
  await inspect(page, 'assembly-details')
  await press(page, 'Escape')

  await click('登记抽签结果')
  await fill(dialog, { 测试己: true, 见证人: '刘一、陈二' })
  await send('登记')
  await page.getByText('抽签当选').waitFor()
  await openMenu(page, '打印')
  assert.match(await download(page, '打印结果公告'), /经抽签确定[^]*第1页\/共1页/)
  await openMenu(page, '更多')
  const result = (await download(page, '下载公告附件')).replace(/\s/g, '')
  for (const words of ['660.00%420.0058.33%候补', '经抽签，测试己当选（见证人：刘一、陈二）', '原因：迁居外地']) {
    assert.ok(result.includes(words), words)
  }
  await openMenu(page, '更多')
  assert.match(await download(page, '下载计票明细（不得公开）'), /测试己（1栋）/)

  await page.getByRole('link', { name: '成立业委会' }).click()
  await click('成立业委会')
  await fill(dialog, { 副主任: '测试乙', 会议地点: '社区会议室' })
  await dialog.getByRole('combobox', { name: '主任', exact: true }).selectOption({ index: 0 })
  await send('成立')
  const filing = (await download(page, '打印备案材料')).replace(/\s/g, '')
  for (const words of ['备案申请表', '第一条不得占用楼道', ...OWNERS.slice(0, 6)])
    assert.ok(filing.includes(words), words)

  await at('street', '/motions/' + id)
  await postResult(page)
  const { result_notice } = await call(token, 'GET', '/motions/' + id)
  assert.match(
    (await call(token, 'GET', '/notices/' + result_notice.id)).body,
    /测试己：6 户，占参与户数的 [\d.]+%；420.00 平方米，占参与面积的 [\d.]+%，抽签当选/,
  )
})

test('without a winner the run-off is drafted with one click, and entered as a single motion', async () => {
  const desk = await at('street', `/assemblies/new?estate=${estate.id}&template=company`)
  const { page, click } = desk
  for (const company of ['甲公司', '乙公司', '丙公司']) {
    await page.getByLabel('选项名称').fill(company)
    await press(page, 'Enter')
  }
  await openSettings(page)
  await page.getByRole('radiogroup', { name: '纸质票' }).getByRole('radio', { name: /一人/ }).click()
  const first = await publishNow(desk)
  const [question] = (await call(token, 'GET', '/assemblies/' + first)).motions
  for (const [i, { voter_id }] of (await call(token, 'GET', `/motions/${first}/voters`)).items.entries()) {
    const answers = [{ motion_id: question.id, choice: 'agree', options: [question.options['000001111122'[i]].code] }]
    await call(token, 'PUT', `/assemblies/${first}/ballots/${voter_id}`, {
      channel: 'paper',
      signed_on: today,
      answers,
    })
  }
  await seal(desk)
  await click('起草再次投票')
  await page.getByRole('heading', { level: 1, name: /再次投票/ }).waitFor()
  assert.equal(await page.getByLabel(/公司的简介/).count(), 2)
  const runOff = await publishNow(desk)

  await page.getByRole('button', { name: label(0) }).click()
  await skipBatch(page)
  await page.getByRole('checkbox', { name: '乙公司' }).click()
  await press(page, 'Enter')
  await waitForTyped(page, 1)
  const [{ voter_id }] = (await call(token, 'GET', `/motions/${runOff}/voters`)).items
  const { options } = await call(token, 'GET', `/motions/${runOff}/ballots/${voter_id}`)
  assert.deepEqual(options, [question.options[1].code])
  await call(token, 'POST', `/motions/${runOff}/cancel`, { reason: '演练结束' })
})
