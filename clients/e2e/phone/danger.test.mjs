// A danger that the words do not show, and a text that fits two categories: from the phone to the clerk and back.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pressCaseButton } from '../county/steps.mjs'
import { choose } from '../office/menus.mjs'
import { download, fill, inspect } from '../office/tasks.mjs'
import { ask, BASE, likeCase, office, openMotion, ownerBound, phone } from './world.mjs'

async function openConsole(p) {
  const page = await p.context.newPage()
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto(BASE + '/office/?demo=street')
  await page.getByRole('link', { name: '马上处理' }).first().waitFor()
  return page
}

async function takeStep(page, name, act) {
  await pressCaseButton(page, name)
  const form = page.locator('form.step')
  await act(form)
  await form.getByRole('button', { name, exact: true }).click()
  await form.waitFor({ state: 'detached' })
}

test('a resident says that somebody may be hurt; the clerk chooses the category, lifts and marks', async (t) => {
  const owner = await ownerBound((await openMotion()).id)
  const p = await phone(t, owner.openid)
  await p.go('report/check')
  await p.type('门牌和健身器材')
  await p.button('有人可能受伤').dblclick()
  await p.sees('要救人，先打120')
  await p.tap(/^交上去$/)
  await p.tap('看办到哪一步')
  await p.sees('按急事办，最晚')
  await p.sees('急救')
  const [{ id }] = (await ask('GET', '/complaints', undefined, owner.token)).items

  const page = await openConsole(p)
  await page.goto(`${BASE}/office/#/complaints/${id}?list=danger`)
  await page.getByText('未配置群机器人').waitFor()
  await takeStep(page, '受理', async (form) => {
    await form.getByRole('radio', { name: '地名、小区命名' }).waitFor()
    assert.equal(await form.getByRole('radio', { checked: false }).count(), 2)
    assert.equal(await form.evaluate((element) => element.checkValidity()), false)
    await inspect(page, 'close-categories')
    await form.getByRole('radio', { name: '健身设施' }).check()
  })
  await takeStep(page, '解除险情', (form) => fill(form, { 解除的理由: '到场看过，已经围起来了' }))
  await p.revisit('report/case?id=' + id)
  await p.sees('到场看过，已经围起来了')
  await takeStep(page, '标为险情', (form) => fill(form, { 险情: '高空坠物' }))
  await page.getByText('险情：高空坠物').waitFor()
  await takeStep(page, '派单', (form) => fill(form, { 分类: '施工质量', 险情: '触电' }))
  await page.getByText('由县建投集团公司办理，险情，2小时内处置').waitFor()
  await page.getByText('险情：触电').waitFor()
  await inspect(page, 'danger-history')

  await choose(page, '更多', '统计')
  await page.getByRole('row', { name: /(健身设施|地名、小区命名) 施工质量 \d/ }).waitFor()
  await inspect(page, 'proposal-figures')
  assert.match(await download(page, '下载表格'), /分类调整/)

  await page.goto(BASE + '/office/#/complaints/new')
  await fill(page, { 事项: '门口有个深坑', 小区: '不在小区里', 来源渠道: '来电', 险情: '有人可能受伤' })
  await inspect(page, 'danger-entered')
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await page.getByText('险情：有人可能受伤').waitFor()
})

test('a neighbour who joins a case makes it a danger', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  await likeCase(motion.id, owner)
  const p = await phone(t, owner.openid)
  await p.go('report/check')
  await p.tap('有人可能受伤')
  await p.tap('我也遇到')
  await p.sees('按急事办，最晚')
  const [{ id, danger }] = (await ask('GET', '/complaints', undefined, owner.token)).items
  assert.equal(danger, 'injury')
  await ask('POST', `/staff/complaints/${id}/lift-danger`, { text: '已排除' }, await office())
})
