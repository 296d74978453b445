// An administrator gives an account another post, and takes that back.
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { fill, inspect } from './tasks.mjs'

const at = deskOf('admin')

test('an account is edited after a preview, and the edit is taken back', async () => {
  const { page, dialog, click, send } = await at('admin', '/accounts')
  const username = 'moved-' + Date.now()
  await click('新建账号')
  await fill(dialog, { 姓名: '测试调岗', 用户名: username, 岗位: '网格员', 第一次登录的密码: 'Diao-Gang-2026' })
  await fill(dialog, { 辖区: '临江社区' })
  await send('新建')
  await click('修改：' + username)
  await fill(dialog, { 岗位: '社区', 理由: '调到社区工作' })
  await click('查看影响')
  await dialog.getByText('岗位由“网格员”改为“社区”').waitFor()
  await inspect(page, 'account-edit')
  await send('确认')
  await page.getByRole('row', { name: username + ' 社区' }).waitFor()
  await page.getByRole('button', { name: /^撤回/ }).first().click()
  await fill(dialog, { 理由: '改错了人' })
  await click('查看影响')
  await send('确认')
  await page.getByRole('row', { name: username + ' 网格员' }).waitFor()
  await inspect(page, 'account-history')
})
