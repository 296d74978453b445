// 手机自检 and script errors, from the code on the console's screen back to the console.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { deskOf } from '../office/desk.mjs'
import { savePicture } from '../pictures.mjs'
import { scanCheckCode } from './check-code.mjs'
import { makePerson, phone } from './world.mjs'

const at = deskOf('admin')
const userAgent = 'Mozilla/5.0 (Linux; Android 10; ELS-AN00 Build/HUAWEIELS; wv) Mobile MicroMessenger/8.0.50.2701'

test('somebody without a home scans the code; failures reach the console, and then all ten pass', async (t) => {
  const { page } = await at('admin', '/system')
  const card = page.getByRole('region', { name: '手机自检' })
  const row = card.getByRole('row').filter({ hasText: 'ELS-AN00，Android 10' }).first()
  const p = await phone(t, makePerson(), { userAgent, number: '19900001234' })
  const bothSee = (words) => Promise.all([p.sees(words), row.getByText(words).waitFor()])

  await p.page.route('**/auth/wechat', (route) => route.continue({ postData: { code: 'of-another-account' } }))
  await p.page.goto(await scanCheckCode(page))
  for (const words of ['登录：未通过', '同一个 AppID', '核对签名：通过', '录音：未检测', '微信 8.0.50'])
    await bothSee(words)
  await savePicture(card, 'selfcheck-console')
  await savePicture(p.page, 'selfcheck-failed', { fullPage: true })

  await p.page.unrouteAll()
  await p.page.route('**/phone-check/picture?*', (route) => route.abort())
  await p.tap('登录：')
  await bothSee('图片显示不出来')
  await p.page.unrouteAll()
  await p.tap('显示图片')
  await p.sees('通过了3项')

  const buffer = await p.page.screenshot()
  const [chooser] = await Promise.all([p.page.waitForEvent('filechooser'), p.tap('上传照片')])
  await chooser.setFiles({ name: 'a.png', mimeType: 'image/png', buffer })
  await p.sees('上传照片：通过')

  const [pdf] = await Promise.all([p.page.waitForResponse('**/sample.pdf?*'), p.tap('打开文件')])
  assert.equal(pdf.headers()['content-type'], 'application/pdf')
  await p.sees('看到文件了吗')
  await p.tap(/^\s*打开\s*$/)
  await p.tap('看到了')
  await p.tap('录音')
  await p.sees('录音：通过')
  await p.tap('消息授权')
  await p.tap(/^\s*允许\s*$/)
  await p.sees('通过了7项')
  for (const words of ['微信手机号：', '同意条款，用微信手机号', /^\s*允许\s*$/]) await p.tap(words)
  await bothSee('微信手机号：通过')
  await p.tap('复制：')
  await bothSee('复制：通过')
  for (const words of ['转发：', '发一次试试']) await p.tap(words)
  await p.sees('链接复制好了')
  await p.tap('收到了')
  await row.getByText('：通过').nth(9).waitFor()
  await bothSee('网页版在微信里不能朗读')
  await savePicture(card, 'selfcheck-console-passed')
  await savePicture(p.page, 'selfcheck-passed', { fullPage: true })
})

test('three kinds of script error reach the console as text, without the person, and are cleared', async (t) => {
  const p = await phone(t, makePerson(), { userAgent })
  const sent = []
  const reports = async (cause) => {
    const [answer] = await Promise.all([p.page.waitForResponse('**/script-errors'), cause()])
    assert.equal(answer.status(), 204)
    sent.push(answer.request().postData(), answer.request().headers())
  }
  await p.go('check/index')
  await p.sees('请输入自检码')
  await reports(() => p.page.evaluate(() => void Promise.reject(new Error('<b>bad</b> 王测试 19900001234 ?key=abc'))))
  await reports(() => p.page.evaluate(() => void setTimeout(() => new Array(-1))))
  await p.page.route('**/me/home', (route) => route.fulfill({ ...OURS, json: {} }))
  await reports(() => p.go('home/index'))
  await p.page.close()
  assert.doesNotMatch(JSON.stringify(sent), /王测试|19900001234|key=|Bearer/)

  const { page, click, send } = await at('admin', '/system')
  const card = page.getByRole('region', { name: '居民端错误' })
  for (const words of ['Error: <b>bad</b> *', 'RangeError: Invalid array length', '页面错误 pages/home/index'])
    await card.getByText(words).first().waitFor()
  await savePicture(card, 'selfcheck-errors')
  await click('清空')
  await send('清空')
  await card.getByText('<b>bad</b>').waitFor({ state: 'detached' })
})
