// A lift from its plan to its settlement by the green button, on a small laptop. It moves the clock, and so has a demo
// of its own. Two colleagues each keep the lift's page open, and reload it when it is their turn.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'

const CLAUSE = '一楼住户不承担电费和维护费。'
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
const { openDesk } = await import('../office/desk.mjs')
const { call, logIn } = await import('../office/staff.mjs')
const { fill, inspect, makeEstate, PICTURE } = await import('../office/tasks.mjs')
const { ask, bind, login, makePerson, phone } = await import('../phone/world.mjs')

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

async function draftPlan(clerk, token, { name, homes }) {
  const { page, dialog, click, send } = clerk
  await press(page.locator('.nav').getByRole('link', { name: '小区', exact: true })) // once, on sitting down
  await press(page.getByRole('link', { name, exact: true }))
  await press(page.getByRole('link', { name: '电梯方案' }))
  await page.getByRole('combobox', { name: /^单元/ }).selectOption({ label: '1栋1单元' })
  await fill(page, { 方案名称: '方案一', '总价（元）': '300000', 分摊方式: '按楼层系数', '302 单独系数': '3' })
  await click('按房号补全楼层')
  assert.equal(await dialog.getByLabel('1单元302').inputValue(), '3')
  assert.equal((await call(token, 'GET', '/properties/' + homes[5].id)).floor, null)
  await inspect(page, 'way-floors')
  await send('确认并写入名册')
  await click('增加条款')
  await fill(page, { 分摊方式: '层内按面积', '1 层系数': '0', '2 层系数': '1', '3 层系数': '2', '第 1 条': CLAUSE })
  await page.getByText('302的单独系数 3.00 不起作用').waitFor()
  await inspect(page, 'way-draft')
  await click('清除这项约定')
  await click('保存')
  await page.getByText('下一步：请本单元业主表决').waitFor()
  await inspect(page, 'way-next')
}

/** Drafts the vote twice, because a deleted draft must leave the step open, and leaves it for later. */
async function draftVote({ page, next, send }, token) {
  await next('请本单元业主表决')
  await send('新建表决')
  await page.getByText('已保存').waitFor()
  const draft = `${BASE}/api/v1/staff/motions/${page.url().match(/motions\/(.+)\/draft/)[1]}`
  assert.ok((await fetch(draft, { method: 'DELETE', headers: { Authorization: 'Bearer ' + token } })).ok)
  await page.goBack()
  await next('请本单元业主表决')
  await send('新建表决')
  await page.getByText('总价300,000.00元').waitFor()
  await inspect(page, 'way-vote')
  await page.goBack()
  await next('发布表决')
  await page.getByText('已保存').waitFor()
}

async function publishNotice({ click, send }) {
  await click('发布公示')
  await send('确认发布')
}

async function enterSheet({ page, next, click, dialog, send }) {
  await next('还差 4 户签字')
  await click('全选')
  await fill(dialog, { 已签字的材料: PICTURE })
  await inspect(page, 'way-sheet')
  await send('登记')
  await page.getByText('下一步：复核签字').waitFor()
  assert.equal(await page.getByRole('link', { name: '去复核' }).count(), 0, 'nobody checks their own entry')
}

/** The colleague books the voucher that the clerk has just entered, and the clerk returns to the lift. */
async function book(clerk, colleague, reference) {
  await clerk.goOn('复核 1 张凭证')
  await colleague.page.reload()
  await colleague.next('复核 1 张凭证')
  await colleague.click('核对无误，入账 ' + reference)
  await colleague.page.getByText('下一步：复核 1 张凭证').waitFor({ state: 'detached' })
  await clerk.page.reload()
}

async function bookEachHome(clerk, colleague, title) {
  for (const room of [201, 202, 301, 302]) {
    await clerk.next(title)
    await fill(clerk.dialog, { 出资人: '1单元' + room })
    await clerk.click('下一步')
    await clerk.send('登记', { 银行流水号: title + room })
    await book(clerk, colleague, title + room)
  }
}

async function recordSteps({ page, dialog, next, send }) {
  const dated = ['方案与概算', '业主表决', '签订协议', '公示']
  const later = ['异议处理', '方案评估', '审查、许可', '安装告知', '施工', '监督检验', '竣工验收', '使用登记']
  for (const name of [...dated, ...later]) {
    await next(`登记“${name}”`)
    if (dated.includes(name)) assert.notEqual(await dialog.getByLabel('办结').inputValue(), '')
    else await fill(dialog, { 办结: clock.day() })
    if (await dialog.locator('[type=file]:invalid').count()) await fill(dialog, { 图纸: PICTURE })
    await send('保存')
  }
  await page.getByText('下一步：登记工程支出').waitFor()
}

test('the demo’s lifts stand where their money says', async () => {
  const token = await logIn('street')
  const voted = (await call(token, 'GET', '/lift-plans')).items.filter((plan) => plan.motion_id)
  const [signing, settled] = await Promise.all(voted.map(({ id }) => call(token, 'GET', `/lift-plans/${id}/page`)))
  assert.deepEqual([settled.way.stage, settled.way.next.code, settled.way.lacking], ['settlement', 'pay_refunds', []])
  assert.deepEqual(
    settled.steps.items.filter((step) => step.status !== 'done').map(({ step }) => step),
    ['operation'],
  )
  assert.equal(signing.way.next.code, 'collect_signatures')
  for (const { plan, agreement } of [signing, settled]) {
    const signed = agreement.homes.filter((home) => home.signed).map((home) => home.property_id)
    const { items } = await call(token, 'GET', '/pledges?purpose_type=lift&purpose_id=' + plan.id)
    const payers = items.filter((pledge) => pledge.received_fen && pledge.contributor.property_id)
    assert.ok(payers.length > 0 && payers.every((pledge) => signed.includes(pledge.contributor.property_id)))
  }
})

test('the green button leads a lift from its plan to its settlement', async (t) => {
  let token = await logIn('street')
  const estate = await makeEstate(token, '步骤', { floors: false })
  const unit = estate.units[0].id
  const people = estate.homes.slice(0, 6).map(() => makePerson())
  await Promise.all(people.map((person, i) => bind(person, estate.homes[i].id)))
  const clerk = await sitDown('street', '街道')
  const colleague = await sitDown('community', '社区')
  async function passDays(days) {
    await clock.passDays(days, clerk.page, colleague.page)
    for (const desk of [clerk, colleague]) await desk.logInAgain()
    token = await logIn('street')
  }

  await draftPlan(clerk, token, estate)
  await draftVote(clerk, token)
  const [plan] = (await call(token, 'GET', '/lift-plans?unit_id=' + unit)).items
  const vote = '/motions/' + plan.motion_id
  const { scope, kind, subject } = await call(token, 'GET', vote)
  assert.deepEqual([scope.id, kind, subject], [unit, 'special', 'lift'])
  await clerk.click('发布')
  await clerk.send('发布')
  await clerk.goOn('收集表决票')

  await passDays(17)
  const p = await phone(t, people[5])
  await clock.passDays(0, p.page)
  await p.go('motion/detail?id=' + plan.motion_id)
  await p.sees('您家出100,000元')
  await p.sees('方案一（第1版），总价300,000元')
  for (const person of people) {
    const owner = await login(person)
    const [{ voter_id }] = (await ask('GET', vote, undefined, owner)).my_ballots
    await ask('PUT', `${vote}/ballots/${voter_id}`, { choice: 'agree' }, owner)
  }
  await clock.passClose(BASE, await call(token, 'GET', vote), () => logIn('street'), p.page)
  await passDays(0)
  await clerk.next('计票并封存')
  await clerk.click('封存结果')
  await clerk.send('封存结果')
  await clerk.goOn('公示表决结果')
  await publishNotice(clerk)
  await clerk.goOn('还差 4 户签字')
  await p.go('lift/sign?id=' + plan.id)
  await p.sees(CLAUSE)

  await enterSheet(clerk)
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
  assert.ok((await call(token, 'GET', `/lift-plans/${plan.id}/agreement`)).in_force)
  await publishNotice(colleague)
  await colleague.goOn('等待公示结束')

  await passDays(30)
  const tasks = (await call(token, 'GET', '/todo')).items.find(({ code }) => code === 'lift_steps').places
  assert.equal(tasks.find((place) => place.lift_plan_id === plan.id).step.code, 'name_account')
  await clerk.next('登记收款账户')
  const account = { 户名: '1栋1单元共管户', 开户行: '测试银行', 账号: '6200000000000001', 交款期限: clock.day(20) }
  await clerk.send('提交复核', account)
  await clerk.goOn('复核收款账户')
  await colleague.page.reload()
  await colleague.next('复核收款账户')
  await colleague.click(/^账户无误/)
  await inspect(colleague.page, 'way-ledger')
  await colleague.goOn('收取各户出资')
  await clerk.page.reload()
  await bookEachHome(clerk, colleague, '收取各户出资')

  await recordSteps(clerk)
  await clerk.next('登记工程支出')
  await clerk.send('登记', { 金额: '270000', 收款方: '测试公司', 发票: '发票1', 支出用途: '电梯工程' })
  await book(clerk, colleague, '发票1')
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
  await bookEachHome(clerk, colleague, '退还余款')

  await clerk.page.getByRole('heading', { name: '已完成', exact: true }).waitFor()
  await clerk.page.getByText('账上结余 0.00 元').waitFor()
  await inspect(clerk.page, 'way-done')
  const { stage, next, lacking } = await call(token, 'GET', `/lift-plans/${plan.id}/way`)
  assert.deepEqual([stage, next, lacking], ['done', null, []])
  t.diagnostic(`${clicks} clicks`)
})
