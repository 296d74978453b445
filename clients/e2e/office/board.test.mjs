// The board: its stages filter it, its figures lead on, and a phone shows it as cards.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { findSideways } from '../sideways.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { download, inspect } from './tasks.mjs'

const at = deskOf('street', 'county')
const readRows = async (query = '') => (await call(await logIn('street'), 'GET', '/board' + query)).items
const rowOf = (page, { name }) => page.getByRole('row').filter({ has: page.getByText(name, { exact: true }) })

test('a stage filters the board, and a figure leads to its vote, ledger or cases', async () => {
  const rows = await readRows()
  const { page } = await at('street', '/estates')
  const voting = rows.find((row) => row.consent?.at_risk)
  await rowOf(page, voting)
    .getByRole('link', { name: `参与 ${voting.bar.participating}` })
    .click()
  await page.waitForURL(/#\/motions\/\w+/)
  await page.goBack()

  const late = rows.find((row) => row.overdue_cases)
  await rowOf(page, late).getByRole('link', { name: '件投诉超期' }).click()
  await page.getByText('只看' + late.name).waitFor()
  assert.equal(await page.locator('.pick-list > li').count(), late.overdue_cases)
  await page.goBack()

  const building = await readRows('?stage=works')
  await page.getByRole('button', { name: `施工 ${building.length}` }).click()
  await page.locator('tbody tr').nth(building.length).waitFor({ state: 'detached' })
  const paying = building.find((row) => row.paid_bp)
  await rowOf(page, paying).locator('.paid a').click()
  await page.waitForURL('**/#/estates/' + paying.estate_id)
  await page.goBack()
  await page.getByRole('button', { name: '施工', pressed: true }).waitFor()
  await download(page, '打印进展表')
  await download(page, '下载 Excel')
})

test('each count above the board filters it, and the print has the same counts', async () => {
  const rows = await readRows()
  const { page } = await at('street', '/estates')
  const counts = page.getByRole('group', { name: '按居民同意筛选' })
  const printed = (await download(page, '打印进展表')).replace(/\s/g, '')
  const groups = {
    scheme_passed: '表决通过',
    willingness_passed: '意愿通过',
    not_passed: '未通过',
    running: '进行中',
    not_asked: '尚无结论',
    stopped: '已终止',
  }
  for (const [group, words] of Object.entries(groups)) {
    const counted = rows.filter((row) => row.consent_group === group)
    await counts.getByRole('button', { name: `${counted.length} 个 ${words}`, exact: true }).click()
    await page.getByRole('heading', { name: `的 ${counted.length} 个小区（${words}）` }).waitFor()
    for (const row of rows) await rowOf(page, row).waitFor({ state: counted.includes(row) ? 'visible' : 'detached' })
    assert.ok(printed.includes(`${words}${counted.length}个`), printed)
  }
  await page.getByRole('button', { name: `全部 ${rows.length}` }).click()
  await page
    .locator('tbody tr')
    .nth(rows.length - 1)
    .waitFor()
  await inspect(page, 'board-counts')
})

test('the board shows each estate’s yuan and their sums, and the print has the same', async () => {
  const rows = await readRows()
  const { page } = await at('street', '/estates')
  const printed = (await download(page, '打印进展表')).replace(/\s/g, '')
  const yuan = (fen) => (fen / 100).toLocaleString('en', { minimumFractionDigits: fen % 100 ? 2 : 0 })
  const read = async (part) => (await part.innerText()).replace(/\s/g, '')
  const tile = await read(page.getByRole('region', { name: '居民出资' }))
  const lifts = rows.reduce((n, row) => n + (row.lifts ?? 0), 0)
  for (const [field, name] of Object.entries({ money: '小区改造', lift_money: `加装电梯${lifts}部` })) {
    const sum = (part) => yuan(rows.reduce((fen, row) => fen + (row[field]?.[part] ?? 0), 0))
    assert.ok(tile.includes(name + sum('asked_fen') + sum('received_fen') + sum('open_fen')), tile)
    assert.ok(printed.includes(sum('asked_fen')) && printed.includes(sum('received_fen')), printed)
  }
  const paying = rows.find((row) => row.money?.open_fen)
  const { asked_fen: asked, received_fen: received, open_fen: open } = paying.money
  const cell = await read(rowOf(page, paying).locator('.paid'))
  assert.ok(cell.startsWith(`已收${yuan(received)}/${yuan(asked)}元还差${yuan(open)}`), cell)
  const overpaid = rows.reduce((fen, row) => fen + (row.lift_money?.overpaid_fen ?? 0), 0)
  assert.ok(overpaid && tile.includes(`多交${yuan(overpaid)}元`), tile)
  const rated = rows.find((row) => row.satisfaction?.valid)
  const { satisfied_percent: percent, satisfied, valid } = rated.satisfaction
  assert.equal(await read(rowOf(page, rated).locator('.rate')), `${percent}%${satisfied}/${valid}户`)
  assert.ok(printed.includes(`${satisfied}/${valid}户`), printed)
})

test('the county reads both tables, and is led only to votes and projects', async () => {
  for (const address of ['/estates', '/lifts']) {
    const { page } = await at('county', address)
    await page.locator('tbody a').first().waitFor()
    for (const link of await page.locator('tbody a').all()) {
      assert.match(await link.getAttribute('href'), /#\/(motions|projects)\/\w+$/)
    }
    await inspect(page, 'board-county-' + address.slice(1))
  }
})

test('on a phone, consent is one tap from the log-in, and nothing scrolls sideways', async (t) => {
  const { page, browser, seen } = await open({ width: 390, height: 760 }, { hasTouch: true, isMobile: true })
  t.after(() => browser.close())
  const voting = (await readRows()).find((row) => row.consent)
  await page.goto(BASE + '/office/')
  await page.getByLabel('用户名').fill('demo-street')
  await page.getByLabel('密码').fill('Gong-Di-2026')
  await page.getByRole('button', { name: '登录', exact: true }).tap()
  await page.waitForURL(/#\/today/)
  await page.locator('.nav').getByRole('link', { name: '小区', exact: true }).tap()
  await rowOf(page, voting).getByText(`/${voting.bar.roll} 户`).waitFor()
  assert.deepEqual(await page.evaluate(findSideways), [])
  await page.getByLabel('阶段', { exact: true }).selectOption('not_eligible')
  await rowOf(page, voting).waitFor({ state: 'detached' })
  await page.getByRole('link', { name: /^电梯 \d/ }).tap()
  await page.getByText('通过', { exact: true }).first().waitFor()
  assert.deepEqual(await page.evaluate(findSideways), [])
  assert.deepEqual(seen.errors, [])
})
