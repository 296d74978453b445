// Turnout, outcome, owners and the result for the wall, without opening each vote or home.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, inspect, makeEstate, passMotion } from './tasks.mjs'

const at = deskOf('street')

test('consent is seen at a glance, and the result is one page', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '一览')
  await passMotion(token, estate.units[0], estate.homes.slice(0, 4), 'ordinary', 'rules')
  await call(token, 'POST', '/complaints', {
    text: '楼道水管漏水',
    estate_id: estate.id,
  })
  const figures = /4 \/ 6 户 · 66\.66%[^]*\s通过\s+同意 100\.00%/

  const { page } = await at('street', '/motions')
  assert.match(await page.getByRole('row', { name: estate.name }).innerText(), figures)

  await at('street', '/homes?estate=' + estate.id)
  assert.match(await page.getByRole('row', { name: '1单元101' }).innerText(), /测\*甲、测\*乙[^]*产权人/)
  assert.match(await page.getByRole('row', { name: '2单元101' }).innerText(), /未绑定/)

  await at('street', '/estates/' + estate.id)
  const votes = page.getByRole('region', { name: '办过的事' })
  await votes.getByRole('button', { name: '全部 1 件' }).click()
  assert.match(await votes.innerText(), /通过：6 户业主中 4 户参与，4 户同意/)
  await page.getByRole('region', { name: '同时在办' }).getByRole('link', { name: '楼道水管漏水' }).waitFor()
  await inspect(page, 'estate-affairs')

  await votes.getByRole('link').click()
  await page.locator(`.crumb a[href$="/estates/${estate.id}"]`).waitFor()
  await openMenu(page, '打印')
  assert.match(await download(page, '打印结果公告'), /表决结果：通过[^]*盖章处[^]*第1页\/共1页\s*$/)
  await openMenu(page, '更多')
  assert.match(await download(page, '下载公告附件'), /全部投完/)

  await page.reload()
  const { total, items } = await call(await logIn('street'), 'GET', '/todo')
  const doors = items.find((item) => item.code === 'doors').count
  assert.equal(
    await page
      .getByRole('link', { name: /^今日待办/ })
      .locator('em')
      .innerText(),
    String(total - doors),
  )
})

test('the demo has an estate in each stage', async () => {
  const token = await logIn('street')
  const stages = new Set()
  for (const { id } of (await call(token, 'GET', '/estates?page_size=200')).items) {
    stages.add((await call(token, 'GET', `/estates/${id}/way`)).stage)
  }
  assert.equal(stages.size, 11, [...stages].join())
  const [built] = (await call(token, 'GET', '/estates?q=纺织厂宿舍')).items
  const { page } = await at('street', '/estates/' + built.id)
  await page.locator('[aria-current=step]', { hasText: /施工\s+已完成 \d/ }).waitFor()
  await inspect(page, 'estate-works')
})

test("each list of cases that the day's work opens is named by its tab", async () => {
  for (const [list, name] of Object.entries({ due_today: '今日到期', overdue: '超期', danger: '险情' })) {
    const { page } = await at('street', '/complaints?list=' + list)
    assert.equal(await page.locator('.tabs [aria-pressed=true]').first().innerText(), name)
  }
})
