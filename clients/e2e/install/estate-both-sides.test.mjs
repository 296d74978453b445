// From an empty installation to 已完成: the clerk follows her green button, and an owner her top card. One home votes on
// paper, and the other four through the API. The clock moves. GONGDI names a built program.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'
import { scan } from './camera.mjs'

const FIRST_PASSWORD = 'Wen-Teng-2027'
const PASSWORD = 'Wen-Teng-2028'
const ROOMS = ['101', '102', '201', '202', '301', '302'] // the owner's, the paper's, and the others
const NUMBER = '19900000101'
const SHARE = '平均每户约8,000元，由居民出资（按6户算）'
const MOST_CLICKS = 75

const root = mkdtempSync(join(tmpdir(), 'gongdi-estate-'))
const program = process.env.GONGDI ?? join(root, 'gongdi')
if (!process.env.GONGDI)
  execFileSync('go', ['build', '-o', program, '.'], { cwd: new URL('../../..', import.meta.url) })
const clock = makeClock()
const running = []

/** Starts the program, and returns the first address that it prints. */
async function start(args, settings) {
  const wechat = { GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'secret' }
  const env = { GONGDI_LOG_LEVEL: 'error', ...wechat, ...clock.env, ...settings }
  const child = spawn(program, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  running.push(child)
  let printed = ''
  for await (const part of child.stdout.iterator({ destroyOnReturn: false })) {
    const address = (printed += part).match(/(http\S+)\n/)?.[1]
    if (address) return address
  }
  throw new Error('no address was printed: ' + printed)
}

const standin = await start(['wechat-standin', '--listen', '127.0.0.1:0'])
const link = await start(['serve'], { GONGDI_LISTEN: '127.0.0.1:0', GONGDI_WECHAT_BASE_URL: standin })
process.env.BASE = new URL(link).origin

// These read BASE when they are loaded.
const { launch, open } = await import('../browser.mjs')
const { fill, inspect, PICTURE } = await import('../office/tasks.mjs')
const { workbookOf } = await import('../office/workbook.mjs')
const { ask, login } = await import('../phone/world.mjs')
const { openOwner } = await import('./owner.mjs')

const launched = launch()
const { page, seen } = await open({ width: 1366, height: 768 }, {}, launched)
page.setDefaultTimeout(30_000)
const dialog = page.getByRole('dialog')

after(async () => {
  await (await launched).close()
  for (const child of running) if (child.kill()) await once(child, 'exit')
  clock.remove()
  rmSync(root, { recursive: true })
})

// The work for residents is counted apart: checklists, the paper and the collection.
const effort = { file: { clicks: 0, fields: 0 }, residents: { clicks: 0, fields: 0 } }
let counted = effort.file

async function forResidents(work) {
  counted = effort.residents
  await work()
  counted = effort.file
}

async function click(control) {
  await control.first().click()
  counted.clicks++
}

function findControl(name, within = page) {
  const named = { name, exact: true }
  return within.getByRole('button', named).or(within.getByRole('link', named))
}

/** Presses the green button of that name; one of another colour is not found. */
const press = (name, within) => click(findControl(name, within).and(page.locator('.go')))
const pressAnyColour = (name, within) => click(findControl(name, within))

async function enter(form, values) {
  await fill(form, values)
  counted.fields += Object.keys(values).length
}

async function submit(deed, values = {}) {
  await dialog.waitFor()
  await enter(dialog, values)
  await pressAnyColour(deed, dialog)
  await dialog.waitFor({ state: 'detached' }).catch(async () => assert.fail('not sent: ' + (await dialog.innerText())))
}

async function doStep(button, deed, values) {
  await press(button, page.getByLabel(/^(下一步|继续办理)$/))
  if (deed) await submit(deed, values)
}

async function download(name, within) {
  const [file] = await Promise.all([page.waitForEvent('download'), pressAnyColour(name, within)])
  return readFileSync(await file.path())
}

const readPDF = (pdf) => execFileSync('pdftotext', ['-', '-'], { input: pdf }).toString().replace(/\s/g, '')
const assertPrinted = (pdf, words) => assert.ok(readPDF(pdf).includes(words.replace(/\s/g, '')), words)

async function expectStep(stage, code) {
  await page.locator(`[data-step=${code}]`).waitFor()
  assert.match(await page.locator('[aria-current=step]').innerText(), new RegExp(stage))
  await inspect(page, `estate-${stage}-${code}`)
}

async function backTo(stage, code) {
  await pressAnyColour(/^(回到)?试点小区$/)
  await expectStep(stage, code)
}

async function logIn(username, password) {
  await enter(page, { 用户名: username })
  await page.getByLabel('密码', { exact: true }).fill(password)
  await press('登录')
}

/** Comes back to the page that was left open. */
async function logInAgain() {
  await page.reload()
  await logIn('first', PASSWORD)
}

const tokenOf = async (username) => (await ask('POST', '/staff/session', { username, password: PASSWORD })).token
const asClerk = async (method, path, body) => ask(method, '/staff' + path, body, await tokenOf('first'))

async function setUp() {
  await page.goto(link)
  await enter(page, {
    '县（区）名称': '织金县',
    县级行政区划代码: '520524',
    '街道（乡镇）名称': '文腾街道',
    街道代码: '520524002',
  })
  await press('下一步')
  for (const [title, username] of Object.entries({ 系统管理员: 'boss', 工作人员一: 'first', 工作人员二: 'second' })) {
    const account = page.getByRole('group', { name: title })
    await enter(account, { 姓名: '测试', 用户名: username })
    for (const field of [/^(初始)?密码/, '确认密码']) await account.getByLabel(field).fill(FIRST_PASSWORD)
  }
  await press('下一步')
  await page.getByLabel('最后 4 位').waitFor()
  const [passphrase] = (await page.locator('body').textContent()).match(/(\w{4}-){5}\w{4}/)
  await enter(page, { '最后 4 位': passphrase.slice(-4) })
  await press('下一步')
  await press(/下一步$/)
  await enter(page, {
    社区名称: '城东社区',
    社区电话: '0857-7200001',
    办公地址: '城东路1号',
    工作人员姓名: '测试',
    用户名: 'east',
  })
  await press('建立社区和账号')
  await press('前往登录')
  for (const username of ['second', 'first']) {
    await logIn(username, FIRST_PASSWORD)
    await enter(page, { 现在的密码: FIRST_PASSWORD, 新密码: PASSWORD })
    await press('修改密码')
    if (username === 'second') await pressAnyColour('退出')
  }
}

async function importList() {
  await press('导入名册')
  const head = ['小区', '楼栋', '单元', '房号', '建筑面积', '产权人', '联系电话']
  const homes = ROOMS.map((room, i) => [
    '试点小区',
    '1栋',
    '1单元',
    room,
    '80',
    '赵钱孙李周吴'[i] + '测试',
    '19900000' + room,
  ])
  await page.setInputFiles('input[type=file]', workbookOf('名册.xlsx', [head, ...homes]))
  await enter(page, { 试点小区属于哪个社区: '城东社区' })
  await press('照这样再核对')
  await press(/^存入 6 户/)
  await press('进入试点小区')
}

async function publishDraft() {
  await press('发布')
  await dialog.getByLabel('将要发布的内容').waitFor()
  await submit('发布')
}

/** Publishes the open draft of a poll, and posts it. Returns its notice. */
async function publishPoll() {
  await publishDraft()
  let notice
  await forResidents(async () => {
    const posting = page.getByRole('region', { name: '张贴公告' })
    notice = await download('打印公告', posting)
    await pressAnyColour('已张贴', posting)
  })
  await backTo('意愿', 'collect_ballots')
  return notice
}

async function typePollPaper() {
  await doStep('去录入')
  await page.locator('input.code:focus').waitFor()
  await page.keyboard.type(`1-1-${ROOMS[1]}\n1\n`)
  await page.getByText('刚录入的').waitFor()
  await page.goBack()
}

/** Publishes the open draft, posts it and hands out its ballots. Returns what was printed. */
async function publishVote(stage) {
  await publishDraft()
  const printed = {}
  await forResidents(async () => {
    const posting = page.getByRole('region', { name: '张贴公告' })
    printed.notice = await download('打印公告', posting)
    await pressAnyColour('打印表决票', posting)
    printed.ballots = await download('生成 PDF', dialog)
    await press('已张贴', posting)
    await press('这 6 户今天都已当面送到')
    await page.getByText('已送 6/6 户').waitFor()
  })
  await backTo(stage, 'collect_ballots')
  return printed
}

/** Returns a picture of a home's ballot, as a scanner would. */
function scanBallot(ballots, room) {
  const pages = execFileSync('pdftotext', ['-', '-'], { input: ballots }).toString().split('\f')
  const number = String(pages.findIndex((text) => text.includes('1单元' + room) && text.includes('交回截止')) + 1)
  const buffer = execFileSync('pdftoppm', ['-jpeg', '-r', '110', '-f', number, '-l', number, '-singlefile', '-'], {
    input: ballots,
  })
  return { name: '表决票.jpg', mimeType: 'image/jpeg', buffer }
}

/** Types one home's ballot from its scan, and records a spot check. */
async function enterPaper(ballots, vote) {
  await doStep('查看表决进度')
  await enter(page, { 这一批几张: '1' })
  await press('登记这一批')
  await page.locator('input.code:focus').waitFor()
  await pressAnyColour('更多', page.locator('main'))
  await pressAnyColour('连同照片录入')
  await page.setInputFiles('input[type=file]', scanBallot(ballots, ROOMS[1]))
  await page.getByText('还未参与').waitFor()
  await page.keyboard.press('1')
  await page.keyboard.press('Enter')
  await page.getByText('1 张已全部处理').waitFor()
  if (vote.paper_check === 'double') {
    const [{ voter_id: voter }] = (await asClerk('GET', `/motions/${vote.id}/papers`)).items
    await ask('POST', `/staff/motions/${vote.id}/ballots/${voter}/confirm`, {}, await tokenOf('second'))
  }
  await pressAnyColour('更多', page.locator('main'))
  await pressAnyColour('登记抽查')
  await submit('已抽查')
  await pressAnyColour('试点小区')
}

async function bindOthers(estateId) {
  const { version } = await ask('GET', '/public/privacy')
  for (const room of ROOMS.slice(2)) {
    const token = await login(room)
    const { items } = await ask('GET', `/estates/${estateId}/properties`, undefined, token)
    const { code } = await ask('POST', '/_standin/phone-codes', { openid: room, phone: '19900000' + room })
    const home = items.find((one) => one.room === room)
    const request = { property_id: home.id, relation: 'owner', phone_code: code, privacy_version: version }
    assert.equal((await ask('POST', '/me/bindings', request, token)).status, 'verified')
  }
}

/** The other homes vote, and the last of them says no. */
async function castOthers(vote) {
  for (const room of ROOMS.slice(2)) {
    const token = await login(room)
    const [{ voter_id: voter }] = (await ask('GET', '/motions/' + vote.id, undefined, token)).my_ballots
    await ask('PUT', `/motions/${vote.id}/ballots/${voter}`, { choice: room === '302' ? 'oppose' : 'agree' }, token)
  }
}

async function comeInByCode(owner, notice) {
  const [, path, scene] = /^standin:\/\/pages\/(.+)\?scene=(.+)$/.exec(scan(notice, '-r 100'))
  await owner.go(`${path}?scene=${scene}`)
  await owner.tap('去投票')
  await owner.tap('1单元')
  await owner.settled()
  await owner.tap(ROOMS[0])
  await owner.button('允许').tap() // WeChat's panel for messages
  await owner.tap('是，并同意条款')
  await owner.tap('允许')
  await owner.reads(/^\s*同意/, 'bound')
}

async function castBallot(owner, picture, ...texts) {
  await owner.begin('去投票', picture)
  for (const words of texts) await owner.reads(words, picture)
  await owner.tap(/^\s*同意/)
  await owner.tap('提交：同意')
  await owner.reads('投好了', picture + '-done')
}

async function readPublicity(owner, words, picture) {
  await owner.begin('去看看公示', picture)
  await owner.reads(words, picture)
  await Promise.all([owner.page.waitForResponse('**/confirm?*'), owner.tap('知道了')])
}

async function readResult(owner, vote, picture) {
  await owner.opensRow(vote.title.replace(/^关于(.+)的表决$/, '$1'))
  await owner.reads('结果公示到', picture)
  await Promise.all([owner.page.waitForResponse('**/confirm?*'), owner.tap('知道了')])
}

/** Lets a vote open, has everybody vote, seals it without a warning and posts its result. */
async function holdVote(stage, ballots, owner, castOwn) {
  const [vote] = (await asClerk('GET', '/motions')).items.filter(({ status }) => status !== 'closed')
  const isPoll = vote.kind === 'willingness'
  await clock.passDays(Math.ceil(clock.daysUntil(vote.opens_at)) + 1, page, owner.page)
  await logInAgain()
  await castOwn(vote)
  await castOthers(vote)
  await page.reload()
  await forResidents(() => (isPoll ? typePollPaper() : enterPaper(ballots, vote)))
  await expectStep(stage, 'collect_ballots')
  await clock.passClose(link, vote, () => tokenOf('first'), page, owner.page)
  await logInAgain()
  await expectStep(stage, 'count_and_seal')
  assert.deepEqual((await asClerk('GET', `/motions/${vote.id}/seal-preflight`)).warnings, [])
  await doStep('出结果')
  await press('出结果', page.locator('.poll-step'))
  await submit('出结果')
  await page.getByRole('group', { name: '同意比例' }).getByText('83.33%').first().waitFor()
  await press('公示结果')
  await submit('公示')
  await forResidents(async () => {
    const sheet = await download('打印结果公示')
    for (const words of ['83.33%', '参与情况表']) assertPrinted(sheet, words)
  })
  await readResult(owner, vote, stage + '-result')
}

async function askWillingness(owner) {
  await doStep('填写摸底表')
  await pressAnyColour('各项都符合改造条件', dialog)
  await submit('保存', { 建成年份: '1994', 排查依据: '房屋档案，入户排查' })
  await expectStep('摸底', 'ask_willingness')
  await doStep('征询意愿')
  const notice = await publishPoll()
  await holdVote('意愿', null, owner, async (vote) => {
    await comeInByCode(owner, notice)
    await castBallot(owner, 'willingness')
    await bindOthers(vote.scope.id)
  })
  await backTo('意愿', 'write_scheme')
  assert.match(await page.getByRole('list', { name: '阶段' }).innerText(), /同意 5\/6 户/)
  assert.doesNotMatch(await page.locator('main').innerText(), /待补|还缺/)
}

async function passScheme(owner) {
  await doStep('编制方案')
  const work = page.getByRole('checkbox').first()
  const name = await work.evaluate((box) => box.parentElement.textContent.trim())
  await work.check()
  counted.fields++
  await enter(page, { [name + '的数量']: '120', [name + '的概算，元']: '660000' })
  await pressAnyColour('增加财政资金')
  await page.getByLabel('财政出资依据').selectOption('public_infrastructure')
  counted.fields++
  await forResidents(async () => {
    await enter(page, { 金额: '612000' })
    await pressAnyColour('增加居民出资')
  })
  await press('公布并公示')
  await submit('确认发布')
  await backTo('方案', 'wait_publicity')
  await readPublicity(owner, SHARE, 'scheme')

  await clock.passDays(20, page, owner.page) // holidays can put off the end of the publicity
  await logInAgain()
  await doStep('发起方案表决')
  const { notice, ballots } = await publishVote('表决')
  for (const paper of [notice, ballots]) {
    for (const words of [SHARE, '612,000元']) assertPrinted(paper, words)
    assert.doesNotMatch(readPDF(paper), /已落实/)
  }
  await holdVote('表决', ballots, owner, () => castBallot(owner, 'scheme-vote', '约8,000元'))
}

/** The owner has paid at the counter, and a colleague checks the receipt. */
async function bookPayment() {
  const [{ id }] = (await asClerk('GET', '/collections')).items
  const [{ property_id: home }] = (await asClerk('GET', `/collections/${id}/homes`)).items
  const payment = { amount_fen: 800_000, received_on: clock.day(), reference: '收据1' }
  const receipt = await asClerk('POST', `/collections/${id}/homes/${home}/receipts`, payment)
  await ask('POST', `/staff/receipts/${receipt.id}/check`, undefined, await tokenOf('second'))
}

async function collectShare(owner) {
  await forResidents(async () => {
    await doStep('发起筹资')
    await dialog.getByText('共 6 户').waitFor()
    await submit('发布筹资')
  })
  await owner.begin('去回话', 'pay')
  await owner.reads(/8,000/, 'pay')
  await bookPayment()
  await owner.hasNothingToDo()
}

/** Does a step whose button opens a cell of the card 工程. */
async function fillCell(button, values) {
  await doStep(button)
  await page.locator('table input:focus').waitFor()
  await enter(page.getByRole('table'), values)
  await page.keyboard.press('Enter')
}

async function buildAndHandOver() {
  const today = clock.day()
  await doStep('填写责任人', '保存', { 责任单位: '县住建局', 责任人: '测试' })
  await fillCell('登记施工单位', { 施工单位: '测试建筑公司' })
  await fillCell('登记开工日期', { 实际开工: today })
  await doStep('登记完工', '保存', { 完工日期: today, 已经核对: true })
  const acceptance = { 验收日期: today, 结论: '合格', 验收报告: PICTURE, 报县政府办公室日期: today }
  await doStep('登记验收和移交', '保存', { ...acceptance, 移交街道日期: today, 移交记录: PICTURE })
  await doStep('确认验收和移交', '确认')
}

async function answerSurvey(owner) {
  await owner.begin('去填', 'survey')
  for (let n = 1; n <= 5; n++) {
    await owner.sees(`第${n}题`)
    await owner.tap(/^\s*满意/)
  }
  await owner.sees('第6题')
  await owner.tap('这题不答')
  await owner.tap('交上去')
  await owner.reads('填好了', 'answered')
}

async function evaluate(owner) {
  await doStep('发起满意度调查')
  await press('发布')
  await submit('确认发布')
  await forResidents(async () => {
    await press('已张贴')
  })
  await backTo('评估', 'collect_answers')
  await answerSurvey(owner)
  await clock.passDays(15, page)
  await logInAgain()
  await doStep('登记管理方式', '登记', {
    方式: '自治',
    居民一年共交: '2400',
    种类: '自治小组',
    人数: '3',
    名称: '试点小区自治小组',
    成立日期: clock.day(),
    备案材料: PICTURE,
  })
}

test('green buttons lead the office and an owner from an empty installation to 已完成', async (t) => {
  await setUp()
  await importList()
  const fieldsOfSetup = counted.fields
  const owner = await openOwner(t, 'zhao', 'estate-owner', { number: NUMBER })
  await askWillingness(owner)
  await passScheme(owner)
  await collectShare(owner)
  await buildAndHandOver()
  await evaluate(owner)

  await page.getByRole('heading', { name: /^已完成/ }).waitFor()
  const lacking = page.getByRole('region', { name: '还缺' })
  assert.match(await lacking.innerText(), /预算评审[^]*招标/)
  assert.equal(await lacking.getByText('（选填）').count(), await lacking.getByRole('link').count())
  assert.match(await page.getByRole('region', { name: '满意度' }).innerText(), /满意率 100%\s+6 户，收到 1 份答卷/)
  await inspect(page, 'estate-done')
  const errors = seen.errors.filter((error) => !error.includes('Failed to load resource'))
  assert.deepEqual(errors, [])
  t.diagnostic(`${JSON.stringify(effort)}; ${fieldsOfSetup} of the fields are the setup's`)
  assert.ok(effort.file.clicks <= MOST_CLICKS, `${effort.file.clicks} clicks`)
})
