// An owners' vote from its draft to its posted result, on an empty installation: 24 homes, 20 papers and a colleague.
// Every click and every field of both is counted. Typing doors and digits is free.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'
import { serve } from './serve.mjs'
import { watchClicks, watchPaths } from './watch.mjs'

const MOST_CLICKS = 18
const WINDOW = { width: 1366, height: 768 }
const ESTATE = '粮食局宿舍'
const PASSWORD = 'Wen-Teng-2027-1'
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const HOMES = [1, 2].flatMap((unit) => ROOMS.map((room) => ({ unit, room })))
const PAPERS = HOMES.slice(0, 20).map(({ unit, room }, i) => `1-${unit}-${room}\n${i === 4 ? 2 : i === 9 ? 3 : 1}\n`)

const clock = makeClock()
const accounts = ['clerk', 'colleague'].map((username) => ({
  username,
  role: 'street',
  area: '520523001',
  password: PASSWORD,
}))
const base = await serve({ after }, clock.env, accounts)
process.env.BASE = base

// These read BASE when they are loaded.
const { open } = await import('../browser.mjs')
const { download, inspect } = await import('../office/tasks.mjs')
const { ask } = await import('../phone/world.mjs')

const { browser, page, seen } = await open(WINDOW)
page.setDefaultTimeout(30_000)
after(async () => {
  await browser.close()
  clock.remove()
})

let clicks = 0
const visited = new Set()
await watchClicks(page, () => clicks++)
watchPaths(page, visited)

const newToken = async () => (await ask('POST', '/staff/session', { username: 'clerk', password: PASSWORD })).token
const asClerk = async (method, path, body) => ask(method, '/staff' + path, body, await newToken())
const dialog = page.getByRole('dialog')
const step = (name) => page.getByRole('region', { name, exact: true })
const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click()

async function fillField(label, words) {
  await page.getByLabel(label).click()
  await page.keyboard.type(words)
}

async function expectFit(name) {
  await inspect(page, 'light-vote-' + name)
  const height = await page.evaluate(() => globalThis.document.documentElement.scrollHeight)
  assert.ok(height <= WINDOW.height, `${name} is ${height} px high`)
}

async function draftVote() {
  const rows = HOMES.map(
    ({ unit, room }, i) =>
      `${ESTATE},城东社区,1栋,${unit}单元,${room[0]},${room},75.40,测试${'甲乙'[unit - 1]}${'子丑寅卯辰巳午未申酉戌亥'[i % 12]}`,
  )
  const body = new FormData()
  body.append('file', new Blob([['小区,社区,楼栋,单元,楼层,房号,面积,产权人', ...rows].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + (await newToken()) }
  const answer = await fetch(base + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  const [estate] = (await answer.json()).estates
  const scheme = await asClerk('POST', '/schemes', {
    scope: { type: 'estate', id: estate.id },
    title: ESTATE + '改造方案',
    coverage: '全部楼栋',
    focus: '屋面',
    starts_on: clock.day(60),
    ends_on: clock.day(200),
    contents: [{ code: 'roof', quantity_hundredths: 100, estimate_fen: 100_000_00 }],
    funds: [{ source: 'fiscal', ground: 'public_infrastructure', amount_fen: 100_000_00 }],
  })
  await asClerk('POST', `/schemes/${scheme.id}/publish`)
  const period = { opens_at: clock.day(16) + 'T09:00:00+08:00', closes_at: clock.day(23) + 'T18:00:00+08:00' }
  return { estate, vote: await asClerk('POST', `/schemes/${scheme.id}/motion`, { kind: 'ordinary', ...period }) }
}

const { estate, vote } = await draftVote()

/** Logs in by keyboard at the estate's page, and goes on to the vote. */
async function comeToVote(username) {
  await page.goto('about:blank')
  await page.goto(`${base}/office/#/estates/${estate.id}`)
  await page.getByLabel('用户名').fill(username)
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD)
  await page.keyboard.press('Enter')
  await page.locator(`main a[href*="/motions/${vote.id}"]`).first().click()
}

async function publishAndDeliver() {
  await comeToVote('clerk')
  await press('发布')
  await press('发布', dialog)
  await step('张贴公告').getByRole('button', { name: '已张贴' }).waitFor()
  await expectFit('posting')
  assert.match(await download(page, '打印公告'), /改造方案/)
  await press('打印表决票')
  assert.match(await download(page, '生成 PDF'), /1栋2单元602/)
  await press('已张贴')
  await step('送票')
    .getByRole('button', { name: /都已当面送到/ })
    .waitFor()
  await expectFit('serving')
  await press('这 24 户今天都已当面送到')
  await step('送票').getByText('已送 24/24 户').waitFor()
}

/** The box is logged once, and its papers are typed without waiting for the page. */
async function typePapers() {
  await clock.passDays(20, page)
  await comeToVote('clerk')
  await page.getByRole('form', { name: '收票登记' }).waitFor()
  await expectFit('batch')
  await fillField('这一批几张', '20')
  await press('登记这一批')
  await page.keyboard.type(PAPERS.slice(0, 7).join(''))
  await step('录入表决票').getByText('这一批 20 张，已录入 7 张').waitFor()
  await page.keyboard.type(PAPERS[7].slice(0, -1))
  await page.getByRole('radio', { name: /^1 ?同意/, checked: true }).waitFor()
  await expectFit('typing')
  await page.keyboard.type('\n' + PAPERS.slice(8).join(''))
  await step('同事核对').getByText('20 张等核对').waitFor()
  assert.equal(await page.getByRole('button', { name: '去核对' }).count(), 0, 'she cannot check her own')
}

async function checkAndPost() {
  await clock.passClose(base, vote, newToken, page)
  await comeToVote('colleague')
  await step('还不能出结果').getByText('20 张').first().waitFor()
  await expectFit('not-ready')
  await page.getByRole('link', { name: '核对这 20 张' }).click()
  await page.getByLabel('门牌', { exact: true }).and(page.locator(':focus')).waitFor()
  await page.keyboard.type(PAPERS.slice(0, 3).join('') + PAPERS[3].split('\n')[0] + '\n')
  await step('同事核对').getByText('尚有 17 张').waitFor()
  assert.equal(await page.getByRole('radio', { checked: true }).count(), 0, 'the first choice is hidden')
  await expectFit('checking')
  await page.keyboard.type('1\n' + PAPERS.slice(4).join(''))
  await step('已截止，可以出结果').waitFor()
  await expectFit('ready')
  await press('出结果')
  await dialog.getByText('出结果后不能更改').waitFor()
  assert.equal(await dialog.locator('.told').count(), 0, 'nothing is warned of')
  await press('出结果', dialog)
  await page.getByRole('heading', { name: '通过', exact: true }).waitFor()
  assert.match(
    await page.getByRole('group', { name: '同意比例' }).innerText(),
    /18 \/ 20 户[^]*1,357\.20 \/ 1,508\.00 ㎡/,
  )
  await page.getByText('20 张纸质票没有照片，也没有抽查').waitFor()
  await expectFit('result')
  await press('公示结果')
  await press('公示', dialog)
  await page.getByRole('status').getByText('已公示').waitFor()
  await expectFit('posted')
}

test('a scheme is voted on with few clicks, on the pages of its estate and its vote', async (t) => {
  await publishAndDeliver()
  await typePapers()
  await checkAndPost()
  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)
  const pages = ['', '/estates/' + estate.id, '/motions/' + vote.id, `/motions/${vote.id}/draft`]
  assert.deepEqual(
    [...visited].filter((path) => !pages.includes(path)),
    [],
  )
  const sheet = (await download(page, '打印结果公示')).replace(/\s/g, '')
  assert.match(sheet, /20份没有扫描件.*没有登记抽查/)
  assert.deepEqual(
    seen.errors.filter((error) => !error.includes('Failed to load resource')),
    [],
  )
})
