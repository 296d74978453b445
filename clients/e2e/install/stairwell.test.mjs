// A stairwell of twelve homes runs its lift on an empty installation, from a first wish to the permit file. Every click
// and every field of the clerk and her colleague is counted from the organiser's trial to the first checked payments.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'
import { serve } from './serve.mjs'
import { watchClicks, watchPaths } from './watch.mjs'

const MOST_CLICKS = 30
const WINDOW = { width: 1366, height: 768 }
const ESTATE = '粮食局宿舍'
const PASSWORD = 'Wen-Teng-2027-1'
const SITE = '单元门北侧，离101的窗户3米'
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const [GROUND, NEIGHBOUR, ORGANISER] = ['101', '301', '502']
const OTHERS = ROOMS.filter((room) => ![GROUND, NEIGHBOUR, ORGANISER].includes(room))

const clock = makeClock()
const wechat = { GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'secret', ...clock.env }
const standin = spawn(process.env.GONGDI, ['wechat-standin', '--listen', '127.0.0.1:0'], { env: wechat })
const [standinAddress] = String(await once(standin.stdout, 'data')).match(/http\S+/)
const accounts = ['clerk', 'colleague'].map((username) => ({
  username,
  role: 'street',
  area: '520523001',
  password: PASSWORD,
}))
const base = await serve({ after }, { ...wechat, GONGDI_WECHAT_BASE_URL: standinAddress }, accounts)
process.env.BASE = base

// These read BASE when they are loaded.
const { launch, open } = await import('../browser.mjs')
const { BOOK, findEntry } = await import('../office/cash.mjs')
const { download, inspect } = await import('../office/tasks.mjs')
const { ask, login } = await import('../phone/world.mjs')
const { openOwner } = await import('./owner.mjs')

const launched = launch()
after(async () => {
  await (await launched).close()
  if (standin.kill()) await once(standin, 'exit')
  clock.remove()
})

const newToken = async () => (await ask('POST', '/staff/session', { username: 'clerk', password: PASSWORD })).token
const read = async (path) => ask('GET', '/staff' + path, undefined, await newToken())
const asOwner = async (room, method, path, body) => ask(method, path, body, await login('owner-' + room))

let clicks = 0
const visited = new Set()

async function sitDown(username) {
  const { page, seen } = await open(WINDOW, {}, launched)
  page.setDefaultTimeout(30_000)
  await watchClicks(page, () => clicks++)
  watchPaths(page, visited)
  const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click()
  return {
    page,
    seen,
    press,
    send: (name) => press(name, page.getByRole('dialog')),
    async fillField(label, words) {
      await page.getByLabel(label).click()
      await page.keyboard.type(words)
    },
    next: (title) => page.getByRole('region', { name: '下一步' }).filter({ hasText: title }).locator('.go').click(),
    /** Opens a page, and logs in by keyboard. */
    async comeTo(path) {
      await clock.passDays(0, page)
      await page.goto(`${base}/office/`)
      await page.evaluate(() => [globalThis.localStorage, globalThis.sessionStorage].map((stored) => stored.clear()))
      await page.goto('about:blank')
      await page.goto(`${base}/office/#${path}`)
      await page.getByLabel('用户名').fill(username)
      await page.getByLabel('密码', { exact: true }).fill(PASSWORD)
      await page.keyboard.press('Enter')
    },
    returnToLift: () => page.getByLabel('继续办理').getByRole('link', { name: /^回到/ }).click(),
  }
}

/** Imports the list and binds each owner by her number. Returns the homes' ids by room, and the stairwell's id. */
async function moveIn() {
  const rows = ROOMS.map((room, i) =>
    [
      ESTATE,
      '城东社区',
      '1栋',
      '1单元',
      room[0],
      room,
      75.4,
      '赵钱孙李周吴郑王冯陈褚卫'[i] + '测试',
      '19900000' + room,
    ].join(),
  )
  const body = new FormData()
  body.append(
    'file',
    new Blob([['小区,社区,楼栋,单元,楼层,房号,面积,产权人,联系电话', ...rows].join('\n')]),
    '名册.csv',
  )
  const headers = { Authorization: 'Bearer ' + (await newToken()) }
  const answer = await fetch(base + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  const [estate] = (await answer.json()).estates
  const { items } = await read('/properties?estate_id=' + estate.id)
  const { version } = await ask('GET', '/public/privacy')
  for (const { id, room } of items) {
    const { code } = await ask('POST', '/_standin/phone-codes', { openid: 'owner-' + room, phone: '19900000' + room })
    const request = { property_id: id, relation: 'owner', phone_code: code, privacy_version: version }
    await asOwner(room, 'POST', '/me/bindings', request)
  }
  const [binding] = (await asOwner(GROUND, 'GET', '/me')).bindings
  return { homes: Object.fromEntries(items.map(({ room, id }) => [room, id])), unit: binding.unit_id }
}

const { homes, unit } = await moveIn()
const liftPage = '/lifts/' + unit

async function wish(clerk, neighbour) {
  await neighbour.tap('想装电梯')
  await neighbour.reads('想装电梯吗？', 'wish')
  await neighbour.tap(/^\s*想装\s*$/)
  await neighbour.sees('记下了')
  await clerk.comeTo('/lifts')
  await clerk.page.getByText('12 户里 1 户想装').waitFor()
}

async function tryPrices(organiser) {
  await organiser.sees('每户大约出')
  const fields = organiser.page.locator('input:visible')
  await fields.nth(0).fill('58')
  await fields.nth(1).fill('20')
  await organiser.reads('44,700元', 'trial')
}

async function takeTheLead(clerk, organiser) {
  await organiser.tap('想装电梯')
  await organiser.tap('自己算一算')
  await tryPrices(organiser)
  await organiser.tap('我愿意牵头')
  await organiser.reads('您愿意牵头吗？', 'offer')
  await organiser.tap('我愿意牵头')
  await organiser.sees('等社区确认')
  await clerk.comeTo('/today')
  await clerk.page.getByRole('link', { name: /^去办理：.*想装电梯/ }).click()
  await clerk.press('确认牵头人')
  await clerk.page.getByRole('button', { name: '结束牵头' }).waitFor()
  await seeLead(organiser, '问个价，算一算', 'first-step')
  await organiser.tap('算一算')
  await tryPrices(organiser)
  await organiser.tap('交给社区起草方案')
  await organiser.sees('等社区起草方案')
}

async function seeLead(organiser, words, picture) {
  await organiser.revisit('home/index')
  await organiser.tap(/我牵头的电梯|我们单元的电梯/)
  await organiser.settled()
  if (!organiser.page.url().includes('organiser')) await organiser.tap('我牵头的电梯')
  await organiser.reads(words, picture)
}

async function draftPlan(clerk) {
  const { page, press, fillField, next } = clerk
  await page.reload()
  await next('起草方案')
  await page.getByText(/已按牵头人.*（502）/).waitFor()
  await page.getByLabel('各户先垫').check()
  await fillField('电梯位置', SITE)
  await fillField('给这户补偿：1栋1单元101', '10000')
  await page.getByText('最后实出 390,000').waitFor()
  await inspect(page, 'stairwell-form')
  await press('保存方案')
  await page.getByText('下一步：请本单元业主表决').waitFor()
  return (await read('/lift-plans')).items[0].id
}

async function refuseAndAccept({ page }, ground) {
  const row = page.getByRole('row', { name: /^(1 层 )?101/ })
  await ground.begin('去回话', 'compensation')
  await ground.reads('这个补偿，您接受吗？', 'compensation')
  await ground.tap('不接受，想再商量')
  await ground.page.locator('.sheet input').fill('离窗户太近')
  await ground.tap('告诉社区：不接受')
  await ground.sees('记下了，您家不接受补偿')
  await page.reload()
  await row.getByText('不接受').waitFor()
  await page.getByText('下一步：答复业主对电梯的意见').waitFor()
  await inspect(page, 'stairwell-refused')
  await ground.tap('想改一改')
  await ground.tap(/^\s*接受\s*$/)
  await ground.sees('记下了，您家接受补偿')
  await page.reload()
  await row.getByText('已接受').waitFor()
}

async function publishVote({ page, next, press, send, returnToLift }) {
  await next('请本单元业主表决')
  await page.getByText('已保存').waitFor()
  await press('发布')
  await send('发布')
  await press('已张贴')
  await returnToLift()
  await page.locator('[aria-label=阶段] [aria-current=step]', { hasText: '表决' }).waitFor()
}

async function castBallot(owner, sum) {
  await owner.begin('去投票', 'vote')
  await owner.reads(sum, 'ballot')
  await owner.choose(/^\s*同意/)
  await owner.tap('提交：同意')
  await owner.sees('投好了')
}

async function postResult({ next, press, send, returnToLift, comeTo, page }) {
  await comeTo(liftPage)
  await next('计票，出结果')
  await press('出结果')
  await send('出结果')
  await press('公示结果')
  await send('公示')
  await returnToLift()
  await page.getByText('还差 10 户签字').waitFor()
}

async function sign(owner, bill) {
  await owner.begin('去签字 ' + bill, 'sign')
  await owner.reads('补贴到了以后退回', 'agreement')
  await owner.tap('我签字')
  await owner.tap('确定签字')
  await owner.sees('签好了')
}

async function nameAccount(clerk, colleague) {
  await clerk.comeTo(liftPage)
  await clerk.next('登记收款账户')
  await clerk.fillField('户名', '1栋1单元共管户')
  await clerk.fillField('开户行', '测试银行')
  await clerk.fillField('账号', '6200000000000001')
  await clerk.send('提交复核')
  await clerk.page.getByText('下一步：复核收款账户').waitFor()
  await colleague.comeTo(liftPage)
  await colleague.page.getByRole('button', { name: /^账户无误/ }).click()
  await colleague.page.getByText('下一步：收齐各户的钱').waitFor()
}

async function takePayments({ page }, colleague, rooms) {
  await page.reload()
  await findEntry(page).getByLabel('门牌').click()
  for (const room of rooms) {
    await page.keyboard.type(room + '\n')
    await findEntry(page).getByLabel('金额').and(page.locator(':focus')).waitFor()
    await page.keyboard.press('Enter')
    await findEntry(page)
      .getByText(new RegExp('已登记 .*' + room))
      .waitFor()
  }
  await colleague.page.reload()
  await colleague.press(BOOK)
  await colleague.page.getByText(`${rooms.length}/10 户交齐`).first().waitFor()
}

test('a stairwell goes from a wish to its permit file, with few clicks in the office', async (t) => {
  const [clerk, colleague] = await Promise.all(accounts.map(({ username }) => sitDown(username)))
  const [ground, neighbour, organiser] = await Promise.all(
    [GROUND, NEIGHBOUR, ORGANISER].map((room) => openOwner(t, 'owner-' + room, 'stairwell-' + room)),
  )
  const passDays = (days) => clock.passDays(days, ground.page, neighbour.page, organiser.page)
  await wish(clerk, neighbour)
  await takeTheLead(clerk, organiser)

  clicks = 0
  visited.clear()
  const plan = await draftPlan(clerk)
  await refuseAndAccept(clerk, ground)
  await publishVote(clerk)
  const vote = await read('/motions/' + (await read('/lift-plans/' + plan)).motion_id)
  await passDays(17)
  await castBallot(neighbour, /您家先交\s*57,843元/)
  await castBallot(ground, /给您家补偿\s*10,000元/)
  await castBallot(organiser, /您家先交\s*69,411元/)
  for (const room of OTHERS) {
    const [{ voter_id }] = (await asOwner(room, 'GET', '/motions/' + vote.id)).my_ballots
    await asOwner(room, 'PUT', `/motions/${vote.id}/ballots/${voter_id}`, { choice: 'agree' })
  }
  await clock.passClose(base, vote, newToken, ground.page, neighbour.page, organiser.page)
  await postResult(clerk)

  await sign(organiser, '69,411元')
  for (const room of OTHERS.filter((room) => room !== '102')) {
    await asOwner(room, 'PUT', `/lift-plans/${plan}/agreement/${homes[room]}`, { agreement_version: 1, accept: true })
  }
  await seeLead(organiser, '还有1户没签', 'doors')
  await sign(neighbour, '57,843元')
  await clerk.page.reload()
  await clerk.next('公示方案')
  await clerk.send('确认发布')
  await clerk.page.getByText('下一步：等待公示结束').waitFor()

  await passDays(30)
  await nameAccount(clerk, colleague)
  await neighbour.begin('看怎么交钱', 'pay')
  await neighbour.reads(/最后实出\s*38,235元/, 'bill')
  await takePayments(clerk, colleague, ['201', NEIGHBOUR, ORGANISER])
  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)
  const pages = ['', '/', liftPage, '/lifts/new', '/motions/' + vote.id, `/motions/${vote.id}/draft`]
  assert.deepEqual(
    [...visited].filter((path) => !pages.includes(path)),
    [],
  )

  await seeLead(organiser, '还有7户没交齐', 'payments')
  await inspect(colleague.page, 'stairwell-paying')
  assert.ok((await colleague.page.evaluate(() => globalThis.document.documentElement.scrollHeight)) <= WINDOW.height)
  assert.doesNotMatch(await colleague.page.locator('main').innerText(), /认缴/)
  await colleague.press('打印')
  const permit = (await download(colleague.page, '打印报批材料')).replace(/\s/g, '')
  for (const words of [/还缺：图纸/, /第六十二条/, /由出资各户按出资比例垫付/, /公示情况说明/, /101.*10,000\.00接受/]) {
    assert.match(permit, words)
  }
  const errors = [clerk, colleague, ground, neighbour, organiser].flatMap(({ seen }) => seen.errors)
  assert.deepEqual(
    errors.filter((error) => !error.includes('Failed to load resource')),
    [],
  )
})
