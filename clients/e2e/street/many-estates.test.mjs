// A street ticks thirty small estates on the board, and acts once for all of them.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { BASE } from '../browser.mjs'
import { dayAhead, thisYear, today } from '../dates.mjs'
import { openOwner } from '../install/owner.mjs'
import { deskOf } from '../office/desk.mjs'
import { chooseInWorks } from '../office/menus.mjs'
import { download, fill, inspect } from '../office/tasks.mjs'
import { asClerk, residentOf } from '../phone/renewal-world.mjs'
import { office } from '../phone/world.mjs'

const at = deskOf('street')
const NAMES = Array.from({ length: 30 }, (_, i) => `河东${i + 11}号院`)
const communityOf = (name) => (NAMES.indexOf(name) % 2 ? '石岭社区' : '临江社区')
const BOARD = '/estates?zone=河东片区'

async function upload(path, lines) {
  const body = new FormData()
  body.append('file', new Blob([lines.join('\n')]), '表.csv')
  const answer = await fetch(BASE + '/api/v1/staff' + path, {
    method: 'POST',
    headers: { Authorization: 'Bearer ' + (await office()) },
    body,
  })
  assert.ok(answer.ok, await answer.text())
}

const barOf = (page) => page.getByRole('region', { name: '批量办理' })

const listOf = async (path) =>
  (await asClerk('GET', path + '?page_size=200')).items.filter((one) => one.title.startsWith('河东'))

/** Presses a button that prints, and returns the file's pages without white space. */
async function printPages(page, name) {
  const button = page.getByRole('button', { name, exact: true })
  await button.waitFor({ timeout: 60_000 })
  const [file] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), button.click()])
  const pages = execFileSync('pdftotext', [await file.path(), '-'])
    .toString()
    .split('\f')
  return pages.map((text) => text.replace(/\s/g, '')).filter(Boolean)
}

/** Opens the zone's board, with the patience that thirty estates need on a busy machine. */
async function openBoard(address = BOARD) {
  const desk = await at('street', address)
  desk.page.setDefaultTimeout(60_000)
  return desk
}

test('a ledger with one number for thirty estates makes a zone, whose sum counts once', async () => {
  const homes = NAMES.flatMap((name) =>
    [101, 201, 301].map((room) => `${name},${communityOf(name)},1栋,1单元,${room},80,测试甲`),
  )
  await upload('/roster-imports', ['小区,社区,楼栋,单元,房号,面积,产权人', ...homes])
  const { page, dialog, click, send } = await at('street', '/projects')
  const ledger = [
    '项目编号,项目名称,小区,年度,总投资（万元）',
    ...NAMES.map((name, i) => `HD-1,河东片区,${name},${thisYear},${i ? '' : 900}`),
  ]
  await click('导入台账')
  await dialog
    .locator('[type=file]')
    .setInputFiles({ name: '台账.csv', mimeType: 'text/csv', buffer: Buffer.from(ledger.join('\n')) })
  await dialog.locator('.go').click()
  await dialog.getByText('9,000,000.00 元按 30 个小区共用录入').waitFor()
  await inspect(page, 'zone-import')
  await dialog.locator('.go').click()
  await page.getByRole('row', { name: '河东片区' }).getByRole('link').first().waitFor()
  await at('street', '/projects')
  await page.getByRole('link', { name: '河东片区' }).first().click()
  await chooseInWorks(page, '片区')
  await fill(dialog, { 中央: '900万' })
  await inspect(page, 'zone-form')
  await send('保存')
  await page
    .getByRole('region', { name: '片区' })
    .getByText(/中央.* 9,000,000.00 元/)
    .waitFor()
  await inspect(page, 'zone-project')
})

test('a willingness vote is published and printed for thirty estates in at most 9 clicks', async (t) => {
  const { page, dialog, click } = await openBoard('/today')
  await page.evaluate(() => {
    globalThis.clicks = 2 // for the choice in a list, which a test makes without the mouse
    globalThis.addEventListener('pointerdown', () => globalThis.clicks++, true)
  })
  await page.locator('.nav').getByRole('link', { name: '小区', exact: true }).click()
  await page.getByLabel('片区', { exact: true }).selectOption('河东片区')
  await page.getByRole('button', { name: '全部 30' }).waitFor()
  await page.getByLabel('全选本页').check()
  await inspect(page, 'batch-ticked')
  await click('发起意愿征询 30')
  await dialog.getByLabel('开始').fill(dayAhead(-1) + 'T09:00')
  await inspect(page, 'batch-form')
  await click('下一步')
  await dialog.getByText('可发布 30 个').waitFor()
  await inspect(page, 'batch-before')
  await click('发布 30 个小区')
  const notices = await printPages(page, '打印公告')
  await page.getByRole('dialog', { name: '打印公告' }).waitFor({ state: 'detached' })
  await inspect(page, 'batch-after')
  const ballots = await printPages(page, '打印征询表')
  const clicks = await page.evaluate(() => globalThis.clicks)
  assert.ok(clicks <= 9, `${clicks} clicks`)

  for (const name of NAMES) {
    const notice = notices.filter((text) => text.includes(name)).join()
    assert.ok(notice.includes(communityOf(name) + '居民委员会办公室'), notice)
    assert.equal(ballots.join().split(name + '改造意愿征询表').length - 1, 3, name)
  }
  assert.equal(ballots.length, (3 * NAMES.length) / 2)
  const votes = await listOf('/motions')
  assert.deepEqual(
    votes.map((m) => [m.status, m.roll.heads]),
    NAMES.map(() => ['open', 3]),
  )
  const [home] = (await asClerk('GET', '/properties?estate_id=' + votes[0].scope.id)).items
  const owner = await openOwner(t, (await residentOf(home.id)).openid, 'batch')
  await owner.begin('去投票', 'vote')
  await owner.sees('您家同意改造本小区吗')

  await openBoard()
  await page.getByLabel('全选本页').check()
  await page.getByRole('button', { name: '已张贴 30' }).waitFor()
  assert.equal(await page.getByRole('button', { name: '发起意愿征询' }).count(), 0)
})

test('one estate that fails stops no other, and trying again doubles nothing', async () => {
  const { page, dialog, click } = await openBoard()
  for (const name of NAMES.slice(0, 4)) await page.getByLabel('选择' + name).check()
  await barOf(page).getByRole('button', { name: '更多' }).click()
  await click('发通知')
  await page.getByRole('heading', { name: '发通知：4 个小区' }).waitFor()
  await fill(page, { 标题: '【小区】清理楼道', 正文: '请【小区】的住户收好楼道里的东西。' })
  await inspect(page, 'batch-notice')
  await click('下一步')
  let sent = 0
  await page.route('**/notices/*/publish', async (route) => {
    if (++sent > 2) return route.continue()
    if (sent === 2) await route.fetch() // this one arrives, and its answer is lost
    return route.abort()
  })
  await click('发布 4 个小区')
  await dialog.getByText('已完成 2 个，未办成 2 个').waitFor()
  await inspect(page, 'batch-failed')
  await click('重试 2 个')
  await dialog.getByText('已经发布过同样的通知').waitFor()
  await click('发布 1 个小区')
  assert.match((await printPages(page, '打印最新通知'))[0], /请河东11号院的住户/)
  const notices = (await listOf('/notices')).map((n) => n.title + n.status).sort()
  assert.deepEqual(
    notices,
    NAMES.slice(0, 4).map((name) => name + '清理楼道published'),
  )
})

test('each estate has its own result, posted and printed at once', async () => {
  const votes = await listOf('/motions')
  for (const [i, choice] of ['agree', 'oppose'].entries()) {
    const path = '/motions/' + votes.find((m) => m.scope.label === NAMES[i]).id
    for (const { voter_id } of (await asClerk('GET', path + '/voters')).items)
      await asClerk('PUT', `${path}/ballots/${voter_id}`, { channel: 'paper', choice, signed_on: today })
    await asClerk('POST', path + '/close', { reason: '收齐了' })
  }
  const { page, dialog, click } = await openBoard()
  await page.getByRole('row', { name: NAMES[0] }).getByText('同意 3/3 户').waitFor()
  for (const name of NAMES.slice(0, 3)) await page.getByLabel('选择' + name).check()
  for (const name of ['公示结果 2', '公示 2 个小区', '关闭']) await click(name)
  await barOf(page).getByRole('button', { name: '公示结果' }).waitFor({ state: 'detached' })
  await click('打印')
  assert.deepEqual(
    (await printPages(page, '打印结果'))
      .filter((text) => text.includes('征询结果'))
      .map((text) => text.includes('未通过')),
    [false, true],
  )
  await dialog.getByText('跳过 1 个').waitFor()
  await click('关闭')
  assert.match(await download(page, '打印进展表'), /合计（30个）\s+90/)
})

test("one estate's vote is the model for another, with a questionnaire", async () => {
  const { page, dialog, click } = await openBoard()
  await page.getByLabel('选择' + NAMES[1]).check()
  await click('发起意愿征询 1')
  await fill(dialog, { 文字和日期: NAMES[2], 附入户调查问卷: true })
  for (const name of ['下一步', '发布 1 个小区']) await click(name)
  const text = (await printPages(page, '打印征询表')).join()
  assert.match(text, /河东12号院改造意愿征询.*出资/)
  assert.doesNotMatch(text, /13号院|临江社区/)
})
