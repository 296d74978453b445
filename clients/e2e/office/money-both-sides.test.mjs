// A collection from both sides: owners answer on their phones, a clerk types the cash, and a colleague books it.
import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { BASE } from '../browser.mjs'
import { openOwner } from '../install/owner.mjs'
import { asClerk, dayAhead, residentOf } from '../phone/renewal-world.mjs'
import { ask, office } from '../phone/world.mjs'
import { BOOK, findEntry, findMoneyCard, takeCash, typeDoor } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { download, fill, inspect } from './tasks.mjs'

const MOST_CLICKS = 8
const ACCOUNT = { holder: '测试社区居民委员会', bank: '测试银行', number: '6200000000000001' }
const ROOMS = [1, 2, 3, 4, 5, 6].flatMap((floor) => [floor + '01', floor + '02'])
const at = deskOf('street', 'community')
let name, homes, path, address

/** Imports 24 homes, each with an owner of its own. */
async function importEstate() {
  const doors = ['1单元', '2单元'].flatMap((unit) => ROOMS.map((room) => `${unit},${room}`))
  const rows = doors.map(
    (door, i) =>
      `${name},临江社区,1栋,${door},80,测试${'甲乙'[Math.floor(i / 12)]}${'子丑寅卯辰巳午未申酉戌亥'[i % 12]}`,
  )
  const body = new FormData()
  body.append('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人', ...rows].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const answer = await fetch(BASE + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  assert.equal(answer.status, 201)
  return (await answer.json()).estates[0].id
}

beforeEach(async () => {
  name = `收款${Date.now() % 1_000_000}小区`
  const id = await importEstate()
  homes = (await asClerk('GET', '/properties?page_size=200&estate_id=' + id)).items
  const account = { account: ACCOUNT, due_on: dayAhead(5) }
  const { waiting } = await asClerk('PUT', '/ledger/account?purpose_type=estate&purpose_id=' + id, account)
  await ask('POST', `/staff/ledger/accounts/${waiting.id}/confirm`, undefined, await office('community'))
  const terms = { title: '屋面防水居民出资', basis: 'per_home', amount_fen: 500_00, due_on: dayAhead(5) }
  const collection = await asClerk('POST', '/collections', { scope: { type: 'estate', id }, ...terms })
  path = '/collections/' + collection.id
  address = '/funds' + path
  await asClerk('POST', path + '/publish')
})

/** Seats a role at a page. The browser counts its clicks of the mouse from then on. */
async function sitDown(role, where) {
  const desk = await at(role, where)
  await desk.page.setViewportSize({ width: 1366, height: 768 })
  await desk.page.evaluate(() => {
    globalThis.clicks = 0
    document.onmousedown = () => globalThis.clicks++
  })
  return { ...desk, countClicks: () => desk.page.evaluate(() => globalThis.clicks) }
}

const rowOf = (page, door) => page.getByRole('region', { name: '各户' }).getByRole('row', { name: door })
const vouchersOf = (page, door) => page.locator('.voucher-checks').getByRole('row', { name: door })

async function openPhone(t, home, relation, picture) {
  const { openid } = await residentOf(homes[home].id, relation)
  return openOwner(t, openid, 'money-' + picture, { permissions: ['clipboard-read', 'clipboard-write'] })
}

/** The owner sends the bill to her son, who also finds it on his own phone. She then says that it is paid. */
async function payThroughSon(mother, son) {
  await mother.begin('去回话', 'asked')
  await mother.tap('愿意出500元')
  await mother.tap('发给孩子')
  await mother.sees('粘贴')
  const bill = await mother.page.evaluate(() => navigator.clipboard.readText())
  for (const part of ['500元', ACCOUNT.holder, ACCOUNT.number]) assert.ok(bill.includes(part), bill)
  await mother.tap('知道了')

  await son.revisit('home/index')
  await son.tap(/看怎么交钱|房主要交/)
  await son.reads('这是房主要交的钱', 'bill')
  await son.sees(bill.match(/备注：(.+)（/)[1])
  assert.equal(await son.button(/^\s*我交了/).count(), 0)

  await mother.tap(/^\s*我交了/)
  await mother.sees('记下了，等社区查账')
}

test('owners pay, decline and offer labour, and two clerks book ten payments with few clicks', async (t) => {
  const mother = await openPhone(t, 0, 'owner', 'mother')
  const son = await openPhone(t, 0, 'family', 'son')
  await payThroughSon(mother, son)

  const decliner = await openPhone(t, 1, 'owner', 'decliner')
  await decliner.begin('去回话', 'asked')
  await decliner.tap('这次不出')
  await decliner.sees('记下了，您家这次不出')
  await decliner.hasNothingToDo()

  const electrician = await openPhone(t, 2, 'owner', 'electrician')
  await electrician.tap('自愿出一份')
  await electrician.tap(/^\s*出力\s*$/)
  await electrician.type('我是电工，可以帮三天')
  await electrician.tap('告诉社区')
  await electrician.sees('等社区确认')

  const clerk = await sitDown('community', '/funds')
  await clerk.page.getByRole('link', { name: name + '改造' }).click()
  await findMoneyCard(clerk.page).getByText('我是电工').waitFor()
  await clerk.page.getByRole('link', { name: '屋面防水居民出资' }).first().click()
  await rowOf(clerk.page, '1栋1单元101').getByText('说已交').waitFor()
  await rowOf(clerk.page, '1栋1单元102').getByText('这次不出').waitFor()
  for (const room of ROOMS.slice(0, 10)) {
    await findEntry(clerk.page).getByLabel('门牌').and(clerk.page.locator(':focus')).waitFor()
    await clerk.page.keyboard.type(`1-2-${room}\n`)
    await findEntry(clerk.page).getByLabel('金额').and(clerk.page.locator(':focus')).waitFor()
    await clerk.page.keyboard.type('\n\n')
    await findEntry(clerk.page).getByText(`已登记 1栋2单元${room} 500 元`).waitFor()
  }
  await clerk.page.getByText('10 笔待复核，共 5,000 元').waitFor()
  await takeCash(clerk.page, '1-1-101', { reference: 'ZHUANZHANG0001' }) // the son's transfer
  await clerk.page.getByText('5,500 元待复核，未计入').waitFor()
  assert.equal(await clerk.page.getByRole('button', { name: BOOK }).count(), 0)
  await inspect(clerk.page, 'cash-entered')
  const overflow = (element) => element.scrollHeight - element.clientHeight
  for (const part of ['html', '.scroller']) assert.equal(await clerk.page.locator(part).evaluate(overflow), 0, part)
  await mother.revisit('home/index')
  await mother.sees('社区登记了500元，正在核对')

  const colleague = await sitDown('street', '/funds')
  await colleague.page
    .getByRole('link', { name: name + '改造' })
    .first()
    .click()
  await colleague.page.getByRole('link', { name: '屋面防水居民出资' }).first().click()
  await findEntry(colleague.page).waitFor()
  await colleague.page.getByText('已选 11 笔，共 5,500 元').waitFor()
  await colleague.click(BOOK)
  await colleague.page.getByText('11/24 户交齐').waitFor()
  const clicks = (await clerk.countClicks()) + (await colleague.countClicks())
  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)

  await colleague.page.goBack()
  await colleague.click('1 条出资出力待确认')
  await colleague.click('本人已确认')
  await colleague.page.getByText('已确认', { exact: true }).waitFor()
  await electrician.revisit('inbox/index')
  await electrician.sees('您愿意为小区出力，社区确认了')
  await mother.hasNothingToDo()
})

test('18 payments are no pledges and leave the estate’s page short, and their collection handles each', async () => {
  const checker = await office('community')
  for (const [i, home] of homes.slice(0, 18).entries()) {
    const paper = { amount_fen: 500_00, received_on: dayAhead(0), reference: `收据${i + 1}号` }
    const { id } = await asClerk('POST', `${path}/homes/${home.id}/receipts`, paper)
    await ask('POST', `/staff/receipts/${id}/check`, undefined, checker)
  }
  const { page, dialog, click, send } = await sitDown('street', '/estates/' + homes[0].estate_id)
  const card = findMoneyCard(page)
  assert.match(await card.innerText(), /18\/24 户交齐[^]*应收\s+12,000 元\s+已收\s+9,000 元\s+还差\s+3,000 元/)
  assert.ok((await page.locator('html').evaluate((html) => html.scrollHeight)) <= 768)
  await inspect(page, 'money-card')
  await click('看收支')
  await card.getByRole('heading', { name: '收支明细 18 笔' }).waitFor()
  await card.getByRole('heading', { name: '认缴清单 0 笔' }).waitFor()
  assert.equal(await card.getByRole('button', { name: '撤回' }).count(), 0)
  await inspect(page, 'money-card-unfolded')

  await card.getByRole('link', { name: '登记交款' }).click()
  await click('1栋1单元101')
  assert.match(await download(page, '证明'), /500\.00/)
  assert.equal(await dialog.getByRole('button', { name: '撤回' }).count(), 0)
  await inspect(page, 'collection-home')
  await click('查看凭证：1栋1单元101')
  await dialog.getByRole('row', { name: /收据1号.*更正.*已入账/ }).waitFor()
  await page.keyboard.press('Escape')
  await click('关闭')
  await page.getByRole('link', { name: '看收支' }).click()
  const entry = page.getByRole('row', { name: '收据2号' })
  await entry.getByRole('button', { name: '冲销 收据2号' }).click()
  await fill(dialog, { 冲销原因: '记错了户' })
  await send('冲销')
  await entry.getByText('冲销待复核').waitFor()
  await inspect(page, 'collection-entries')
})

test('5,000 for 500 needs a tick, is not ticked for the colleague, and is corrected on its row', async () => {
  const clerk = await sitDown('community', address)
  const form = findEntry(clerk.page)
  await typeDoor(clerk.page, '1号楼1单元301')
  await clerk.page.keyboard.type('5000\n')
  await form.getByText('比应出多 4,500 元').waitFor()
  await inspect(clerk.page, 'cash-too-much')
  assert.equal(await vouchersOf(clerk.page, '1栋1单元301').count(), 0)
  await form.getByLabel('确实收了 5,000 元').check()
  await clerk.page.keyboard.press('Enter')
  await vouchersOf(clerk.page, '1栋1单元301').getByText('多 4,500 元').waitFor()
  await takeCash(clerk.page, '1-1-302', { amount: '300' })

  const colleague = await sitDown('street', address)
  await colleague.page.getByText('已选 1 笔，共 300 元').waitFor()
  assert.equal(await colleague.page.getByRole('button', { name: /^退还/ }).count(), 0)
  await inspect(colleague.page, 'cash-check')

  await vouchersOf(clerk.page, '1栋1单元301').getByRole('button', { name: /^改/ }).click()
  await form.getByRole('button', { name: '改为 500 元' }).click()
  await clerk.page.keyboard.press('Enter')
  await clerk.page.getByText('2 笔待复核，共 800 元').waitFor()
  await asClerk('PUT', `${path}/homes/${homes[5].id}`, { asked_fen: 200_00, reason: '减免' })
  await colleague.click(BOOK)
  await colleague.page.getByText('这一笔有了新的提示，没有入账').waitFor()
  await colleague.page.getByText('已选 1 笔，共 500 元').waitFor()
  await colleague.click(BOOK)

  await vouchersOf(colleague.page, '1栋1单元301').getByRole('button', { name: '冲销' }).click()
  await fill(colleague.dialog, { 冲销原因: '是假币' })
  await colleague.send('冲销')
  await rowOf(colleague.page, '1栋1单元301').getByText('冲销待复核').waitFor()
  await vouchersOf(colleague.page, '1栋1单元302').getByRole('button', { name: '退回' }).click()
  await fill(colleague.dialog, { 退回原因: '只收了200' })
  await colleague.send('退回')
  await colleague.page.getByText('等同事复核').waitFor()
})

test('Enter after a lost answer stores one voucher', async () => {
  const { page } = await sitDown('community', address)
  const loseAnswer = (route) => route.fetch().then(() => route.abort())
  await page.route('**/homes/*/receipts', loseAnswer, { times: 1 })
  await typeDoor(page, '1-1-601')
  await page.keyboard.press('Enter')
  await findEntry(page).getByText('网络连接失败').waitFor()
  await vouchersOf(page, '1栋1单元601').waitFor()
  await page.keyboard.press('Enter')
  await findEntry(page).getByText('已登记 1栋1单元601').waitFor()
  const { items } = await asClerk('GET', path + '/homes?q=1-1-601')
  assert.equal(items[0].arriving_fen, 500_00)
})
