// A survey's consent question: marked in the editor, entered by staff, corrected by the owner, and read by estate.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { openMenu } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')
const picture = (page, name) => savePicture(page, `survey-consent-${name}`, { fullPage: true })
let token, estate, id, neighbour

test('the editor says what counts, and marks one question', async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '意愿')
  const { page, dialog, click, send } = await at('street', `/surveys/new?estate=${estate.id}&template=willingness`)
  await page.getByText('改造意愿题计入小区的改造意愿').waitFor()
  await picture(page, 'template')
  await page.getByLabel(/^\s*匿名/).check()
  await page.getByText('匿名问卷的回答无法核对，这份问卷不计入').waitFor()
  await click('修改第 1 题')
  await dialog.waitFor()
  assert.equal(await page.getByText(/改造意愿题/).count(), 0)
  await send('确定')
  await picture(page, 'anonymous')
  await page.getByLabel(/^\s*匿名/).uncheck()
  await fill(page, { 问卷内容: '自己出题', 标题: '改造意愿调查' })
  await page.getByText('没有改造意愿题，这份问卷不计入').waitFor()
  await click('加上改造意愿题')
  await click('添加题目')
  await dialog.getByLabel('题目', { exact: true }).fill('您家愿意改造吗')
  await fill(dialog, { 选项: '愿意\n不愿意', 改造意愿题: true })
  await dialog.getByLabel('哪一项算作同意改造').selectOption('愿意')
  await inspect(page, 'survey-consent-dialog')
  await click('确定')
  await dialog.getByText('只能有一道改造意愿题').waitFor()
  await dialog.getByRole('checkbox', { name: /改造意愿题/ }).uncheck()
  await send('确定')
  await click('删除第 1 题')
  await click('修改第 1 题')
  await dialog.getByRole('checkbox', { name: /改造意愿题/ }).check()
  await dialog.getByLabel('哪一项算作同意改造').selectOption('愿意')
  await picture(page, 'dialog')
  await send('确定')
  await click('发布')
  await click('确认发布')
  await page.waitForURL(/surveys\/(?!new)/)
  id = page.url().split('/').pop()
})

test('an owner reads what staff entered for her home, and changes it', async (t) => {
  const owner = makePerson()
  await bind(owner, estate.homes[0].id, 'owner')
  neighbour = makePerson()
  await bind(neighbour, estate.homes[1].id, 'owner')
  const [{ code }] = (await call(token, 'GET', '/surveys/' + id)).questions
  for (const home of estate.homes.slice(0, 9))
    await call(token, 'PUT', `/surveys/${id}/responses/${home.id}`, { visit: 'answered', answers: { [code]: 'agree' } })
  const p = await phone(t, owner)
  await p.go('inbox/index')
  await p.tap(/工作人员替您家填了改造意愿/)
  await p.sees(/填的是“愿意”/)
  await picture(p.page, 'entered')
  await p.tap(/不对，我自己填/)
  await p.tap('不愿意')
  await p.tap('交上去')
  await p.sees('您家已经填好了')
})

test('the clerk is told of an owner’s own answer, before she types or when it came meanwhile', async (t) => {
  const { page, click } = await at('street', `/surveys/${id}/doors`)
  const told = /业主已在手机上作答/
  await click('显示已作答')
  await click(estate.homes[0].label)
  await page.getByText(told).waitFor()
  assert.equal(await page.getByRole('radio').count(), 0)
  await picture(page, 'final')
  await click('下一户')

  const owner = makePerson()
  await bind(owner, estate.homes[2].id, 'owner')
  await click(estate.homes[2].label)
  await page.getByLabel('产权人').check()
  await page.getByRole('radio', { name: /(?<!不)愿意/ }).check()
  const p = await phone(t, owner)
  await p.go('survey/fill?id=' + id)
  await p.tap(/不对，我自己填/)
  await p.tap('愿意')
  await p.tap('交上去')
  await p.sees('您家已经填好了')
  await click('保存，下一户')
  await page.getByText(told).waitFor()
  await page.keyboard.press('Enter')
  await page.getByLabel('产权人').waitFor()
  assert.equal(await page.getByRole('radio', { checked: true }).count(), 0)
  assert.equal(await page.getByText('以业主的回答为准').count(), 0)
})

test('the results and the report count agreement, participation and entries', async () => {
  const { page, click, send } = await at('street', '/surveys/' + id)
  await click('看目前的结果')
  await page.getByText('问卷结束后才作数').waitFor()
  await picture(page, 'running')
  await openMenu(page, '更多')
  await click('提前结束')
  await send('结束')
  await page.getByText('同意改造', { exact: true }).waitFor()
  assert.match((await page.locator('.figures').innerText()).replace(/\s/g, ''), /参与9\/12户同意8\/9户，88.88%/)
  await inspect(page, 'survey-consent')
  await openMenu(page, '打印')
  assert.match((await download(page, '打印报告')).replace(/\s/g, ''), /9份回答中，由工作人员代为录入7份/)
})

test('an owner denies the entry after the close, and the consent waits until two people strike it', async (t) => {
  const p = await phone(t, neighbour)
  await p.go('inbox/index')
  await p.tap(/工作人员替您家填了改造意愿/)
  await p.sees('已经截止了，不能再改。')
  await picture(p.page, 'closed')
  await p.tap(/不是我答的/)
  await p.sees('这个不是您答的？')
  await picture(p.page, 'deny')
  await p.tap('提交：不是我答的')
  await p.sees('记下了，等街道核实')
  await picture(p.page, 'denied')

  const { page, click, dialog, send } = await at('street', '/surveys/' + id)
  await page.getByText('1 份代录的回答被业主否认，尚未核实').waitFor()
  await page.getByText('有回答待核实', { exact: true }).waitFor()
  await click('核实')
  await page.getByRole('button', { name: '作废', exact: true }).waitFor()
  await inspect(page, 'survey-consent-doubt')
  await picture(page, 'doubt')
  const [doubt] = (await call(token, 'GET', '/doubts?survey_id=' + id)).items
  const strike = { outcome: 'struck', reason: '不是业主的笔迹' }
  await call(await logIn('community'), 'POST', `/doubts/${doubt.id}/decide`, strike)
  await at('street', '/surveys/' + id)
  await click('核实')
  await click('复核')
  await click('查看影响')
  await dialog.getByText('这份回答不再计入').waitFor()
  await send('确认')
  await page
    .getByText('1 项存疑的回答均已核实')
    .or(page.getByRole('heading', { name: '已核实' }))
    .waitFor()
  await page
    .locator('.figures')
    .filter({ hasText: /参与\s*8\s*\/\s*12/ })
    .waitFor()
})

test('an anonymous survey with a consent question says that its yes does not count', async () => {
  const other = await makeEstate(token, '匿名')
  const { audience, questions, unit, opens_at, closes_at } = await call(token, 'GET', '/surveys/' + id)
  const body = { title: '匿名问卷', anonymous: true, audience: { ...audience, id: other.id }, questions, unit }
  const path = '/surveys/' + (await call(token, 'POST', '/surveys', { ...body, opens_at, closes_at })).id
  await call(token, 'POST', path + '/publish')
  const form = { answers: { [questions[0].code]: 'agree' } }
  for (let i = 0; i < other.homes.length; i++) await call(token, 'POST', path + '/papers', form)
  await call(token, 'POST', path + '/close')
  for (const [name, address, words] of [
    ['warned', path, '同意不计入小区的改造意愿'],
    ['estate', '/estates/' + other.id, '其中的同意不能作为改造意愿的依据'],
  ]) {
    const { page } = await at('street', address)
    await page.getByText(words).waitFor()
    await picture(page, name)
  }
})
