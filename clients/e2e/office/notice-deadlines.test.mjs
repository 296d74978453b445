// A text and its form get one deadline, pasted figures keep their value, and one save answers an objection.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dayAhead } from '../dates.mjs'
import { residentOf } from '../phone/renewal-world.mjs'
import { ask } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { choosePublicity, fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const token = await logIn('street')
const estate = await makeEstate(token, '期限')
const scope = { type: 'estate', id: estate.id }
const sayDay = (ahead) => dayAhead(ahead).replace(/^(\d+)-0?(\d+)-0?(\d+)$/, '$1年$2月$3日')

const paste = (field, html, plain) =>
  field.evaluate(
    (element, [html, plain]) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/html', html)
      clipboardData.setData('text/plain', plain)
      element.focus()
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    },
    [html, plain],
  )

test('pasted figures keep their value in the text and in the title, and deleting the draft asks', async () => {
  const { page, dialog, send } = await at('street', '/notices/new?estate=' + estate.id)
  const copied = ['<p>每10<sup>3</sup>升<s>50</s>30元</p>', '每103升5030元']
  await paste(page.getByLabel('正文'), ...copied)
  await page.getByText('划掉的文字没有贴进来').waitFor()
  await paste(page.getByLabel('标题'), '<p>水费<s>50</s>30元</p>', '水费5030元')
  await page.waitForURL(/draft$/)
  const path = '/notices/' + page.url().split('/').at(-2)
  const { title, body } = await call(token, 'GET', path)
  assert.deepEqual([title, body], ['水费30元', '每10³升30元'])
  await choose(page, '更多', '删除草稿')
  await dialog.getByText('删除后不能恢复').waitFor()
  await send('删除')
  await assert.rejects(call(token, 'GET', path), /404/)
})

test("a publicity's text has another period: the clerk is led to it, or the period follows", async () => {
  const { page, dialog, click } = await at('street', '/notices/new?estate=' + estate.id)
  await choosePublicity(page, '改造方案')
  await fill(page, { 标题: '屋面方案', 正文: '屋面重做防水。公示期为30天。' })
  await click('发布公示')
  await dialog.getByText('文中的期限写着“30天”').waitFor()
  await inspect(page, 'notice-deadline')
  await click('以所填的为准，去改文字')
  await page.waitForFunction(() => String(globalThis.getSelection()) === '30天')
  await click('发布公示')
  await click('以文中的为准，改为公示 30 天')
  await click('确认发布')
  await page.waitForURL(/notices\/\w{26}$/)
  assert.equal((await call(token, 'GET', '/notices/' + page.url().slice(-26))).publicity_days, 30)
})

test("so does a vote's close", async () => {
  const times = { opens_at: dayAhead(1) + 'T09:00:00+08:00', closes_at: dayAhead(10) + 'T18:00:00+08:00' }
  const text = `投票表决时间：${sayDay(1)}至${sayDay(20)}`
  const { id } = await call(token, 'POST', '/motions', { scope, kind: 'willingness', title: '意愿', text, ...times })
  const { page, dialog, click, send } = await at('street', `/motions/${id}/draft`)
  await click('发布')
  await click('以所填的为准，去改文字')
  await page.locator('textarea:focus').waitFor()
  await click('发布')
  await inspect(page, 'vote-deadline')
  await dialog.getByRole('button', { name: '以文中的为准' }).click()
  await send('发布')
  const { closes_at, status } = await call(token, 'GET', '/motions/' + id)
  assert.deepEqual([closes_at, status], [dayAhead(20) + 'T18:00:00+08:00', 'scheduled'])
})

test('an objection and a suggestion are in 今日待办 at once, and one save settles the objection', async () => {
  const { id } = await call(token, 'POST', '/notices', {
    kind: 'publicity',
    title: '车棚',
    body: '北门',
    audience: scope,
  })
  await call(token, 'POST', `/notices/${id}/publish`)
  const owner = await residentOf(estate.homes[0].id)
  for (const what of ['objections', 'suggestions']) {
    await ask('POST', `/notices/${id}/${what}`, { text: '北门太窄' }, owner.token)
  }
  const { page, click } = await at('street', '/')
  for (const task of ['公示异议待处理', '居民建议待答复']) await page.getByText(task).first().waitFor()
  await inspect(page, 'notice-tasks')
  await at('street', '/notices/' + id)
  await inspect(page, 'notice-answer')
  await fill(page, { 办理状态: '已解决', 答复内容: '改到南门' })
  await click('保存')
  await page.getByText('已解决：改到南门').waitFor()
})
