// An owners' vote with a sale, both its papers, a forgotten home and a colleague, on an empty installation. The sealed
// result is the count by hand.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { makeClock } from '../clock.mjs'
import { serve } from './serve.mjs'

const PASSWORD = 'Wen-Teng-2027-1'
const LISTED = ['101,60,赵试', '102,70,钱试', '201,80,孙试', '202,90,李试', '301,100,周试', '302,110,吴试']
const FORGOTTEN = '401,120,郑试'
// The seller of 101 agrees too. Of seven homes with 630 m², five with 400 m² take part: less than two thirds of the
// area. Without the forgotten home the vote would pass, and without the seller's paper four would have taken part.
const OTHER_PAPERS = '1-1-102\n1\n1-1-201\n1\n1-1-202\n2\n1-1-301\n1\n'

const clock = makeClock()
const account = (username) => ({ username, role: 'street', area: '520523001', password: PASSWORD })
const base = await serve({ after }, clock.env, ['clerk', 'colleague'].map(account))
process.env.BASE = base

// These read BASE when they are loaded.
const { open } = await import('../browser.mjs')
const { download, fill, inspect } = await import('../office/tasks.mjs')
const { ask } = await import('../phone/world.mjs')

const { browser, page } = await open({ width: 1366, height: 768 })
page.setDefaultTimeout(30_000)
after(async () => {
  await browser.close()
  clock.remove()
})

const newToken = async () => (await ask('POST', '/staff/session', { username: 'clerk', password: PASSWORD })).token
const asClerk = async (method, path, body) => ask(method, '/staff' + path, body, await newToken())
const dialog = page.getByRole('dialog')
const step = (name) => page.getByRole('region', { name, exact: true })
const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click()
const goTo = (path) => page.goto(`${base}/office/#${path}`)

async function logIn(username, path) {
  await page.goto('about:blank')
  await goTo(path)
  await page.getByLabel('用户名').fill(username)
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD)
  await page.keyboard.press('Enter')
  await page.locator('.nav').waitFor()
}

async function previewList(homes) {
  const rows = homes.map((home) => `粮食局宿舍,城东社区,1栋,1单元,${home}`)
  const buffer = Buffer.from(['小区,社区,楼栋,单元,房号,登记面积,产权人', ...rows].join('\n'))
  await page.locator('input[type=file]').setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer })
}

async function storeList() {
  await page.getByRole('button', { name: /^存入/ }).click()
  await page.getByText('已保存').first().waitFor()
}

async function publishVote() {
  await logIn('clerk', '/estates/import')
  await previewList(LISTED)
  await storeList()
  const [estate] = (await asClerk('GET', '/estates')).items
  const { id } = await asClerk('POST', '/motions', {
    scope: { type: 'estate', id: estate.id },
    kind: 'ordinary',
    title: '屋面维修表决',
    text: '是否同意维修屋面？',
    paper_check: 'double',
    opens_at: clock.day(16) + 'T09:00:00+08:00',
    closes_at: clock.day(23) + 'T18:00:00+08:00',
  })
  const { items: homes } = await asClerk('GET', '/properties?estate_id=' + estate.id)
  return { vote: await asClerk('POST', `/motions/${id}/publish`), sold: homes.find(({ room }) => room === '101') }
}

async function enterSale(home) {
  await goTo('/homes/' + home.id)
  await press('登记过户')
  await fill(dialog, { 姓名: '冯试', 过户依据: '买卖', 过户方式: '买卖', 过户日期: clock.day(-10) })
  await press('查看影响')
  await press('登记过户', dialog)
  await page.getByText(/过户（20\d\d年.*）：买卖/).waitFor()
}

async function openDoor(door) {
  await page.getByLabel('门牌', { exact: true }).fill(door)
  await page.keyboard.press('Enter')
}

/** The seller's paper comes first, and the buyer's last. */
async function typePapers(vote) {
  await goTo('/motions/' + vote.id + '?do=enter_papers')
  await page.getByLabel('这一批几张').fill('6')
  await press('登记这一批')
  await page.keyboard.type('1-1-101\n1\n' + OTHER_PAPERS)
  await step('录入表决票').getByText('这一批 6 张，已录入 5 张').waitFor()
  await openDoor('1-1-101')
  await page.getByText('这户已过户').waitFor()
  await inspect(page, 'any-order-question')
  await page.getByRole('radio', { name: /又交来一张/ }).click()
  await page.getByRole('radio', { name: /无效$/ }).click()
  await page.getByRole('radio', { name: /签名人不是产权人/ }).click()
  await inspect(page, 'any-order-buyer')
  await page.getByRole('radiogroup', { name: '无效原因' }).press('Enter')
  await step('同事核对').getByText('6 张等核对').waitFor()
}

async function importForgottenHome(vote) {
  await goTo('/estates/import')
  await previewList([...LISTED.slice(1), FORGOTTEN])
  await page.getByText(/“屋面维修表决”.*名册更正（1 户）/).waitFor()
  await inspect(page, 'any-order-preview')
  await storeList()
  await goTo('/motions/' + vote.id + '?do=check_roll')
  await page.getByText('登记改错了的，改回去就不再提出').waitFor()
  assert.equal(await page.getByRole('button', { name: '复核无误，更正' }).count(), 0, 'she cannot apply her own')
}

async function checkPapers() {
  await page.getByRole('link', { name: '核对这 6 张' }).click()
  await page.getByLabel('门牌', { exact: true }).and(page.locator(':focus')).waitFor()
  await page.keyboard.type(OTHER_PAPERS)
  await step('同事核对').getByText('尚有 2 张').waitFor()
  await page.keyboard.type('1-1-101\n4\n') // the pile is in another order now
  await step('同事核对').getByText('尚有 1 张').waitFor()
  await inspect(page, 'any-order-check')
  await page.keyboard.type('1-1-101\n1\n')
  await page.getByText('尚有').waitFor({ state: 'detached' })
}

test('a sale with both papers and a forgotten home give the count by hand', async () => {
  const { vote, sold } = await publishVote()
  await clock.passDays(20, page)
  await logIn('clerk', '/today')
  await enterSale(sold)
  await typePapers(vote)
  await importForgottenHome(vote)

  await clock.passClose(base, vote, newToken, page)
  await logIn('colleague', '/motions/' + vote.id)
  await page.locator('[data-matter=correction_waiting]').waitFor()
  await inspect(page, 'any-order-matters')
  await checkPapers()
  assert.equal(await page.getByRole('button', { name: '出结果', exact: true }).count(), 0, 'the roll is not right yet')
  await page.getByRole('link', { name: '复核更正' }).click()
  await page.getByRole('button', { name: '复核无误，更正' }).waitFor()
  await inspect(page, 'any-order-correction')
  await press('复核无误，更正')
  await press('出结果')
  await press('出结果', dialog)
  await page.getByRole('heading', { name: '未通过', exact: true }).waitFor()
  await page.getByText('5 张纸质票没有照片').waitFor()
  await inspect(page, 'any-order-result')

  const { roll, participating, agree, invalid } = await asClerk('GET', `/motions/${vote.id}/tally`)
  assert.deepEqual(
    [roll, participating, agree, invalid].map(({ heads, area_m2 }) => [heads, area_m2]),
    [
      [7, 630],
      [5, 400],
      [4, 310],
      [0, 0],
    ],
  )
  await press('公示结果')
  await press('公示', dialog)
  const sheet = (await download(page, '打印结果公示')).replace(/\s/g, '')
  assert.match(sheet, /630\.00.*400\.00/)
  assert.match(sheet, /按发布时的名册计算，结论不同/)
  assert.match(sheet, /1套房屋在截止后才补入名册，未能参加/)
})
