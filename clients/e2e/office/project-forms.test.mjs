// The forms of an estate's steps from 摸底 to 评估, and its card 工程.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { thisYear } from '../dates.mjs'
import { deskOf } from './desk.mjs'
import { chooseInWorks, findWorks } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect, makeEstate, PICTURE, today } from './tasks.mjs'

const at = deskOf('street', 'county')
let token, estate, path

before(async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '短表')
})

const post = (address, body) => call(token, 'POST', address, body)
const pressNext = (page, code) => page.locator(`[data-step=${code}] .go`).click()
const readStage = (page) => page.locator('[aria-current=step]').innerText()
const hasFocus = (field) => field.evaluate((element) => element === globalThis.document.activeElement)

/** Opens the form of the next step, which must have the cursor in the first of the given fields, and sends it. */
async function doStep({ page, dialog, send }, code, values, deed) {
  await pressNext(page, code)
  await dialog.waitFor()
  assert.ok(await hasFocus(dialog.getByLabel(Object.keys(values)[0])), `the cursor of ${code}`)
  await fill(dialog, values)
  await inspect(page, 'step-' + code)
  await send(deed)
}

/** Opens the cell of the next step, which must have the cursor, and saves it. */
async function fillCell({ page }, code, label, value) {
  await pressNext(page, code)
  await findWorks(page).getByLabel(label, { exact: true }).and(page.locator(':focus')).fill(value)
  await inspect(page, 'step-' + code)
  await page.keyboard.press('Enter')
}

/** Publishes a vote of the estate, in which every home agrees on paper, and seals it. */
async function pass(id) {
  const { paper_check: check } = await post(`/motions/${id}/publish`)
  const colleague = await logIn('community')
  for (const voter of (await call(token, 'GET', `/motions/${id}/voters`)).items) {
    const ballot = `/motions/${id}/ballots/${voter.voter_id}`
    await call(token, 'PUT', ballot, { channel: 'paper', choice: 'agree', signed_on: today })
    if (check === 'double') await call(colleague, 'POST', ballot + '/confirm', {})
  }
  await post(`/motions/${id}/close`, { reason: '全部收回' })
}
const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }

test('the findings name the answer that stands against an estate', async () => {
  const { page, dialog, click, send } = await at('street', `/estates/${estate.id}?do=fill_findings`)
  const worn = dialog.getByRole('radiogroup', { name: '住宅老旧或破损严重' })
  await worn.getByLabel('不是').check()
  await click('其余各项都符合改造条件')
  await dialog.locator('summary', { hasText: '住宅老旧' }).getByText('因这一项不符合条件').waitFor()
  await fill(dialog, { 排查依据: '入户排查' })
  await inspect(page, 'step-findings')
  await send('保存')
  await page.getByText(/“住宅老旧或破损严重”排查为“不是”.*县级可以写明理由先行通过/).waitFor()
  await inspect(page, 'step-not-eligible')
  assert.equal(await page.getByRole('region', { name: '管理主体' }).count(), 0, 'its links are under 更多')

  await at('street', `/estates/${estate.id}?do=fill_findings`)
  await worn.getByLabel('是', { exact: true }).check()
  await fill(dialog, { 排查依据: '复查' })
  await send('保存')
  await page.locator('[data-step=ask_willingness]').waitFor()
})

test('a project that is opened by hand leads to the scheme, also from its old address', async () => {
  const scope = { type: 'estate', id: estate.id }
  await pass((await post('/motions', { scope, kind: 'willingness', title: '意愿', text: '是否同意？', ...time })).id)
  const { page, dialog, send } = await at('street', `/estates/${estate.id}?do=open_project`)
  await fill(dialog, { 列入哪一年的计划: String(thisYear) })
  await send('保存')
  await page.locator('[data-step=write_scheme]').waitFor()

  path = '/projects/' + (await call(token, 'GET', `/estates/${estate.id}/way`)).project_id
  await at('street', path)
  await page.locator('[data-step=write_scheme]').waitFor()
  assert.match(await readStage(page), /方案/)
  assert.doesNotMatch(await page.locator('main').innerText(), /摸底调查|项目建设|评估完善/)
  await inspect(page, 'step-project')
})

test('the ledger is filled from the scheme, and asks only who is responsible', async () => {
  const scheme = await post('/schemes', {
    scope: { type: 'estate', id: estate.id },
    title: '改造方案',
    coverage: '全部楼栋',
    starts_on: '2020-03-01',
    ends_on: '2099-06-30',
    contents: [{ code: 'roof', quantity_hundredths: 12_000, estimate_fen: 3_000_000 }],
    funds: [{ source: 'fiscal', ground: 'public_infrastructure', amount_fen: 3_000_000 }],
  })
  const { publicity } = await post(`/schemes/${scheme.id}/publish`)
  await post(`/notices/${publicity.notice_id}/withdraw`, { reason: '稍后公示' })
  await pass((await post(`/schemes/${scheme.id}/motion`, { kind: 'ordinary', ...time })).id)
  const { dialog, send } = await at('street', path + '?do=responsible')
  await fill(dialog, { 责任单位: '县住建局', 责任人: '测试' })
  await send('保存')
  const stored = await call(token, 'GET', path)
  assert.deepEqual([stored.total_fen, stored.responsible_person], [3_000_000, '测试'])
  assert.deepEqual(
    stored.steps[1].missing.map((gap) => gap.code),
    ['publicity'],
  )
})

test('the county reads what is lacking, and lets it pass', async () => {
  const { page, dialog, click, send } = await at('county', path)
  await chooseInWorks(page, '项目详情')
  await dialog.getByText('改造方案尚未公示').waitFor()
  await inspect(page, 'step-facts')
  await click('关闭')
  assert.equal(await findWorks(page).locator('td button:enabled').count(), 0)
  await page.getByText('计划2020年3月1日开工，已超期').waitFor()
  await chooseInWorks(page, '先行通过')
  await fill(dialog, { 先行的理由: '汛期在即' })
  await send('先行通过')
  await page.locator('[data-step=contractor]').waitFor()
  await inspect(page, 'step-county')
})

test('the works take two cells and a short form, without the county’s files', async () => {
  const desk = await at('street', path)
  const { page, dialog, send } = desk
  await page.getByRole('region', { name: '还缺' }).getByText('尚无施工图预算评审的材料').waitFor()
  await fillCell(desk, 'contractor', '施工单位', '测试建筑公司')
  await fillCell(desk, 'started', '实际开工', today)

  await pressNext(page, 'finished')
  assert.equal(await dialog.getByLabel('计划 120').inputValue(), '120')
  await fill(dialog, { 完工日期: today, 工程款已付: '85', '计划 120': '118' })
  assert.equal(await dialog.locator('input:invalid').count(), 1, 'the quantities are not confirmed yet')
  await fill(dialog, { 已经核对: true })
  await inspect(page, 'step-finished')
  await send('保存')
  await page.locator('[data-step=accepted]').waitFor()
  const { step, works, works_done_bp: progress, paid_bp: paid } = await call(token, 'GET', path)
  assert.deepEqual([step, works[0].done_hundredths, progress, paid], ['acceptance', 11_800, 10_000, 8500])
  assert.equal((await call(token, 'GET', path + '/reports')).total, 1)
})

test('a step that the street sends back waits for the street', async () => {
  const { page, dialog, send } = await at('street', path)
  await chooseInWorks(page, '退回“施工”')
  await fill(dialog, { 退回的理由: '屋面没有做完' })
  await inspect(page, 'step-send-back')
  await send('退回“施工”')
  await page.locator('[data-step=complete_step]').getByText('屋面没有做完').waitFor()
  await pressNext(page, 'complete_step')
  await send('确认')
  await page.locator('[data-step=accepted]').waitFor()
})

test('the acceptance presets nothing, its form is filled in as things happen, and the street takes over', async () => {
  const desk = await at('street', path)
  const { page, dialog, click, send } = desk
  await pressNext(page, 'accepted')
  await dialog.waitFor()
  assert.equal(await dialog.getByRole('radio', { checked: true }).count(), 0)
  assert.equal(await dialog.getByLabel('居民参与').inputValue(), 'unchanged')
  await click('返回')
  await doStep(desk, 'accepted', { 验收日期: today, 结论: '合格', 验收报告: PICTURE }, '保存')
  for (const [code, values] of Object.entries({
    reported: { 报县政府办公室日期: today },
    handover: { 移交街道日期: today, 移交记录: PICTURE },
  })) {
    await pressNext(page, code)
    await fill(dialog, values)
    await send('保存')
  }
  await page.locator('[data-step=complete_step]').waitFor()

  await at('street', '/estates/' + estate.id)
  await pressNext(page, 'complete_step')
  await send('确认')
  await page.locator('[data-step=satisfaction]').waitFor()
})

test('a former employer looks after an estate without a fee', async () => {
  const { page, dialog, send } = await at('street', `/estates/${estate.id}?do=management`)
  await fill(dialog, { 方式: '原产权单位', 单位名称: '县纺织厂' })
  await inspect(page, 'step-employer')
  await send('登记')
  await page.getByText('原产权单位管理：县纺织厂').waitFor()
})

test('self-management and its body are one form', async () => {
  const { page, dialog, send } = await at('street', `/estates/${estate.id}?do=management`)
  await fill(dialog, { 方式: '自治', 居民一年共交: '2400', 种类: '自治小组', 人数: '3', 名称: '测试自治小组' })
  await fill(dialog, { 成立日期: today, 备案材料: PICTURE })
  await inspect(page, 'step-management')
  await send('登记')
  const { steps } = await call(token, 'GET', path)
  assert.deepEqual(
    steps.at(-1).missing.map((gap) => gap.code),
    ['satisfaction'],
  )
  await at('street', '/projects')
  await page.getByRole('row', { name: new RegExp(estate.name + '.* 评估') }).waitFor()
})
