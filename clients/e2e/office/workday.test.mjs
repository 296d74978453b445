// A work day that the clerk enters and cancels reaches a tenant's inbox.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { thisYear } from '../dates.mjs'
import { ask, bind, makePerson } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { chooseInWorks } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('a work day is entered and cancelled, and a tenant has one message of it', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '施工')
  const tenant = await bind(makePerson(), estate.homes[0].id, 'tenant')
  const project = { estate_id: estate.id, batch_year: thisYear, override_reason: '测试' }
  const { page, dialog, click, send } = await at(
    'street',
    '/projects/' + (await call(token, 'POST', '/projects', project)).id,
  )
  async function readInbox() {
    const { items } = await ask('GET', '/inbox', undefined, tenant)
    return items.filter((m) => m.kind === 'work_day').map((m) => m.text.split(estate.name)[1])
  }

  await chooseInWorks(page, '这几天施工')
  await fill(dialog, { 哪一栋: '整个小区', 做什么: '8点至18点停水' })
  await send('告诉居民')
  assert.deepEqual(await readInbox(), ['施工：8点至18点停水'])
  await click('取消施工')
  await inspect(page, 'work-day')
  await send('确定取消并通知居民')
  assert.deepEqual(await readInbox(), ['施工取消了：原来的安排（8点至18点停水）不做了'])
})
