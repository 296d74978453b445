// SMS from the administrator's setup to the receipts, against the demo's stand-in.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('admin', 'street')
const readStandIn = async (path) => (await fetch(`${BASE}/_sms/${path}`)).json()
const setBalance = async (parts) =>
  assert.ok((await fetch(BASE + '/_sms/balance', { method: 'POST', body: JSON.stringify({ parts }) })).ok)

async function publishVote(token, name, phones) {
  const estate = await makeEstate(token, name, { phones })
  const { id } = await call(token, 'POST', '/motions', {
    scope: { type: 'estate', id: estate.id },
    kind: 'willingness',
    title: '老旧小区改造意愿征询',
    text: '是否愿意？',
    opens_at: inDays(-0.01),
    closes_at: inDays(9),
  })
  await call(token, 'POST', `/motions/${id}/publish`)
  return id
}

async function openSetup() {
  const desk = await at('admin', '/system')
  await desk.click('短信接入')
  await desk.dialog.getByText('照此填写').waitFor()
  return desk
}

test('the administrator sets SMS up, corrects the sign name, tests and enables it', async () => {
  const { account, templates } = await readStandIn('')
  const { page, dialog, click } = await openSetup()
  assert.deepEqual(await dialog.locator('.filing').allTextContents(), [
    templates[1001],
    templates[1002],
    templates[1003],
  ])
  await dialog.getByText('签名实名制报备').waitFor()
  await click('填写设置')
  await fill(dialog, {
    SecretId: account.SecretID,
    SecretKey: account.SecretKey,
    '应用 ID': account.AppID,
    短信签名: '鼓场',
    表决通知模板: '1001',
    投票提醒模板: '1002',
  })
  await inspect(page, 'sms-settings')
  await click('保存')
  await fill(dialog, { 手机号: '19905450099' })
  await click('发送两条测试短信')
  await dialog.getByText('短信签名有误').waitFor()
  assert.ok(await dialog.getByRole('button', { name: '启用' }).isDisabled())

  await click('填写设置')
  assert.equal(await dialog.getByLabel('SecretKey').inputValue(), '')
  await fill(dialog, { 短信签名: account.SignName, 录入告知模板: '1003' })
  await click('保存')
  await fill(dialog, { 第三条: '19905450098' })
  await click('发送三条测试短信')
  await dialog.getByText('逐字相同').waitFor()
  const sent = await readStandIn('sent')
  assert.equal(sent.length, 3)
  for (const { text } of sent) await dialog.getByText(text, { exact: true }).waitFor()
  await inspect(page, 'sms-setup')
  await click('已收到且内容一致，启用')
  await page.getByText('已启用腾讯云短信').waitFor()
})

test('a clerk confirms a notice, resumes it after an empty balance and reads the receipts', async () => {
  const token = await logIn('street')
  const phones = ['19905450001', '19905450002', '19905450002', '19905450003', '0857-7000000']
  const id = await publishVote(token, '短信', phones)
  const { page, dialog, click } = await at('street', `/motions/${id}?tab=reach`)
  await click('短信发送表决通知')
  await dialog.getByText('最多 6 个字，现有 10 个字').first().waitFor()
  const confirm = dialog.getByRole('button', { name: '确认发送' })
  assert.ok(await confirm.isDisabled())
  await inspect(page, 'sms-too-long')
  await fill(dialog, { 小区名称: '短信小区', 事项名称: '改造意愿' })
  await dialog.getByText('发送 3 个号码，预计计费 3 条').waitFor()

  const [{ voter_id }] = (await call(token, 'GET', `/motions/${id}/voters`)).items
  await call(token, 'PUT', `/motions/${id}/ballots/${voter_id}`, {
    channel: 'paper',
    choice: 'agree',
    signed_on: today,
  })
  await confirm.dblclick()
  await dialog.getByText('本次未发送，请重新核对').waitFor()
  await dialog.getByText('已参与 1 户，只有固定电话 1 户，无号码 7 户').waitFor()
  await inspect(page, 'sms-preview')
  const text = await dialog.locator('.sms-text').textContent()
  await page.getByText('录入纸质票后自动发送').waitFor()
  await page.getByText(/已(受理|接收) 1/).waitFor() // or it would use up the balance below
  await setBalance(1)
  await confirm.click()
  await page.getByText('短信余额不足').waitFor()
  await inspect(page, 'sms-stopped')
  await (await at('admin', '/system')).page.getByText('1 条短信暂停发送').first().waitFor()

  await setBalance(100)
  await click('继续发送')
  await page.getByText('已接收 2').waitFor({ timeout: 60_000 })
  await page.getByRole('row', { name: /1单元102.*短信：已接收/ }).waitFor()
  await click('短信明细')
  await dialog.getByRole('row', { name: /102.*201.*199\*{4}0002 已接收/ }).waitFor()
  await inspect(page, 'sms-receipts')
  const sent = (await readStandIn('sent')).slice(3).map((message) => message.number + message.text)
  const [aboutPaper, ...notices] = sent.sort()
  assert.match(aboutPaper, /^19905450001.+已录入您家的征询表/)
  assert.deepEqual(notices, [phones[1] + text, phones[3] + text])
})

test('the carriers block a run: the clerk reads why, and the administrator is warned', async () => {
  const block = (reason) => fetch(BASE + '/_sms/carriers', { method: 'POST', body: JSON.stringify({ reason }) })
  await block('签名未报备')
  const id = await publishVote(await logIn('street'), '报备', ['19905450011', '19905450012', '19905450013'])
  const { page, dialog, click } = await at('street', `/motions/${id}?tab=reach`)
  await click('短信发送表决通知')
  await dialog.getByText('最多 6 个字').first().waitFor()
  await fill(dialog, { 小区名称: '报备小区', 事项名称: '改造意愿' })
  await dialog.getByText('发送 3 个号码，预计计费 3 条').waitFor()
  await dialog.getByRole('button', { name: '确认发送' }).click()
  await page.getByText('失败 3').waitFor({ timeout: 60_000 })
  await block('')
  await click('短信明细')
  await dialog.getByRole('row', { name: /0011 失败.*签名未报备/ }).waitFor()
  await inspect(page, 'sms-blocked')
  const admin = await at('admin', '/system')
  await admin.page.getByText('3 条短信中有 3 条发送失败').first().waitFor()
  await inspect(admin.page, 'sms-failing')
})

test('the administrator switches SMS off', async () => {
  const { page, click } = await openSetup()
  await click('停用短信')
  await page.getByRole('dialog', { name: '停用短信' }).getByRole('button', { name: '停用短信' }).click()
  await page.getByText('未启用短信').waitFor()
})
