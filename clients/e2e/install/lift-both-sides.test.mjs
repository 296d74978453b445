// A lift from its plan to its settlement: the office follows its green button, and two owners their top cards. It moves
// the clock, and so has a demo of its own. Two colleagues each keep the lift's page open, and reload it in their turn.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'
import { openMainMenu } from '../office/menus.mjs'

const CLAUSE = '一楼住户不承担电费和维护费。'
const SITE = { 电梯位置: '单元门北侧，离101的窗户3米', 规格和停靠站: '井道2米见方，停3站' }
const ANSWER = '井道用透明玻璃，不挡您家的光。'
const ADVANCE = '已付款，未登记开工'
const clock = makeClock()
const [program, ...args] = process.env.GONGDI ? [process.env.GONGDI] : ['go', 'run', '.']
const demo = spawn(program, [...args, 'demo', '--listen', '127.0.0.1:0'], {
  cwd: new URL('../../..', import.meta.url),
  env: { ...process.env, ...clock.env },
  stdio: ['ignore', 'pipe', 'inherit'],
})
let printed = ''
for await (const part of demo.stdout.iterator({ destroyOnReturn: false })) {
  if ((printed += part).includes('Seeded at')) break
}
process.env.BASE = printed.match(/^\s*API\s+(\S+)/m)[1]

// These read BASE when they are loaded.
const { BASE, launch } = await import('../browser.mjs')
const { takeStep } = await import('../county/steps.mjs')
const { BOOK, bookOnly, findEntry, takeCash } = await import('../office/cash.mjs')
const { openDesk } = await import('../office/desk.mjs')
const { call, logIn } = await import('../office/staff.mjs')
const { fill, inspect, makeEstate, openPicture, PICTURE } = await import('../office/tasks.mjs')
const { ask, bind, login, makePerson } = await import('../phone/world.mjs')
const { openOwner } = await import('./owner.mjs')

const launched = launch()
after(async () => {
  await (await launched).close()
  demo.kill()
  await once(demo, 'exit')
  clock.remove()
})

let clicks = 0
async function press(target) {
  clicks++
  await target.click()
}

async function sitDown(role, roleName) {
  const { page } = await openDesk(role, launched)
  const dialog = page.getByRole('dialog')
  const card = page.getByRole('region', { name: '下一步' })
  const bar = page.getByRole('complementary', { name: '继续办理' })
  const click = (name) => press(page.getByRole('button', { name, exact: true }).first())
  return {
    page,
    dialog,
    click,
    /** Fills the open dialog and sends it. */
    async send(name, values = {}) {
      await fill(dialog, values)
      await press(dialog.getByRole('button', { name, exact: true }))
      await dialog
        .waitFor({ state: 'detached' })
        .catch(async () => assert.fail('not sent: ' + (await dialog.innerText())))
    },
    /** Presses the green button on the lift's page, which must stand above the fold. */
    async next(title) {
      const button = card.filter({ hasText: '下一步：' + title }).locator('.go')
      await button.waitFor()
      await page.evaluate(() => globalThis.scrollTo(0, 0))
      assert.ok((await button.boundingBox()).y < 600)
      await press(button)
    },
    /** Presses the green button that leads on from another page. */
    goOn: (title) => press(bar.filter({ hasText: title }).locator('.go')),
    async logInAgain() {
      await page.reload()
      await click(roleName)
    },
  }
}

async function drawSite() {
  const page = await (await launched).newPage({ viewport: { width: 600, height: 360 } })
  await page.setContent(`<body style="font-size: 40px; line-height: 140px; text-align: center">
    <div style="width: 140px; margin: auto; border: solid red">电梯</div><div style="border: solid">1栋1单元</div>`)
  const buffer = await page.screenshot()
  await page.close()
  return { name: '平面图.png', mimeType: 'image/png', buffer }
}

async function draftPlan(clerk, token, { name, homes }) {
  const { page, dialog, click, send } = clerk
  await press(page.locator('.nav').getByRole('link', { name: '小区', exact: true })) // once, on sitting down
  await press(page.getByRole('link', { name, exact: true }))
  await click('新建')
  await press(page.getByRole('link', { name: '电梯方案' }))
  await page.getByRole('combobox', { name: /^单元/ }).selectOption({ label: '1栋1单元' })
  await fill(page, { '总价（元）': '300000', 分摊办法: '按楼层系数', '302 单独系数': '3' })
  await click('逐户修改')
  assert.equal(await dialog.getByLabel('1单元302').inputValue(), '3')
  assert.equal((await call(token, 'GET', '/properties/' + homes[5].id)).floor, null)
  await inspect(page, 'way-floors')
  await send('确认并写入名册')
  await click('增加条款')
  await fill(page, { 分摊办法: '层内按面积', '1 层系数': '0', '2 层系数': '1', '3 层系数': '2', '第 1 条': CLAUSE })
  await page.getByText('302的单独系数 3.00 不起作用').waitFor()
  await fill(page, { ...SITE, 添加图纸: [PICTURE, await drawSite()] })
  await page.getByText('图纸 2：平面图.png').waitFor()
  await click('删除图纸 1')
  await inspect(page, 'way-draft')
  await click('清除这项约定')
  await click('保存方案')
  await page.getByText('下一步：请本单元业主表决').waitFor()
  await inspect(page, 'way-next')
  await openPicture(page, page.getByRole('button', { name: '查看图纸', exact: true }))
}

/** Drafts the vote twice, because a deleted draft must leave the step open, and leaves it for later. */
async function draftVote({ page, next }, token) {
  await next('请本单元业主表决')
  await page.getByText('已保存').waitFor()
  const draft = `${BASE}/api/v1/staff/motions/${page.url().match(/motions\/(.+)\/draft/)[1]}`
  assert.ok((await fetch(draft, { method: 'DELETE', headers: { Authorization: 'Bearer ' + token } })).ok)
  await page.goBack()
  await next('请本单元业主表决')
  await page.getByText('总价300,000.00元').waitFor()
  await inspect(page, 'way-vote')
  await page.goBack()
  await next('发布表决')
  await page.getByText('已保存').waitFor()
}

async function enterSheet({ page, next, click, dialog, send }) {
  await next('还差 3 户签字')
  await click('全选')
  await fill(dialog, { 已签字的材料: PICTURE })
  await inspect(page, 'way-sheet')
  await send('登记')
  await page.getByText('下一步：复核签字').waitFor()
  assert.equal(await page.getByRole('link', { name: '去复核' }).count(), 0, 'nobody checks their own entry')
}

/** The colleague books the vouchers that the clerk has just entered. */
async function book(clerk, colleague, count = 1) {
  const step = `复核 ${count} 张凭证`
  await clerk.page.getByText('下一步：' + step).waitFor()
  await colleague.page.reload()
  await colleague.page.getByText(`已选 ${count} 笔`).waitFor()
  await colleague.click(BOOK)
  await colleague.page.getByText('下一步：' + step).waitFor({ state: 'detached' })
  await clerk.page.reload()
}

/** The owners of 202 and 302 have just paid the same sum for another home, so the clerk is asked about theirs. */
async function collectShares(clerk, colleague) {
  await findEntry(clerk.page).getByLabel('门牌').and(clerk.page.locator(':focus')).waitFor()
  for (const room of ['201', '202', '301', '302']) {
    await takeCash(clerk.page, room)
    if (!room.endsWith('2')) continue
    await clerk.click('是另一笔，都要记')
    await clerk.page.getByText('请对照单据').first().waitFor({ state: 'detached' })
  }
  await book(clerk, colleague, 4)
}

async function typeExpense({ dialog, click }, yuan, purpose) {
  await click('登记支出')
  await fill(dialog, { 金额: yuan, 收款方: '测试公司', 发票: purpose + '发票', 支出用途: purpose })
}

/** Half of the cost goes to the firm before any permit. */
async function payAdvance(clerk, colleague, owner) {
  const { page, dialog } = clerk
  await typeExpense(clerk, '150000', '预付款')
  await press(dialog.getByRole('button', { name: '登记', exact: true }))
  await dialog.getByText('尚未登记开工').waitFor()
  await clerk.send('登记', { 已核实: true })
  await colleague.page.reload()
  await colleague.page.getByRole('row', { name: '尚未登记开工' }).waitFor()
  await bookOnly(colleague.page, '预付款发票')
  await page.reload()
  await page.getByText(/付给测试公司\s*150,000 元/).waitFor()
  await inspect(page, 'way-advance')
  await owner.looksAtLift('报批')
  await owner.reads('元，还没登记开工', 'advance')
}

async function refundEachHome(clerk, colleague) {
  for (const room of [201, 202, 301, 302]) {
    if (room === 201) {
      await clerk.next('退还余款')
      await fill(clerk.dialog, { 出资人: '1单元' + room })
      await clerk.click('下一步')
    } else await clerk.click('退还：1栋1单元' + room)
    await clerk.send('登记')
    await book(clerk, colleague)
  }
}

async function recordSteps({ page, dialog, next, send }, checkStage) {
  const names = ['方案评估', '审查、许可', '安装告知', '施工', '监督检验', '竣工验收', '使用登记']
  const stageAfter = { 方案评估: '报批', 安装告知: '施工', 监督检验: '验收' }
  for (const name of names) {
    await next(`登记“${name}”`)
    await fill(dialog, { 办结: clock.day() })
    if (await dialog.locator('[type=file]:invalid').count()) await fill(dialog, { 图纸: PICTURE })
    await send('保存')
    if (stageAfter[name]) await checkStage(stageAfter[name])
  }
  await page.getByText('下一步：办理结算').waitFor()
}

async function seeSite(owner, picture) {
  await owner.sees(new RegExp('装在哪里[：\\s]*' + SITE.电梯位置))
  const drawing = await owner.page.locator('.lift-site:visible img').elementHandle()
  await owner.page.waitForFunction((image) => image.naturalWidth > 1, drawing)
  await owner.reads(new RegExp('有多大[：\\s]*' + SITE.规格和停靠站), picture)
}

async function answerQuestion({ page }, owner) {
  await owner.begin('去说愿不愿意', 'question')
  await owner.reads('您家愿意出吗？', 'question')
  await owner.tap(/^\s*愿意/)
  await owner.reads('记下了，您家愿意出100,000元', 'willing')
  await owner.hasNothingToDo()
  await page.reload()
  await page.getByRole('row', { name: /302/ }).getByText('愿意', { exact: true }).waitFor()
  await inspect(page, 'way-answers')
}

async function castBallot(owner, share, choice) {
  await owner.begin('去投票', 'vote')
  await owner.sees(share)
  await owner.sees(/总价\s*30万元\s*方案一（第1版）/)
  await seeSite(owner, 'ballot')
  await owner.choose(new RegExp('^\\s*' + choice))
  await owner.tap('提交：' + choice)
  await owner.reads('投好了', 'voted')
  assert.equal(owner.taps, 3)
  await owner.sees('对装电梯有意见')
}

async function object(owner) {
  await owner.tap('对装电梯有意见')
  await owner.tap('挡光')
  await owner.type('离我家卧室太近')
  await owner.reads('会看到您的姓名和房号', 'object')
  await owner.button('交给社区').dblclick()
  await owner.reads('意见交给社区了', 'objected')
}

async function answerObjection({ page, next }, owner) {
  await page.reload()
  await page.getByText('1 件业主意见没有答复').waitFor()
  await inspect(page, 'way-objected')
  await next('答复业主对电梯的意见')
  await page.getByText(/1单元101.*对电梯方案的意见/).waitFor()
  await inspect(page, 'way-objection')
  await takeStep(page, '直接答复', { '答复，': ANSWER })
  await press(page.getByLabel('继续办理').getByRole('link', { name: /^回到/ }))
  await owner.begin('去说一声', 'answer')
  await owner.reads(ANSWER, 'answer')
  await owner.sees('这个答复您接受吗？')
  await owner.tap('接受')
  await owner.tap('提交')
  await owner.sees('一步一步')
}

async function sign(owner) {
  await owner.begin('去签字 100,000元', 'sign')
  await owner.reads(CLAUSE, 'agreement')
  await owner.tap('我签字')
  await owner.reads('签了字，就是答应出', 'sign')
  await owner.tap('确定签字')
  await owner.reads('签好了', 'signed')
  assert.ok(owner.taps <= 4, `${owner.taps} taps`)
}

async function readPublicity(owner, words) {
  await owner.begin('去看看公示', 'publicity')
  await owner.reads(words, 'publicity')
  await Promise.all([owner.page.waitForResponse('**/confirm?*'), owner.tap('知道了')])
  await owner.hasNothingToDo()
}

test('the demo’s lifts stand where their money says', async () => {
  const token = await logIn('street')
  const voted = (await call(token, 'GET', '/lift-plans')).items.filter((plan) => plan.motion_id)
  const pages = await Promise.all(voted.map(({ id }) => call(token, 'GET', `/lift-plans/${id}/page`)))
  const settled = pages.find(({ way }) => way.stage === 'settlement')
  const signing = pages.find(({ plan }) => plan.title.startsWith('方案一'))
  assert.deepEqual([settled.way.stage, settled.way.next.code, settled.way.lacking], ['settlement', 'pay_refunds', []])
  assert.deepEqual(
    settled.steps.items.filter((step) => step.status !== 'done').map(({ step }) => step),
    ['operation'],
  )
  assert.deepEqual([signing.way.stage, signing.way.next.code], ['agreement', 'collect_signatures'])
  for (const { plan, agreement } of [signing, settled]) {
    const signed = agreement.homes.filter((home) => home.signed).map((home) => home.property_id)
    const { items } = await call(token, 'GET', '/pledges?purpose_type=lift&purpose_id=' + plan.id)
    const payers = items.filter((pledge) => pledge.received_fen && pledge.contributor.property_id)
    assert.ok(payers.length > 0 && payers.every((pledge) => signed.includes(pledge.contributor.property_id)))
  }
})

test('green buttons lead the office and two owners from a lift’s plan to its settlement', async (t) => {
  let token = await logIn('street')
  const estate = await makeEstate(token, '步骤', { floors: false })
  const unit = estate.units[0].id
  const people = estate.homes.slice(0, 6).map(() => makePerson())
  await Promise.all(people.map((person, i) => bind(person, estate.homes[i].id)))
  const clerk = await sitDown('street', '街道')
  const colleague = await sitDown('community', '社区')
  const ground = await openOwner(t, people[0], 'lift-ground')
  const upstairs = await openOwner(t, people[5], 'lift-upstairs')
  async function agreeOnStage(stage, { page }, owner) {
    await page.locator('[aria-label=阶段] [aria-current=step]', { hasText: stage }).waitFor()
    await owner.looksAtLift(stage)
  }
  async function passDays(days) {
    await clock.passDays(days, clerk.page, colleague.page, ground.page, upstairs.page)
    for (const desk of [clerk, colleague]) await desk.logInAgain()
    token = await logIn('street')
  }

  await draftPlan(clerk, token, estate)
  await agreeOnStage('方案', clerk, ground)
  await ground.tap('方案、投票和协议')
  await seeSite(ground, 'plan')
  await answerQuestion(clerk, upstairs)
  await draftVote(clerk, token)
  const [plan] = (await call(token, 'GET', '/lift-plans?unit_id=' + unit)).items
  const vote = '/motions/' + plan.motion_id
  const { scope, kind, subject } = await call(token, 'GET', vote)
  assert.deepEqual([scope.id, kind, subject], [unit, 'special', 'lift'])
  await clerk.click('发布')
  await clerk.send('发布')
  await clerk.click('已张贴')
  await press(clerk.page.getByLabel('继续办理').getByRole('link', { name: /^回到/ }))
  await agreeOnStage('表决', clerk, ground)
  await ground.tap('方案、投票和协议')
  await ground.tap('看投票')
  await seeSite(ground, 'upcoming')

  await passDays(17)
  await castBallot(upstairs, /您家出\s*100,000元/, '同意')
  await castBallot(ground, /您家\s*不用出钱/, '不同意')
  await object(ground)
  await answerObjection(clerk, ground)
  for (const person of people.slice(1, 5)) {
    const owner = await login(person)
    const [{ voter_id }] = (await ask('GET', vote, undefined, owner)).my_ballots
    await ask('PUT', `${vote}/ballots/${voter_id}`, { choice: 'agree' }, owner)
  }
  await clock.passClose(BASE, await call(token, 'GET', vote), () => logIn('street'))
  await passDays(0)
  await clerk.next('计票，出结果')
  await clerk.click('出结果')
  await clerk.send('出结果')
  await clerk.click('公示结果')
  await clerk.send('公示')
  await clerk.goOn('还差 4 户签字')
  await clerk.page.getByRole('region', { name: '异议和意见' }).getByText('全部 1 件').waitFor()
  await agreeOnStage('签字', clerk, upstairs)
  await sign(upstairs)
  for (const owner of [ground, upstairs]) await owner.hasNothingToDo() // the posted result is no task
  await clerk.page.reload()

  await enterSheet(clerk)
  await openMainMenu(colleague.page)
  await press(colleague.page.locator('.nav').getByRole('link', { name: '加装电梯' })) // once, on taking over
  await press(colleague.page.getByRole('link', { name: estate.name + '1栋1单元' }))
  await colleague.next('复核签字')
  await colleague.click('退回')
  await colleague.send('退回', { 哪里有误: '照片看不清' })
  await clerk.page.reload()
  await enterSheet(clerk)
  await colleague.page.reload()
  await colleague.next('复核签字')
  await inspect(colleague.page, 'way-check')
  await colleague.click('核对无误')
  await colleague.next('公示方案')
  assert.ok((await call(token, 'GET', `/lift-plans/${plan.id}/page`)).agreement.in_force)
  await colleague.dialog.getByText(SITE.电梯位置).waitFor()
  await inspect(colleague.page, 'way-publicity')
  await colleague.send('确认发布')
  await colleague.page.getByText('下一步：等待公示结束').waitFor()
  await agreeOnStage('公示', colleague, ground)
  for (const owner of [ground, upstairs]) await readPublicity(owner, SITE.电梯位置)

  await passDays(30)
  const tasks = (await call(token, 'GET', '/todo')).items.find(({ code }) => code === 'lift_steps').places
  assert.equal(tasks.find((place) => place.lift_plan_id === plan.id).step.code, 'name_account')
  await clerk.next('登记收款账户')
  const account = { 户名: '1栋1单元共管户', 开户行: '测试银行', 账号: '6200000000000001' }
  await clerk.send('提交复核', account)
  await clerk.page.getByText('下一步：复核收款账户').waitFor()
  await colleague.page.reload()
  await colleague.click(/^账户无误/)
  await inspect(colleague.page, 'way-account')
  await colleague.page.getByText('下一步：收齐各户的钱').waitFor()
  await clerk.page.reload()
  await agreeOnStage('交款', clerk, upstairs)
  await ground.hasNothingToDo()
  await upstairs.begin('看怎么交钱', 'pay')
  await upstairs.reads(account.户名, 'pay')
  await collectShares(clerk, colleague)
  await upstairs.hasNothingToDo()

  await payAdvance(clerk, colleague, upstairs)
  await recordSteps(clerk, (stage) => agreeOnStage(stage, clerk, upstairs))
  assert.equal(await clerk.page.getByText(ADVANCE).count(), 0)
  await typeExpense(clerk, '120000', '尾款')
  await clerk.send('登记')
  await colleague.page.reload()
  await bookOnly(colleague.page, '尾款发票')
  await clerk.page.reload()
  await clerk.next('办理结算')
  await fill(clerk.page.locator('#settlement'), { 账单都已付清: true })
  await clerk.page.getByText('各户共担 270,000.00 元').waitFor()
  await clerk.click('提交复核')
  await clerk.page.getByText('下一步：复核结算').waitFor()
  await colleague.page.reload()
  await colleague.next('复核结算')
  await colleague.click('确认结算')
  await colleague.send('确认结算')
  await clerk.page.reload()
  await agreeOnStage('结算', clerk, upstairs)
  await upstairs.begin('看电梯的账', 'refund')
  await upstairs.reads(/退.*10,000/, 'refund')
  await refundEachHome(clerk, colleague)

  await clerk.page.getByRole('heading', { name: '已完成', exact: true }).waitFor()
  await clerk.page
    .getByRole('region', { name: '资金' })
    .getByText(/^\s*结余\s*0\s*$/)
    .waitFor()
  await inspect(clerk.page, 'way-done')
  const { stage, next, lacking } = await call(token, 'GET', `/lift-plans/${plan.id}/way`)
  assert.deepEqual([stage, next, lacking], ['done', null, []])
  for (const owner of [ground, upstairs]) await owner.hasNothingToDo()
  await upstairs.looksAtLift('已完成')
  t.diagnostic(`${clicks} clicks`)
})
