// A new vote opens filled in from its address, and is stored only when it is changed or published.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { openMenu, openSettings } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const valueOf = (page, label) => page.getByLabel(label).inputValue()
const listVotes = async (token, estate) =>
  (await call(token, 'GET', '/motions?page_size=200')).items.filter((m) => m.estate_id === estate.id)

async function publishUntouched({ page, click, send }) {
  await click('发布')
  await send('发布')
  await page.getByRole('heading', { name: '参与情况' }).waitFor()
}

test('no matter is preset, and an untouched willingness vote is stored only by publishing', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '起草', { floors: false })
  const desk = await at('street', '/motions/new?estate=' + estate.id)
  const { page } = desk
  assert.deepEqual([await valueOf(page, '表决事项'), await valueOf(page, '表决问题')], ['', ''])
  assert.ok(await page.getByRole('button', { name: '发布', exact: true }).isDisabled())

  const willingness = `/motions/new?estate=${estate.id}&kind=willingness`
  for (const address of [`/assemblies/new?estate=${estate.id}&template=first`, willingness]) {
    await at('street', address)
    await page.getByRole('heading', { level: 1, name: estate.name }).waitFor()
    await page.locator('option:checked', { hasText: estate.name }).waitFor({ state: 'attached' })
    await page.getByRole('link', { name: '回到小区' }).click() // leaving stores a changed form
    await page.waitForURL('**/estates/' + estate.id)
    await page.waitForLoadState('networkidle')
    assert.deepEqual(await listVotes(token, estate), [])
  }

  await at('street', willingness)
  assert.equal(await valueOf(page, '问居民的话'), '您家同意改造本小区吗？')
  assert.equal(await page.locator('main :is(input, select, textarea):visible').count(), 6)
  await inspect(page, 'vote-draft')
  await publishUntouched(desk)
  const [vote, ...others] = await listVotes(token, estate)
  assert.deepEqual([vote.kind, vote.status, others], ['willingness', 'scheduled', []])
  await page.locator('.poll-step .go', { hasText: '已张贴' }).waitFor()
  await openMenu(page, '更多')
  await inspect(page, 'vote-more')

  const doors = page.getByRole('region', { name: '1单元' }).locator('.floor')
  await doors.first().waitFor()
  const rows = await doors.allInnerTexts()
  assert.deepEqual(
    rows.map((row) => row.match(/\d+/g).join()),
    ['301,302', '201,202', '101,102'],
    'without floors the doors stand by their numbers',
  )
})

test('a vote on a scheme takes its words, is tied to it, and is opened again in place of a second', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '方案')
  const { id } = await call(token, 'POST', '/schemes', {
    scope: { type: 'estate', id: estate.id },
    title: '屋面改造方案',
    contents: [{ code: 'roof', estimate_fen: 100_000 }],
  })
  await call(token, 'POST', `/schemes/${id}/publish`)
  const desk = await at('street', '/motions/new?estate=' + estate.id)
  const { page } = desk
  assert.equal(await valueOf(page, '标题'), '关于屋面改造方案的表决')
  await page.getByLabel('表决事项').selectOption('rules')
  assert.equal(await page.getByLabel('全文').inputValue(), '')
  await page.getByLabel('表决事项').selectOption('scheme')
  await openSettings(page)
  await page.getByLabel('票箱地点').fill('门卫室')
  await page.getByText('已保存').waitFor()

  await at('street', '/motions/new?scheme=' + id)
  await page.waitForURL(/draft/)
  await publishUntouched(desk)
  const [vote, ...others] = await listVotes(token, estate)
  assert.equal((await call(token, 'GET', '/schemes/' + id)).motion_id, vote.id)
  assert.deepEqual([vote.ballot_box, vote.question, others], ['门卫室', '您同意这个改造方案吗？', []])
  assert.match(vote.text, /是否同意上述方案（第 1 版）/)
})

test('a vote and an assembly count parking spaces once they are ticked', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '车位')
  const space = { building: '1栋', unit: '1单元', room: '车位1', use: 'parking', area_m2: 12.5 }
  await call(token, 'POST', `/estates/${estate.id}/properties`, {
    ...space,
    reason: '补登车位',
    owners: [{ name: '测试丙' }],
  })
  for (const address of ['/motions/new?estate=', '/assemblies/new?template=company&estate=']) {
    const { page, click } = await at('street', address + estate.id)
    if (address.startsWith('/motions')) await page.getByLabel('表决事项').selectOption('rules')
    await click('保存草稿')
    await page.getByText('业主名册 12 户').waitFor()
    await openSettings(page)
    await page.getByLabel('车位也计入名册').check()
    await page.getByText('业主名册 13 户').waitFor()
    await inspect(page, 'vote-parking' + address.slice(1, 7))
  }
})

test('a clerk’s menu has five entries, and a vote belongs to 小区', async () => {
  const { page } = await at('street', '/motions/new')
  const menu = page.getByRole('navigation', { name: '主菜单' })
  await menu.locator('.on', { hasText: '小区' }).waitFor()
  const entries = (await menu.locator('a, button').allInnerTexts()).map((words) => words.replace(/[\d\s]/g, ''))
  assert.deepEqual(entries, ['今日待办', '小区', '投诉', '公告公示', '资金', '更多'])
})
