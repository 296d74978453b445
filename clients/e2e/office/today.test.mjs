import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('estates with the same next step are one row, which opens to all of them', async () => {
  const token = await logIn('street')
  const findings = [{ aspect: 'worn', answer: 'yes', words: '外墙脱落' }]
  const names = []
  for (const prefix of ['待办甲', '待办乙', '待办丙', '待办丁', '待办戊']) {
    const { id, name } = await makeEstate(token, prefix)
    await call(token, 'PUT', `/estates/${id}/findings`, { findings })
    names.push(name)
  }
  const { page, dialog, click } = await at('street', '/today')
  const group = page.getByRole('region', { name: '小区改造' })
  const { places } = (await call(token, 'GET', '/todo')).items.find((job) => job.code === 'next_steps')
  const count = places.filter((place) => !place.street_only).length
  await group.getByRole('heading', { name: `${count} 项` }).waitFor()
  assert.equal(await group.getByRole('link', { name: '去办理：摸底排查' }).count(), 0)
  await inspect(page, 'today')

  await click('展开：摸底排查')
  for (const name of names) await group.getByRole('row', { name }).getByRole('link').waitFor()
  await inspect(page, 'today-open')
  await group.getByRole('row', { name: names[0] }).getByRole('link').click()
  await dialog.getByLabel('排查依据').waitFor()
})

test('the street’s own work comes first, and its places and deadlines name their cases', async () => {
  const token = await logIn('street')
  const { items, soon } = await call(token, 'GET', '/todo')
  const { page } = await at('street', '/today')
  const own = page.getByRole('region', { name: '须街道办理' })
  await own.getByRole('link', { name: '去办理：投诉待办理' }).waitFor()
  const headings = await page.locator('.stack > section > h2').allInnerTexts()
  const first = headings.find((heading) => !heading.includes('可能有险情'))
  assert.match(first, /^\s*须街道办理/)
  assert.equal(await own.getByRole('link', { name: '去办理：纸质票待复核' }).count(), 0)

  const { estate, building, count, label } = items
    .filter((job) => job.group === 'complaints' && new Set(job.places.map((place) => place.estate)).size === 1)
    .flatMap((job) => job.places)
    .find((place) => place.building)
  await page.getByRole('row', { name: new RegExp(`${label}.*${estate}.*${building} ${count} 件`) }).waitFor()

  assert.ok(soon.some((deadline) => deadline.type === 'complaint'))
  await page.getByRole('listitem').filter({ hasText: '办结期限' }).first().getByRole('link').click()
  await page.waitForURL(/#\/complaints/)
})
