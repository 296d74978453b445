// Owners' numbers in a notice and its attachments do not reach residents.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { asClerk, residentOf, stairwell } from '../phone/renewal-world.mjs'
import { phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { fill, inspect } from './tasks.mjs'

const Zip = createRequire(new URL('../../resident/', import.meta.url))('adm-zip')
const at = deskOf('community')

const [AGREED, HIDDEN, CONTRACTOR] = ['19900087101', '19900087102', '19900087199']

function packWord(words) {
  const type = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml'
  const types = `<Types><Override PartName="/word/document.xml" ContentType="${type}"/></Types>`
  const file = new Zip()
  file.addFile('[Content_Types].xml', Buffer.from(types))
  file.addFile('word/document.xml', Buffer.from(`<w:document><w:p><w:t>${words}</w:t></w:p></w:document>`))
  return file.toBuffer()
}

test('the clerk sees which numbers are masked', async (t) => {
  const { estate, homes } = await stairwell('临江花园', 0)
  await asClerk('PATCH', `/properties/${homes[0].id}/contacts`, { add_other_phones: `${AGREED}、${HIDDEN}` })
  const { page, click, dialog } = await at('community', '/notices/new?estate=' + estate.id)
  await fill(page, { 标题: '楼道粉刷联系人' })
  await page.getByLabel('正文').evaluate((editor, html) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/html', html)
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, `<p>楼长${AGREED}，住户${HIDDEN}，施工方${CONTRACTOR}。<a href="https://example.invalid/a">报名</a></p><p>签名：<u>\u3000\u3000\u3000\u3000</u></p>`)
  await page.getByLabel(AGREED + ' 本人同意公开').check()
  assert.equal(await page.getByRole('group', { name: '业主的手机号' }).getByRole('checkbox').count(), 2)
  await inspect(page, 'numbers-ticks')

  const buffer = packWord('测试甲 52242419750501700X')
  await page.locator('input[type=file]').setInputFiles({ name: '名单.docx', mimeType: 'application/zip', buffer })
  await page.getByText(/“名单.docx”.*正文第 1 段/).scrollIntoViewIfNeeded()
  await savePicture(page, 'numbers-attachment')

  await click('发布')
  await dialog.getByText(new RegExp(`${HIDDEN}，.*遮住.*${AGREED}，已勾选`)).waitFor()
  await savePicture(page, 'numbers-confirmation')
  await click('确认发布')
  await page.waitForURL(/notices\/\w{26}$/)
  const id = page.url().slice(-26)

  const reader = await phone(t, (await residentOf(homes[0].id, 'tenant')).openid)
  const readPage = async () => (await reader.page.getByRole('main').innerText()).replace(/\u200b/g, '')
  await reader.go('notice/detail?id=' + id)
  await reader.sees('楼道粉刷联系人')
  const shown = await readPage()
  for (const words of [AGREED, '199****7102', CONTRACTOR, 'https://example.invalid/a', '签名：________']) {
    assert.ok(shown.includes(words), shown)
  }
  await savePicture(reader.page, 'numbers-phone')
})
