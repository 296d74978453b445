// An empty installation and a list of names and areas. The clerk types the numbers from the doors once, and eight owners
// then do everything on their phones. What the office publishes for all of them is set up through the API.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { scan } from './camera.mjs'
import { asClerk, base, clicks, comeToWork, inspect, newToken, openBoard, page, readPages, upload } from './clerk.mjs'

const { phone } = await import('../phone/world.mjs') // it reads BASE, which clerk.mjs sets

const ESTATE = '邮电局宿舍'
const MOST_CLICKS = 5
const OWNERS = [...'赵钱孙李周吴郑王冯陈'].map((surname, i) => {
  const room = `${Math.floor(i / 2) + 1}0${(i % 2) + 1}`
  return { name: surname + '测试', room, number: '19900000' + room }
})
const ANSWERERS = OWNERS.slice(0, 6)
const NEWCOMERS = OWNERS.slice(6, 8)
const AT_HOME = [...ANSWERERS, ...NEWCOMERS]
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString()
const period = () => ({ opens_at: inDays(-0.001), closes_at: inDays(5) })
const AGREE = [/^\s*同意\s*$/, '提交：同意']

async function publish(vote) {
  await asClerk('POST', `/motions/${vote.id}/publish`)
  const headers = { Authorization: 'Bearer ' + (await newToken()) }
  const notice = await fetch(`${base}/api/v1/staff/motions/${vote.id}/notice.pdf`, { headers })
  assert.equal(notice.status, 200)
  return scan(Buffer.from(await notice.arrayBuffer()), '-r 100').replace('standin://pages/', '')
}

async function tapAll(p, ...buttons) {
  for (const words of buttons) {
    await p.tap(words)
    await p.settled()
  }
}

/** Scans the code on the wall, finds her door and lets WeChat confirm her number. */
async function comeIn(t, owner, code) {
  owner.phone = await phone(t, 'owner-' + owner.room, { number: owner.number })
  await owner.phone.go(code)
  await tapAll(owner.phone, '去投票', '1单元', owner.room, '允许', '是，并同意条款', '允许')
}

async function answerPoll(t, owner, code) {
  await comeIn(t, owner, code)
  await owner.phone.page.locator('input:visible').first().tap()
  await owner.phone.page.keyboard.insertText(owner.name)
  await tapAll(owner.phone, '去投票', ...AGREE)
  await owner.phone.sees('收到了，社区核对后计入')
}

/** Each owner begins on her home screen, taps some buttons, and reads the last words. */
async function doFromHome(owners, buttons, done) {
  for (const { phone: p } of owners) {
    await p.revisit('home/index')
    await tapAll(p, ...buttons)
    await p.sees(done)
  }
}

async function collectNumbers(t) {
  const before = clicks
  await openBoard()
  await page.getByRole('link', { name: ESTATE, exact: true }).click()
  const residents = page.getByRole('region', { name: '居民' })
  await residents.getByText('0 户可以用手机参加').waitFor()
  await inspect(page, 'knock-estate')
  const [file] = await Promise.all([page.waitForEvent('download'), residents.getByText('打印电话登记表').click()])
  const [sheet, ...more] = readPages(Buffer.concat(await (await file.createReadStream()).toArray()), '-layout')
  assert.deepEqual(more, [])
  for (const { room, name } of OWNERS) assert.ok(sheet.includes(room + name), sheet)
  assert.doesNotMatch(sheet, /1990/)

  await residents.getByRole('link', { name: '录入电话' }).click()
  await page.getByLabel('门牌').and(page.locator(':focus')).waitFor()
  await page.keyboard.type(AT_HOME.map(({ room, number }) => `${room}\n${number}\n`).join(''))
  await page.getByText('10 户中，8 户可以用手机参加').waitFor()
  await page.getByText('已存 8 个').waitFor()
  const states = await page.getByRole('region', { name: '刚录入的' }).locator('.tag').allInnerTexts()
  assert.deepEqual(states.reverse(), [...ANSWERERS.map(() => '已核实'), ...NEWCOMERS.map(() => '已存入名册')])
  assert.ok(clicks - before <= MOST_CLICKS, `${clicks - before} clicks`)
  t.diagnostic(`${clicks - before} clicks`)
  await inspect(page, 'knock-typed')
}

/** The two homes that opened no door are still offered, on the page of whatever runs. */
async function expectOffer(address, heading, picture) {
  await page.goto(base + '/office/#' + address)
  await page.getByRole('heading', { level: 1, name: heading }).waitFor()
  await page.getByText('2 户还不能用手机参加').getByRole('link', { name: '录入电话' }).waitFor()
  await inspect(page, 'knock-' + picture)
}

async function sealAsPassed(vote) {
  await asClerk('POST', `/motions/${vote.id}/close`, { reason: '都投了' })
  const { outcome, agree } = await asClerk('GET', `/motions/${vote.id}/tally`)
  assert.deepEqual([outcome, agree.heads], ['passed', AT_HOME.length])
}

async function voteOnScheme(t, scope) {
  const contents = [{ code: 'roof', quantity_hundredths: 100, estimate_fen: 100_000_00 }]
  const funds = [
    { source: 'fiscal', ground: 'public_infrastructure', amount_fen: 95_000_00 },
    { source: 'cash', amount_fen: 5_000_00 },
  ]
  const scheme = await asClerk('POST', '/schemes', { scope, title: '改造方案', contents, funds })
  await asClerk('POST', `/schemes/${scheme.id}/publish`)
  const vote = await asClerk('POST', `/schemes/${scheme.id}/motion`, { kind: 'ordinary', ...period() })
  const code = await publish(vote)
  await expectOffer('/motions/' + vote.id, vote.title, 'vote')
  await doFromHome(ANSWERERS, ['去投票', ...AGREE], '投好了')
  for (const owner of NEWCOMERS) {
    await comeIn(t, owner, code)
    await tapAll(owner.phone, ...AGREE)
    await owner.phone.sees('投好了')
  }
  await sealAsPassed(vote)
}

async function agreeOnLift(estate) {
  const [unit] = (await asClerk('GET', `/estates/${estate.id}/units`)).items
  const terms = { unit_id: unit.id, title: '方案一', cost_fen: 300_000_00, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', terms)
  await expectOffer('/lifts/' + unit.id, '加装电梯', 'lift')
  await doFromHome(AT_HOME, ['去说愿不愿意', /^\s*愿意/], '记下了，您家愿意出30,000元')
  const scope = { type: 'unit', id: unit.id }
  const draft = { scope, kind: 'special', subject: 'lift', title: '加装电梯', text: '是否同意？', ...period() }
  const vote = await asClerk('POST', '/motions', draft)
  await asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: vote.id })
  await publish(vote)
  await doFromHome(AT_HOME, ['去投票', ...AGREE], '投好了')
  await sealAsPassed(vote)
  await doFromHome(AT_HOME, ['去签字', '我签字', '确定签字'], '签好了')
  const { homes } = (await asClerk('GET', `/lift-plans/${plan.id}/page`)).agreement
  assert.equal(homes.filter((home) => home.signed).length, AT_HOME.length)
}

async function pledge(scope) {
  const terms = { title: '屋面防水居民出资', basis: 'per_home', amount_fen: 500_00, due_on: inDays(20).slice(0, 10) }
  const { id } = await asClerk('POST', '/collections', { scope, ...terms })
  await asClerk('POST', `/collections/${id}/publish`)
  await expectOffer('/funds/collections/' + id, terms.title, 'collection')
  await doFromHome(AT_HOME, ['去回话', '愿意出500元'], '发给孩子')
  const { items } = await asClerk('GET', `/collections/${id}/homes`)
  assert.equal(items.filter((home) => home.promised_fen === 500_00).length, AT_HOME.length)
}

test('after one knock at their doors, eight owners vote, sign and pledge from home', async (t) => {
  const rows = OWNERS.map(({ room, name }) => `${ESTATE},城东社区,1栋,1单元,${room},${room[0]},80,${name}`)
  const [estate] = (await upload('/roster-imports', ['小区,社区,楼栋,单元,房号,楼层,面积,产权人', ...rows])).estates
  const scope = { type: 'estate', id: estate.id }
  await comeToWork()
  const words = { title: '改造意愿征询', text: '屋面防水。' }
  const poll = await asClerk('POST', '/motions', { scope, kind: 'willingness', door_list: true, ...words, ...period() })
  const code = await publish(poll)
  for (const owner of ANSWERERS) await answerPoll(t, owner, code)

  await collectNumbers(t)
  assert.equal((await asClerk('GET', '/waiting-answers')).total, 0)
  assert.equal((await asClerk('GET', `/motions/${poll.id}/tally`)).participating.heads, ANSWERERS.length)
  await ANSWERERS[0].phone.revisit('inbox/index')
  await ANSWERERS[0].phone.sees('社区核实好了')
  await asClerk('POST', `/motions/${poll.id}/close`, { reason: '都答了' })

  await voteOnScheme(t, scope)
  await agreeOnLift(estate)
  await pledge(scope)
  assert.equal((await asClerk('GET', '/bindings?queue=decided')).total, 0, 'staff decided no single request')
})
