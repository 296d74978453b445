// The console says how a vote's messages reached its voters.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { newEstate, shed } from '../phone/vote-news.mjs'
import { ask, bind, makePerson } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'

const at = deskOf('street')

test('of three voters WeChat reaches one, one has only the inbox, and one nothing', { timeout: 90_000 }, async () => {
  const { publish, owner, homes } = await newEstate()
  const results = { 'standin-motion-opened': 'accept' }
  await ask('POST', '/_standin/subscribe', { openid: owner.openid, results })
  await ask('POST', '/me/subscriptions', { results }, owner.token)
  await bind(makePerson(), homes[1].id)
  const { id } = await publish(shed, 0)
  while (!(await ask('GET', '/inbox', undefined, owner.token)).items.some((m) => m.about.id === id)) await sleep(200)

  const { dialog, click } = await at('street', `/motions/${id}?tab=reach`)
  await click('提醒未投')
  const cells = dialog.getByRole('row', { name: '自动通知' }).getByRole('cell')
  await cells.first().waitFor()
  assert.deepEqual(await cells.allInnerTexts(), ['自动通知', '1', '0', '1', '1'])
})
