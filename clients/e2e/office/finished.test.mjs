// Estates that were renewed before Gongdi came are entered with 早已完工, wherever the clerk meets them.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, makePerson, office, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const street = await office()
const at = deskOf('street', 'community')

async function typeDays(form, { name }) {
  await form.getByLabel(name + '的验收日期').fill('2025-11-20')
  await form.getByLabel(name + '的移交日期').fill('2025-12-01')
}

async function readStage({ id }) {
  const { stage, since } = await ask('GET', `/staff/estates/${id}/way`, undefined, street)
  return [stage, since].filter(Boolean).join(' ')
}

async function tick(role, ...estates) {
  const desk = await at(role, '/estates?ticked=' + estates.map(({ id }) => id).join())
  await desk.page.getByText(`已选 ${estates.length} 个小区`).waitFor()
  await desk.page.getByRole('region', { name: '批量办理' }).getByRole('button', { name: '更多' }).click()
  return desk
}

test('the community enters one estate on its page', async () => {
  const estate = await makeEstate(street, '早春')
  const { page, dialog, send } = await at('community', '/estates/' + estate.id)
  await page.getByRole('link', { name: '早已完工' }).waitFor()
  await inspect(page, 'finished-before')
  await page.getByRole('link', { name: '早已完工' }).click()
  await typeDays(dialog, estate)
  await inspect(page, 'finished-form')
  await send('登记')
  await page.getByText('下一步：开展满意度调查').waitFor()
  await inspect(page, 'finished-after')
})

test('a mistyped year outlasts a reload, and is corrected in the card 工程', async (t) => {
  const estate = await makeEstate(street, '错年')
  const { page, dialog, click, send } = await at('community', '/estates/' + estate.id)
  await page.getByRole('link', { name: '早已完工' }).click()
  await dialog.getByLabel('的验收日期').fill('2015-11-20')
  await dialog.getByLabel('的移交日期').fill('2015-12-01')
  await page.reload()
  await page.getByRole('link', { name: '早已完工' }).waitFor()
  if (!(await dialog.count())) await page.getByRole('link', { name: '早已完工' }).click()
  await send('登记')
  assert.equal(await readStage(estate), 'evaluation 2015-11-20')

  const { project_id: id } = await ask('GET', `/staff/estates/${estate.id}/way`, undefined, street)
  await at('community', '/projects/' + id)
  await click(/^实际验收/)
  await typeDays(dialog, estate)
  await inspect(page, 'finished-correct')
  await send('保存')
  await page.getByText('2025 年度').waitFor()
  await page.getByRole('button', { name: /工程进度：\s*填写/ }).waitFor()
  assert.equal(await page.getByText(/验收未通过|0\.00%/).count(), 0)
  await inspect(page, 'finished-project')

  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const resident = await phone(t, openid)
  await resident.go('renewal/index?id=' + estate.id)
  await resident.page.getByText('已经完工了').waitFor()
  await resident.page.getByText('2025年11月20日验收').waitFor()
})

test('the street enters ticked estates with the same days', async () => {
  const estates = [await makeEstate(street, '1号'), await makeEstate(street, '2号')]
  const { page, dialog, click } = await tick('street', ...estates)
  await click('早已完工')
  await typeDays(dialog, estates[0])
  await click('没填的都同第一行')
  await inspect(page, 'finished-ticked')
  await click('登记 2 个小区')
  await dialog.getByText('已完成 2 个').waitFor()
  for (const estate of estates) assert.equal(await readStage(estate), 'evaluation 2025-11-20')
})

test('a survey from the board enters the estates whose days are typed', async () => {
  const estates = [await makeEstate(street, '3号'), await makeEstate(street, '4号')]
  const { page, dialog, click } = await tick('community', ...estates)
  await click('发起满意度调查')
  await typeDays(dialog, estates[0])
  await inspect(page, 'finished-survey-batch')
  await click('下一步')
  await dialog.getByText('同时登记早已完工').waitFor()
  await click('发布 1 个小区')
  await dialog.getByText('已完成 1 个').waitFor()
  assert.deepEqual(await Promise.all(estates.map(readStage)), ['evaluation 2025-11-20', 'not_started'])
})

test('the form of a satisfaction survey offers it too', async () => {
  const estate = await makeEstate(street, '晚秋')
  const { page, dialog, click, send } = await at(
    'community',
    `/surveys/new?estate=${estate.id}&template=satisfaction_short`,
  )
  await typeDays(page, estate)
  await inspect(page, 'finished-survey')
  await click('发布')
  await dialog.getByText('同时登记早已完工').waitFor()
  await send('确认发布')
  assert.equal(await readStage(estate), 'evaluation 2025-11-20')
})
