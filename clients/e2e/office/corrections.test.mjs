// A clerk enters the wrong mark, answer, picture, step or whole record, and recovers.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pressCaseButton } from '../county/steps.mjs'
import { thisYear } from '../dates.mjs'
import { answeredCase, ask, bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, chooseInWorks } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect, makeEstate, openPicture, PICTURE, today } from './tasks.mjs'

const at = deskOf('street', 'county')
const token = await logIn('street')
const estate = await makeEstate(token, '误登')
const audience = { type: 'estate', id: estate.id }
const draft = { kind: 'publicity', audience, title: '车棚公示', body: '改建车棚。', publicity_days: 10 }
const notice = '/notices/' + (await call(token, 'POST', '/notices', draft)).id
await call(token, 'POST', notice + '/publish')
const WITHDRAW = { 整条误登: true, 撤销原因: '点错了' }

test('homes that were not told go back on the list', async () => {
  const { page, dialog, click, send } = await at('street', notice)
  await click(/2单元登记当面告知/)
  await page.getByText('还有 1 个单元').waitFor()
  await click('更正：知晓情况')
  await click('全选')
  await dialog.getByRole('checkbox', { name: '101' }).uncheck()
  await fill(dialog, { 更正原因: '只见到一户' })
  await inspect(page, 'correct-told')
  await send('保存更正')
  await page.getByText('6 户中 5 户未告知').waitFor()
})

test('a paper objection gets its right text and scan, and a wrong step is taken back', async () => {
  const { page, dialog, click, send } = await at('street', notice)
  await click('登记书面异议')
  await dialog.getByLabel('门牌', { exact: true }).fill('1-1-101')
  await fill(dialog, { 异议人: '测试甲', 电话: '19900000773', 异议内容: '挡住彩光', 书面材料: PICTURE })
  await dialog.locator('option:checked', { hasText: '1栋1单元101' }).waitFor({ state: 'attached' })
  await inspect(page, 'objection-entry')
  await send('登记')
  await page.getByText('电话 199****0773').waitFor()
  await page.getByText('6 户中 5 户未告知').nth(1).waitFor()
  const unread = page.getByRole('region', { name: '未读的住户' })
  await unread.getByText('共 10 户').waitFor()
  assert.match(await unread.innerText(), /1栋1单元 102、201/)
  const { y, height } = await page.locator('.objection').boundingBox()
  assert.ok(y + height < 400, 'the objection stands above the text')
  await inspect(page, 'objection-entered')
  await click('查看联系方式')
  await fill(dialog, { 查看用途: '约时间面谈' })
  await click('查看')
  await dialog.getByText('19900000773').waitFor()
  await click('关闭')
  await click('更正：异议')
  await fill(dialog, { 异议内容: '挡住采光', '保留第 1 份': false, 补传: PICTURE, 更正原因: '抄错、传错' })
  await inspect(page, 'correct-objection')
  await send('保存更正')
  for (const state of ['已受理', '已解决']) {
    await fill(page, { 办理状态: state, 答复内容: '已面谈' })
    await click('保存')
    await page.getByText(state + '：已面谈').waitFor()
  }
  await click('更正：异议的第 3 步')
  await fill(dialog, WITHDRAW)
  await inspect(page, 'correct-withdraw')
  await send('确认撤销')
  await page.locator('.objection .tag', { hasText: '已受理' }).waitFor()
  await inspect(page, 'correct-notice')
  await click('更正：异议')
  await dialog.getByText('挡住彩光 → 挡住采光').waitFor()
  await openPicture(page, dialog.getByRole('button', { name: '查看撤下的' }))
})

test('the resident sees that an answer was corrected', async (t) => {
  const person = makePerson()
  const { id } = await answeredCase(await bind(person, estate.homes[0].id))
  const { page, dialog, click, send } = await at('street', '/complaints/' + id)
  await click('记录有误')
  await click(/^更正：.*的记录/)
  await fill(dialog, { 办理内容: '换的是二楼的灯', 补传: PICTURE, 更正原因: '写错了' })
  await send('保存更正')
  await openPicture(page, page.getByRole('button', { name: '查看附图' }))
  await inspect(page, 'correct-case')
  const resident = await phone(t, person)
  await resident.go('report/case?id=' + id)
  await resident.page
    .getByText(/换的是二楼的灯（.*改过）/)
    .first()
    .waitFor()
})

test('a case that was refused by mistake waits for acceptance again', async (t) => {
  const person = makePerson()
  const filed = { text: '台阶开裂', estate_id: estate.id }
  const { id } = await ask('POST', '/complaints', filed, await bind(person, estate.homes[1].id))
  await call(token, 'POST', `/complaints/${id}/refuse`, { reason: 'repeated', text: '已经反映过' })
  const { page, dialog, click, send } = await at('street', '/complaints/' + id)
  await click('记录有误')
  await click(/^更正：.*的记录/)
  await fill(dialog, WITHDRAW)
  await inspect(page, 'correct-refusal')
  await send('确认撤销')
  await page.getByRole('button', { name: '受理', exact: true }).waitFor()
  await pressCaseButton(page, '更正')
  await dialog.getByText('已撤销：不予受理').waitFor()
  await inspect(page, 'correct-refusal-history')
  const resident = await phone(t, person)
  await resident.go('inbox/index')
  await resident.tap('您反映的事，重新等受理了')
  await resident.sees('社区很快就看')
})

test('a supervision visit is withdrawn, and can still be read', async () => {
  const { page, dialog, click, send } = await at('street', '/assessments/visits')
  await click('登记督查')
  await fill(dialog, { 地点: '门口', 发现的问题: estate.name, 责任单位: '临江社区', 现场照片: PICTURE })
  await send('登记')
  await click('更正：' + estate.name)
  await fill(dialog, WITHDRAW)
  await send('确认撤销')
  await page.getByText(estate.name).waitFor({ state: 'detached' })
  await click('撤销记录')
  await dialog.getByText('发现的问题：' + estate.name).waitFor()
  await openPicture(page, dialog.getByRole('button', { name: '查看撤下的' }).first())
  await inspect(page, 'correct-withdrawn')
})

test('a project gets its right progress, and a step is reopened', async () => {
  const path =
    '/projects/' + (await call(token, 'POST', '/projects', { estate_id: estate.id, batch_year: thisYear })).id
  await call(token, 'POST', path + '/reports', { on: today, works_done_bp: 9000, paid_bp: 0 })
  const clerk = await at('street', path)
  await clerk.click('进度记录')
  await clerk.click(/^更正：.*的进度/)
  await fill(clerk.dialog, { 工程进度: '9', 更正原因: '多写了一个零' })
  await clerk.click('保存更正')
  await clerk.page.locator('td .value', { hasText: /^9%$/ }).waitFor()

  const { page, dialog, send } = await at('county', path)
  await chooseInWorks(page, '先行通过')
  await fill(dialog, { 先行的理由: '汛期在即' })
  await send('先行通过')
  await page.getByText('县里同意先行').waitFor()
  await chooseInWorks(page, '退回“摸底和意愿”')
  await fill(dialog, { 退回的理由: '点错了项目' })
  await send('退回“摸底和意愿”')
  await page.getByText('县里同意先行').waitFor({ state: 'detached' })
  await inspect(page, 'correct-project')
})

test('an estate loses a wrong picture and a wrong day of acceptance', async () => {
  const path = '/estates/' + estate.id
  await call(token, 'PATCH', path, { accepted_on: today, reason: '填错了小区' })
  await call(token, 'PUT', path + '/findings', { findings: [{ aspect: 'worn', answer: 'yes', words: '外墙脱落' }] })
  const { page, dialog, send } = await at('street', path)
  async function openFinding() {
    await choose(page, '更多', '摸底排查')
    await dialog.locator('summary', { hasText: '住宅老旧' }).click()
    return dialog.locator('details[open]')
  }
  for (const [change, state] of [
    [{ 补传: PICTURE }, 'visible'],
    [{ '保留第 1 份': false }, 'detached'],
  ]) {
    await choose(page, '更多', '更正材料、查看记录')
    await fill(dialog, { ...change, 更正原因: '照片有误' })
    await send('保存更正')
    await (await openFinding()).getByRole('button', { name: '查看照片' }).waitFor({ state })
    await page.keyboard.press('Escape')
  }
  await fill(await openFinding(), { 具体情况: '屋面漏水' })
  await send('保存')
  await choose(page, '更多', '更正材料、查看记录')
  await dialog.getByText('是，外墙脱落 → 是，屋面漏水').waitFor()
  await inspect(page, 'correct-overwritten')
  await page.keyboard.press('Escape')
  await choose(page, '更多', '修改年份')
  await dialog.locator('[type=date]').fill('')
  await dialog.locator('input').last().fill('尚未验收')
  await send('保存')
  assert.ok(!(await call(token, 'GET', path + '/page')).estate.accepted_on)
  await inspect(page, 'correct-estate')
})
