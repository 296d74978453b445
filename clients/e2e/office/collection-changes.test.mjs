// A transfer for two homes, and a collection whose areas, exemptions and project change.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { findEntry, typeDoor } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street')

/** Publishes a collection that asks 800 yuan of each home. */
async function startCollection(title) {
  const token = await logIn('street')
  const colleague = await logIn('community')
  const estate = await makeEstate(token, title)
  const terms = { scope: { type: 'estate', id: estate.id }, title, basis: 'per_m2', amount_fen: 1000 }
  const { id } = await call(token, 'POST', '/collections', { ...terms, due_on: '2099-01-31' })
  const path = '/collections/' + id
  await call(token, 'POST', path + '/publish')
  async function bookAll() {
    const { items } = await call(colleague, 'GET', '/receipts?purpose_id=' + estate.id)
    for (const voucher of items) await call(colleague, 'POST', `/receipts/${voucher.id}/check`)
    return items
  }
  return { token, estate, path, bookAll }
}

test('a transfer is divided, and a reversed part goes to another home', async () => {
  const { token, estate, path, bookAll } = await startCollection('分户')
  const name = (await call(token, 'GET', path)).scope.label
  const { page, dialog, click, send } = await at('street', '/funds' + path)
  await choose(page, '更多', '对银行流水')
  const rows = [
    '交易日期,收入金额,对方户名,附言,流水号',
    `${today},1600,测试甲,${name}1栋1单元101和102两户,FENHU0001`,
    `${today},800,测试乙,${name}3栋1-301,FENHU0002`,
  ]
  await page
    .getByLabel(/^银行流水/)
    .setInputFiles({ name: '流水.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) })
  await click('读取')
  await click('分给 2 户')
  await dialog.getByLabel('1单元102').fill('799.99')
  await dialog.getByText('还有 0.01 元没有分').waitFor()
  await dialog.getByRole('button', { name: '确定' }).click()
  await dialog.getByText('各户合计须等于 1,600.00 元').waitFor()
  await inspect(page, 'bank-parts')
  await dialog.getByLabel('1单元102').fill('800')
  await send('确定')
  await inspect(page, 'bank-divided')
  await page.getByRole('button', { name: '登记 1 笔到账' }).dblclick()
  await page.getByText('已登记 1 笔').waitFor()
  const receipts = await bookAll()
  assert.equal(receipts.length, 2)

  const wrong = receipts.find((v) => JSON.stringify(v).includes('1单元102'))
  await call(token, 'POST', `/receipts/${wrong.id}/reverse`, { reason: '是 201 的' })
  await bookAll()
  await click('读取')
  await page.getByRole('row', { name: '还有 800.00 元未登记' }).getByRole('button', { name: '另选或分户' }).click()
  await dialog.getByLabel('查找').fill(name + estate.homes[2].label)
  await dialog.getByLabel('查找').press('Enter')
  await inspect(page, 'bank-search')
  await dialog.getByRole('button', { name: estate.homes[2].label }).click()
  await send('确定')
  await click('登记 1 笔到账')
  await page.getByText('已登记 1 笔').waitFor()
  await bookAll()
  const { items } = await call(token, 'GET', path + '/homes')
  assert.deepEqual(
    items.slice(0, 3).map((home) => home.received_fen),
    [80000, 0, 80000],
  )
})

test('a stop, a corrected area and a claim reach the clerk and the owner', async (t) => {
  const { token, estate, path, bookAll } = await startCollection('外墙翻新')
  const home = estate.homes[0].id
  const openid = makePerson()
  await bind(openid, home)
  const project = await call(token, 'POST', '/projects', { estate_id: estate.id, batch_year: 2021 })
  await call(token, 'POST', `/projects/${project.id}/stop`, { reason: '资金没有落实' })
  const resident = await phone(t, openid)
  await resident.go('home/index')
  await resident.tap('小区筹资暂停了')
  await resident.sees('还筹不筹')
  await savePicture(resident.page, 'phone-collection-paused')

  const { page, dialog, click, send } = await at('street', '/funds')
  async function openTask(label) {
    await page.getByRole('link', { name: '今日待办' }).first().click()
    await page
      .locator('tr, li')
      .filter({ hasText: label })
      .filter({ hasText: '外墙翻新' })
      .getByRole('link')
      .first()
      .click()
    await page.getByRole('row', { name: '2单元302' }).waitFor()
  }
  async function decide(deed) {
    await click(deed)
    await fill(dialog, { 原因: '已核实' })
    await send(deed)
  }
  await openTask('筹资已暂停，待结束或继续')
  await inspect(page, 'collection-paused')
  await decide('继续筹资')

  await call(token, 'POST', `${path}/homes/${home}/receipts`, { amount_fen: 80000, received_on: today, reference: '1' })
  await bookAll()
  await call(token, 'PATCH', '/properties/' + home, { area_m2: 60, reason: '产权证' })
  await call(token, 'PATCH', '/properties/' + estate.homes[1].id, { area_m2: 70, reason: '产权证' })
  await openTask('筹资金额待核对')
  await inspect(page, 'collection-areas')
  await decide('按新面积重算')
  await page.getByRole('button', { name: '退还 200 元' }).waitFor()
  await openMenu(page, '打印')
  const slips = await download(page, '打印交款通知单')
  assert.match(slips, /70\.00 平方米[^]*?您家应出\s*700.00/)
  assert.doesNotMatch(slips, /1单元101/)

  await page.getByRole('link', { name: '看收支', exact: true }).click()
  await page.getByRole('link', { name: '登记支出' }).click()
  await page.getByText('待退 200.00 元').waitFor()
  await fill(dialog, { 金额: '750', 收款方: '测试公司', 发票: '发票1', 支出用途: '勘察' })
  await dialog.getByRole('button', { name: '登记', exact: true }).click()
  await dialog.getByText('会占用应退给出资人的 150.00 元').waitFor()
  await dialog.getByLabel('已核实，仍然登记').check()
  await send('登记')
  await bookAll()
  const { items: tasks } = await call(token, 'GET', '/todo')
  const refunds = tasks.filter(({ code }) => code === 'collection_refunds')
  assert.doesNotMatch(JSON.stringify(refunds), /外墙翻新/) // an overpayment is no task while the collection runs
  await page.evaluate((to) => (globalThis.location.hash = to), '/funds' + path)
  await page.getByText('应退 200 元，结余不足').waitFor()
  await inspect(page, 'collection-short')
  await resident.revisit('home/index')
  await resident.tap('该退给您家200元')
  await resident.sees('眼下不够退')
  await savePicture(resident.page, 'phone-collection-short')
})

test('a payment that is typed after a colleague has ended the collection stays with its refusal', async () => {
  const { path } = await startCollection('已结束')
  const { page } = await at('street', '/funds' + path)
  await typeDoor(page, '1栋1单元101')
  await call(await logIn('community'), 'POST', path + '/close', { reason: '不做了' })
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: '恢复筹资' }).waitFor()
  assert.match(await findEntry(page).getByRole('alert').innerText(), /结束/)
  await inspect(page, 'collection-overtaken')
})
