// What a clerk does for homes that answer at the door, say that they have paid, or round up.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { openOwner } from '../install/owner.mjs'
import { asClerk, dayAhead, residentOf, sign } from '../phone/renewal-world.mjs'
import { ask, office } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { bookOnly, findEntry, openTill, takeCash, typeDoor } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { openMenu } from './menus.mjs'
import { download, fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street', 'community')
const rowOf = (page, door) => page.getByRole('region', { name: '各户', exact: true }).getByRole('row', { name: door })

async function startCollection() {
  const estate = await makeEstate(await office(), '上门')
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 500_00, due_on: dayAhead(5) }
  const { id } = await asClerk('POST', '/collections', { scope: { type: 'estate', id: estate.id }, ...terms })
  await asClerk('POST', `/collections/${id}/publish`)
  return { homes: estate.homes, address: '/funds/collections/' + id }
}

async function printTable(page) {
  await page.evaluate(() => (globalThis.print = () => {}))
  await page.getByRole('button', { name: '打印此表' }).click()
  await page.emulateMedia({ media: 'print' })
  await savePicture(page, 'collection-table-printed')
  await page.emulateMedia({ media: null })
  return execFileSync('pdftotext', ['-layout', '-', '-'], { input: await page.pdf({ format: 'A4' }), encoding: 'utf8' })
}

test('a no is noted and taken back, and slips and the printed table follow what is open', async (t) => {
  const { homes, address } = await startCollection()
  const owner = await openOwner(t, (await residentOf(homes[2].id)).openid, 'noted')
  const { page, click, send } = await at('street', address)
  await takeCash(page, '1-1-101', { reference: '收据1' })
  await takeCash(page, '1-1-102', { amount: '200', reference: '收据2' })
  await bookOnly((await at('community', address)).page, '收据1', '收据2')
  await at('street', address)

  await click('1栋1单元201')
  await click('代记这次不出')
  await inspect(page, 'note-decline')
  await page.getByRole('dialog', { name: '说这次不出' }).getByRole('button', { name: '代记这次不出' }).click()
  await rowOf(page, '1栋1单元201').getByText('不出（代记）').waitFor()
  await inspect(page, 'decline-noted')
  await owner.hasNothingToDo()
  await owner.revisit('inbox/index')
  await owner.tap('社区替您家记下了')
  await owner.reads('记错了可以改', 'collection')

  await openMenu(page, '打印')
  const slips = await download(page, '打印交款通知单')
  assert.equal(slips.match(/您家应出\s*500.00/g).length, 9)
  assert.match(slips, /您家还需交\s*300.00/)
  await click('未交齐 11')
  const table = await printTable(page)
  assert.match(table, /未交齐，11\s*户/)
  assert.match(table, /102\s+500.00\s+200.00\s+300.00/)
  assert.doesNotMatch(table, /1\s*单元\s*101|登记交款/)

  await click('1栋1单元201')
  await click('撤回代记')
  await page.getByRole('dialog', { name: '撤回代记的' }).getByRole('button', { name: '撤回代记' }).click()
  await rowOf(page, '1栋1单元201').getByText('不出（代记）').waitFor({ state: 'detached' })

  await owner.begin('去回话', 'asked')
  await owner.tap('愿意出500元')
  await owner.tap(/^\s*我交了/)
  await owner.sees('记下了，等社区查账')
  await at('street', address)
  await openMenu(page, '更多')
  await click('结束筹资')
  await page.getByText('1栋1单元201说已交，还没有登记').waitFor()
  await fill(page.getByRole('dialog'), { 原因: '到期' })
  await inspect(page, 'close-said-paid')
  await send('结束筹资')
  await page.getByText('开始退还余款以前，仍可登记').waitFor()
  await inspect(page, 'closed-said-paid')
  await owner.revisit('home/index')
  await owner.tap('您家说交了，社区还没登记')
  await owner.reads('按错了，我还没交', 'closed')
  await takeCash(page, '1-1-201', { amount: '450', reference: '收据3' })
  await bookOnly((await at('community', address)).page, '收据3')
  await owner.revisit('inbox/index')
  await owner.sees('您家的出资收到了')
})

test('a lift’s row takes a yes and a no and shows 我交了, and a rounded share is booked as it came', async (t) => {
  const { units, homes } = await makeEstate(await office(), '凑整')
  const terms = { title: '均摊', cost_fen: 6 * 37_254_90, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', { unit_id: units[0].id, ...terms })
  const resident = await residentOf(homes[0].id)
  const owner = await openOwner(t, resident.openid, 'rounded')
  const { page, click, send } = await at('street', '/lifts/' + units[0].id)
  await rowOf(page, '101').getByRole('button', { name: '代记愿意' }).click()
  await page.getByRole('dialog', { name: '说愿意出 37,254.90 元' }).waitFor()
  await send('代记愿意')
  await rowOf(page, '101')
    .getByText(/于.*代记/)
    .waitFor()
  assert.match(await rowOf(page, '合计').innerText(), /^[^不]*愿意 1 /)
  await inspect(page, 'lift-yes-noted')
  await owner.revisit('lift/wish?id=' + plan.id)
  await owner.reads('社区替您家记下了，愿意出', 'noted-yes')
  await rowOf(page, '101').getByRole('button', { name: '撤回代记' }).click()
  await send('撤回代记')

  await rowOf(page, '101').getByRole('button', { name: '代记不愿意' }).click()
  await send('代记不愿意')
  await rowOf(page, '101')
    .getByText(/于.*代记/)
    .waitFor()
  await inspect(page, 'lift-decline-noted')
  await owner.revisit('inbox/index')
  await owner.tap('社区替您家记下了')
  await owner.reads('不愿意出', 'noted')
  await rowOf(page, '101').getByRole('button', { name: '撤回代记' }).click()
  await send('撤回代记')
  await rowOf(page, '101').getByText('没回答').waitFor()

  const neighbour = await residentOf(homes[1].id)
  await sign(plan, resident)
  await sign(plan, neighbour)
  const [pledge] = (await ask('GET', '/pledges', undefined, resident.token)).items
  await asClerk('POST', `/pledges/${pledge.id}/confirm`, { due_on: dayAhead(3) })
  await owner.begin('看怎么交钱', 'bill')
  await owner.tap(/^\s*我交了/)
  await owner.sees('记下了，等社区查账')
  await at('street', '/lifts/' + units[0].id)
  await rowOf(page, '101').getByText('说已交').waitFor()

  const ledger = '/funds/lift/' + plan.id
  await at('street', ledger)
  await page.getByRole('row', { name: '1栋1单元101' }).getByText('说已交').waitFor()
  await openTill(page)
  await typeDoor(page, '101')
  await page.keyboard.type('37400')
  await findEntry(page).getByLabel('确实收了 37,400 元').waitFor()
  await findEntry(page).getByLabel('金额').fill('37255')
  await findEntry(page).getByLabel('收据号').fill('收据9')
  await findEntry(page).getByText('比应出多 0.10 元，照实登记').waitFor()
  await inspect(page, 'lift-rounded')
  await page.keyboard.press('Enter')
  await findEntry(page).getByText('已登记 1栋1单元101 37,255 元').waitFor()
  const colleague = await at('community', ledger)
  await colleague.page.getByRole('checkbox', { name: /收据9$/ }).check()
  await bookOnly(colleague.page, '收据9')
  await owner.revisit('inbox/index')
  await owner.reads('您家的出资收到了', 'inbox')
  await owner.tap('您家的出资收到了')
  await owner.reads('您家多交了，应退0.10元', 'rounded')

  const [other] = (await ask('GET', '/pledges', undefined, neighbour.token)).items
  await at('street', '/funds/bank-list')
  const list = `交易日期,收入金额,对方户名,附言,流水号\n${dayAhead(0)},37300,某亲戚,${other.remit_code},${other.id}`
  await page
    .getByLabel(/^银行流水/)
    .setInputFiles({ name: '流水.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
  await click('读取')
  await page.getByText('比应出多 45.10 元，照实登记').waitFor()
  await inspect(page, 'bank-rounded')
  await click('登记 1 笔到账')
  await page.getByText('登记成功').waitFor()
})
