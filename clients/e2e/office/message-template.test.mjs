// An administrator chooses the template of WeChat's reminders, without the server's settings file.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as pause } from 'node:timers/promises'
import { OURS } from '../calls.mjs'
import { answeredCase, ask, office, openMotion, ownerBound } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'

const at = deskOf('admin')
const rowOf = (page) => page.getByRole('row').filter({ hasText: '消息模板' })

test('the chosen template carries a message as its sample showed', { timeout: 180_000 }, async (t) => {
  t.after(async () => ask('PUT', '/staff/system/message-template', { template_id: '' }, await office('admin')))
  const { page, dialog, click, send } = await at('admin', '/system')
  await click('选择模板')
  const sample = dialog.getByRole('region', { name: '示例：答复居民' })
  await sample.getByText('社区事务提醒').waitFor()
  await sample.getByText('您反映的事有答复了').waitFor()
  assert.ok(await dialog.getByRole('option', { name: '缴费成功通知（没有能写消息内容的栏目）' }).isDisabled())

  await dialog.getByLabel('发布单位').fill('第1社区')
  await click('保存')
  await dialog.getByText('不含数字').nth(1).waitFor()
  await savePicture(page, 'template-refused')
  await dialog.getByLabel('发布单位').fill('临江社区')
  await sample.getByText('临江社区').waitFor()
  await send('保存')
  await rowOf(page).getByText('全部提醒使用模板“社区事务提醒”').waitFor()

  const { openid, token } = await ownerBound((await openMotion()).id)
  const results = { 'standin-community': 'accept' }
  await ask('POST', '/_standin/subscribe', { openid, results })
  await ask('POST', '/me/subscriptions', { results }, token)
  const { id } = await answeredCase(token)
  let sent
  while (!sent) {
    await pause(300, null, { signal: t.signal })
    const all = await ask('GET', `/_standin/messages?openid=${openid}&template=standin-community`)
    sent = all.find((message) => message.errcode === 0 && message.page.includes(id))
  }
  assert.equal(sent.data.name7.value, '临江社区')
  assert.match(sent.data.thing5.value, /^您反映的事/)

  await click('选择模板')
  await sample.getByText('临江社区').waitFor()
  await savePicture(page, 'template-chosen')
  await dialog.getByLabel('全部微信提醒使用的模板').selectOption('standin-motion-opened')
  for (const words of ['居民须重新同意', '只能收到一条', '会显示消息的时间']) await dialog.getByText(words).waitFor()
  await savePicture(page, 'template-other')
  await dialog.getByLabel('全部微信提醒使用的模板').selectOption('none')
  await send('保存')
  await rowOf(page).getByText('社区事务提醒').waitFor({ state: 'detached' })
})

test('a refusal by WeChat and an account without templates say what to do', async (t) => {
  const { page, dialog, click } = await at('admin', '/system')
  t.after(() => page.unrouteAll())
  await ask('POST', '/_standin/faults', { path: '/wxaapi/newtmpl/gettemplate', errcode: 40164, times: 1 })
  await click('选择模板')
  await dialog.getByText('白名单').waitFor()
  await savePicture(page, 'template-failed')
  await page.route('**/message-templates', (route) => route.fulfill({ ...OURS, json: { items: [], total: 0 } }), {
    times: 1,
  })
  await click('重新读取')
  await dialog.getByText('还没有可用的模板').waitFor()
  await click('重新读取')
  await dialog.getByText('示例：投票提醒').waitFor()
  await click('返回')
})

test('the settings file leaves nothing to choose', async (t) => {
  const { page, click } = await at('admin', '/system')
  t.after(() => page.unrouteAll())
  await page.route('**/system/status', async (route) => {
    const status = await (await route.fetch()).json()
    await route.fulfill({ ...OURS, json: { ...status, templates_fixed: true } })
  })
  await click('重新检测')
  await rowOf(page).getByText('由配置文件指定').waitFor()
  assert.equal(await rowOf(page).getByRole('button').count(), 0)
})
