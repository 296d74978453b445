// What a clerk sees and sends while the mini-program is not yet released.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, office, openMotion } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'

const at = deskOf('street')
const setReleased = async (released) =>
  ask('PUT', '/staff/system/mini-program-release', { appid: 'wx-demo', released }, await office('admin'))

test('the print dialog warns, and the text for a chat group has no link', async (t) => {
  const { id } = await openMotion()
  const readLink = async () => (await ask('GET', `/staff/motions/${id}/kit`, undefined, await office())).link
  const { page, dialog } = await at('street', `/motions/${id}`)
  assert.match(await readLink(), /wxaurl/)
  t.after(() => setReleased(true))
  await setReleased(false)
  await choose(page, '打印', '打印表决票')
  await dialog.getByText('小程序尚未发布').waitFor()
  assert.equal(await readLink(), '')
  assert.ok((await ask('GET', '/_demo/logins')).staff.length, "the demo's log-ins outlast the change")
})
