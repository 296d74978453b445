// From an empty installation to 已完成 by each step's green button. The clock moves; ballots come through the API.
// GONGDI names a built program.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { open } from '../browser.mjs'
import { makeClock } from '../clock.mjs'
import { fill, PICTURE } from '../office/tasks.mjs'
import { workbookOf } from '../office/workbook.mjs'
import { savePicture } from '../pictures.mjs'

const [FIRST_PASSWORD, PASSWORD] = ['Wen-Teng-2027', 'Wen-Teng-2028']
const root = mkdtempSync(join(tmpdir(), 'gongdi-estate-way-'))
const clock = makeClock()
let server, link, browser, page, seen, dialog
let clicks = 0
let isMidway = false

before(async () => {
  const program = process.env.GONGDI ?? join(root, 'gongdi')
  if (!process.env.GONGDI)
    execFileSync('go', ['build', '-o', program, '.'], { cwd: new URL('../../..', import.meta.url) })
  const env = { GONGDI_LOG_LEVEL: 'error', GONGDI_LISTEN: '127.0.0.1:0', ...clock.env }
  server = spawn(program, ['serve'], { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  let printed = ''
  for await (const part of server.stdout.iterator({ destroyOnReturn: false })) {
    link = (printed += part).match(/(http\S+)\n/)?.[1]
    if (link) break
  }
  ;({ browser, page, seen } = await open({ width: 1366, height: 650 }))
  page.setDefaultTimeout(30_000)
  dialog = page.getByRole('dialog')
})

after(async () => {
  await browser?.close()
  if (server?.kill()) await once(server, 'exit')
  clock.remove()
  rmSync(root, { recursive: true })
})

/** A test that goes on from the one before it, and fails at once if that did not reach its end. */
function part(name, walk) {
  test(name, async () => {
    assert.ok(!isMidway, 'an earlier part failed')
    isMidway = true
    await walk()
    isMidway = false
  })
}

/** Presses the green button of that name; one of another colour is not found. */
async function press(name, within = page) {
  const named = { name, exact: true }
  const control = within.getByRole('button', named).or(within.getByRole('link', named))
  await control.and(page.locator('.go')).first().click()
  clicks++
}

async function submit(deed, values = {}) {
  await dialog.waitFor()
  await fill(dialog, values)
  await press(deed, dialog)
}

async function pressAnyColour(name, within = page) {
  await within.getByRole('button', { name, exact: true }).click()
  clicks++
}

/** Confirms what cannot be undone, whose button is never green. */
const confirm = (name) => pressAnyColour(name, dialog)

async function doStep(button, deed, values) {
  await press(button, page.getByLabel(/^(下一步|继续办理)$/))
  if (deed) await submit(deed, values)
}

async function backTo(stage, code) {
  await doStep('回到试点小区')
  await expectStep(stage, code)
}

async function expectStep(stage, code) {
  await page.locator(`[data-step=${code}]`).waitFor()
  assert.match(await page.locator('[aria-current=step]').innerText(), new RegExp('^' + stage))
  await savePicture(page, `way-${code}`)
}

async function logIn(username, password) {
  await page.getByLabel('用户名').fill(username)
  await page.getByLabel('密码', { exact: true }).fill(password)
  await press('登录')
}

async function logInAgain() {
  await page.reload()
  await logIn('first', PASSWORD)
}

/** Comes back so many days later to the page that was left open. */
async function passDays(days) {
  await clock.passDays(days, page)
  await logInAgain()
}

async function call(token, method, path, body) {
  const headers = { 'Content-Type': 'application/json', Authorization: 'Bearer ' + token }
  const url = new URL('/api/v1/staff' + path, link)
  const answer = await fetch(url, { method, headers, body: JSON.stringify(body) })
  const text = await answer.text()
  assert.ok(answer.ok, `${method} ${path}: ${text}`)
  return text && JSON.parse(text)
}
const tokenOf = async (username) => (await call('', 'POST', '/session', { username, password: PASSWORD })).token

/** Every household agrees on paper, and a colleague checks the papers where the vote asks for that. */
async function agreeAll() {
  const [clerk, colleague] = [await tokenOf('first'), await tokenOf('second')]
  const [vote] = (await call(clerk, 'GET', '/motions?status=open')).items
  for (const { voter_id: voter } of (await call(clerk, 'GET', `/motions/${vote.id}/voters`)).items) {
    const path = `/motions/${vote.id}/ballots/${voter}`
    await call(clerk, 'PUT', path, { channel: 'paper', choice: 'agree', signed_on: clock.day() })
    if (vote.paper_check === 'double') await call(colleague, 'POST', path + '/confirm', {})
  }
  return vote
}

/** From a vote's draft to the notice of its result. */
async function holdVote(stage, daysToStart) {
  await press('发布')
  await dialog.getByLabel('将要发布的内容').waitFor()
  await confirm('发布')
  await backTo(stage, 'collect_ballots')
  await clock.passDays(daysToStart + 1, page)
  await clock.passClose(link, await agreeAll(), () => tokenOf('first'), page)
  await logInAgain()
  await expectStep(stage, 'count_and_seal')
  await doStep('去计票')
  await press('封存结果')
  await confirm('封存结果')
  await doStep('起草结果公示')
  await publishNotice()
}

async function publishNotice() {
  await press('发布公示')
  await confirm('确认发布')
}

async function completeStep(name) {
  await press(`完成“${name}”`)
}

part('the setup and the list of owners lead to the estate', async () => {
  await page.goto(link)
  await fill(page, {
    '县（区）名称': '织金县',
    县级行政区划代码: '520524',
    '街道（乡镇）名称': '文腾街道',
    街道代码: '520524002',
  })
  await press('下一步')
  for (const [title, username] of Object.entries({ 系统管理员: 'boss', 工作人员一: 'first', 工作人员二: 'second' })) {
    const account = page.getByRole('group', { name: title })
    await fill(account, { 姓名: '测试', 用户名: username })
    for (const field of [/^(初始)?密码/, '确认密码']) await account.getByLabel(field).fill(FIRST_PASSWORD)
  }
  await press('下一步')
  await page.getByLabel('最后 4 位').waitFor()
  const [passphrase] = (await page.locator('body').textContent()).match(/(\w{4}-){5}\w{4}/)
  await page.getByLabel('最后 4 位').fill(passphrase.slice(-4))
  await press('下一步')
  await press('跳过，下一步')
  await fill(page, { 社区名称: '城东社区', 工作人员姓名: '测试', 用户名: 'east' })
  await press('建立社区和账号')
  await press('前往登录')

  for (const username of ['second', 'first']) {
    await logIn(username, FIRST_PASSWORD)
    await fill(page, { 现在的密码: FIRST_PASSWORD, 新密码: PASSWORD })
    await press('修改密码')
    if (username === 'second') await pressAnyColour('退出')
  }
  await press('导入名册')
  const homes = ['101', '102', '201'].map((room, i) => ['试点小区', '1栋', '1单元', room, '80', `${'赵钱孙'[i]}测试`])
  const head = ['小区', '楼栋', '单元', '房号', '建筑面积', '产权人']
  await page.setInputFiles('input[type=file]', workbookOf('名册.xlsx', [head, ...homes]))
  await page.getByLabel('试点小区属于哪个社区').selectOption('城东社区')
  await press('照这样再核对')
  await press(/^存入 3 套/)
  await press('进入试点小区')
  await page.locator('[data-step=fill_findings]').waitFor()
})

part('findings, willingness and the project', async () => {
  await doStep('填写摸底表')
  await dialog.locator('select').first().waitFor()
  for (const [i, answer] of (await dialog.locator('select').all()).entries())
    await answer.selectOption(i < 5 ? 'yes' : 'no')
  await savePicture(page, 'way-findings')
  await submit('保存', { 建成年份: '1994', 排查依据: '房屋档案，入户排查' })
  await expectStep('摸底', 'ask_willingness')
  await doStep('征询意愿')
  await dialog.getByLabel('并附调查问卷').check()
  await submit('起草')
  await holdVote('意愿', 1)
  await doStep('立项', '立项', { 列入哪一年的计划: clock.day().slice(0, 4) })
  await expectStep('方案', 'complete_step')
  await doStep('去确认')
  await completeStep('摸底调查')
})

part('the scheme is written, posted and passed', async () => {
  await doStep('编制方案')
  const work = page.getByRole('checkbox').first()
  const name = await work.evaluate((box) => box.parentElement.textContent.trim())
  await work.check()
  await fill(page, { [name + '的数量']: '120', [name + '的概算，元']: '30000' })
  await page.getByLabel(name + '的概算，元').press('Tab')
  await pressAnyColour('增加一笔')
  await page.getByRole('combobox', { name: /^来源/ }).selectOption('fiscal')
  await page.getByLabel('财政出资依据').selectOption('public_infrastructure')
  await press('保存')
  await press('公布方案')
  await confirm('确认发布')
  await page.getByLabel('继续办理').getByText('起草方案公示').waitFor()
  await savePicture(page, 'way-scheme')
  await doStep('起草方案公示')
  await publishNotice()
  await backTo('方案', 'wait_publicity')
  await passDays(20) // holidays can put off the end of the publicity
  await doStep('发起方案表决')
  await holdVote('表决', 16)
  await doStep('按方案填写台账', '填入台账')
  await doStep('填写台账', '保存', { 责任单位: '县住建局', 责任人: '测试' })
  await completeStep('设计')
})

part('works, acceptance and evaluation lead to 已完成', async () => {
  const file = { 文件: PICTURE }
  await doStep('上传材料', '上传', file)
  await page.getByLabel('继续办理').getByText('登记招标', { exact: true }).waitFor()
  await savePicture(page, 'way-project')
  await doStep('登记招标', '上传', { 招标日期: clock.day(), ...file })
  await doStep('填写台账', '保存', { 施工单位: '测试建筑公司' })
  await doStep('登记开工日期', '保存', { 实际开工: clock.day() })
  await doStep('登记完工日期', '保存', { 实际完工: clock.day() })
  await page.reload() // the bar outlasts it
  await doStep('上传进度', '上传', { 工程做到: '100' })
  await doStep('登记完成量', '保存', { '计划 120': '120' })
  await completeStep('项目建设')
  await doStep('登记验收', '保存', { 验收日期: clock.day(), 结论: '合格' })
  await doStep('上传材料', '上传', file)
  await doStep('登记上报日期', '保存', { 报县政府办公室日期: clock.day() })
  await doStep('登记移交', '保存', { 移交街道日期: clock.day() })
  await doStep('上传移交记录', '上传', file)
  await completeStep('工程验收和移交')

  await doStep('发起满意度调查')
  await press('发布')
  await confirm('确认发布')
  await backTo('评估', 'collect_answers')
  await passDays(15)
  await doStep('登记管理方式', '先登记自治组织', { 方式: '自治', 居民一年共交: '2400' })
  await dialog.getByLabel('种类').waitFor()
  await submit('登记', {
    种类: '自治小组',
    人数: '3',
    名称: '试点小区自治小组',
    成立日期: clock.day(),
    备案材料: PICTURE,
  })
  await dialog.getByLabel('居民一年共交').waitFor()
  await submit('登记')
  await doStep('去确认')
  await completeStep('评估完善')
  await doStep('回到试点小区')
  await page.getByRole('heading', { name: /^已完成/ }).waitFor()
  assert.equal(await page.getByRole('region', { name: '还缺' }).count(), 0)
  await savePicture(page, 'way-done')
  assert.deepEqual(
    seen.errors.filter((error) => !error.includes('Failed to load resource')),
    [],
  )
  console.log(`# from an empty installation to 已完成: ${clicks} clicks`)
})
