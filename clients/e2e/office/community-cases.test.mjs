// A community merges five reports of one drain, and the street's 今日待办 has each case once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { takeStep } from '../county/steps.mjs'
import { ask, office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const street = await office()
const estate = await makeEstate(street, '榕树')
const at = deskOf('street', 'community')

const takeCall = (text, more = {}) => ask('POST', '/staff/complaints', { text, estate_id: estate.id, ...more }, street)

test('the community tells its own cases from the street’s, merges five and undoes one', async () => {
  const drains = []
  for (const floor of ['一', '二', '三', '四', '五']) drains.push(await takeCall(floor + '楼下水道堵了'))
  const given = await takeCall('楼道堆了杂物')
  await ask('POST', `/staff/complaints/${given.id}/accept`, { text: '已受理' }, street)
  await ask('POST', `/staff/complaints/${given.id}/assign`, { text: '请办理', department: 'community' }, street)
  const danger = await takeCall('燃气管漏气', { danger: 'gas' })

  const { page, click } = await at('community', `/complaints/${drains[0].id}?estate_id=${estate.id}`)
  const list = page.locator('.pick-list')
  await list.getByText('五楼下水道堵了').waitFor()
  assert.match(await list.innerText(), /^街道交给社区办理的\s+楼道堆了杂物[^]+街道尚未派单，社区可以直接答复\s+一楼/)
  await page.getByText('这一件在街道的待办里').waitFor()
  await inspect(page, 'community-list')

  await click('合并同一件事')
  for (const { number } of drains.slice(1)) await page.getByLabel(number).first().check()
  assert.equal(await page.getByLabel(danger.number).count(), 0)
  await inspect(page, 'community-merge')
  await click('合并这 5 件')
  await page.getByText(`${drains[4].number} 已并入 ${drains[0].number}`).waitFor()
  await click('关闭')
  await list.getByText('五楼下水道堵了').waitFor({ state: 'detached' })

  await page.getByRole('link', { name: '并入本件的 ' + drains[4].number }).click()
  await page.getByRole('link', { name: '已并入 ' + drains[0].number }).waitFor()
  await takeStep(page, '撤销并案', { 撤销的理由: '是另一根管子' })
  await list.getByText('五楼下水道堵了').waitFor()
})

test('the rows of the street’s 今日待办 add up to its cases', async () => {
  await takeCall('电梯里困了人', { danger: 'lift' }) // it waits for the street, and is due in two hours
  const ids = new Set()
  for (const list of ['mine', 'due_today', 'overdue', 'untold', 'unchecked']) {
    const { items } = await ask('GET', `/staff/complaints?page_size=200&list=${list}`, undefined, street)
    for (const { id } of items) {
      if (list === 'unchecked')
        ids.delete(id) // these have a card of their own
      else ids.add(id)
    }
  }
  const { page } = await at('street', '/today')
  const rows = page.getByRole('row').filter({ has: page.getByRole('link', { name: /^去办理：投诉/ }) })
  await rows.first().waitFor()
  const counts = await rows.locator('td.n b').allInnerTexts()
  assert.equal(
    counts.reduce((sum, count) => sum + Number(count), 0),
    ids.size,
  )
  await inspect(page, 'director-today')
})
