// The forms of an estate's steps from 摸底 to 评估, and the project's page with the estate's stages.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { thisYear } from '../dates.mjs'
import { deskOf } from './desk.mjs'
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
async function doStep({ page, dialog, send }, code, values, deed, offer) {
  await pressNext(page, code)
  await dialog.waitFor()
  assert.ok(await hasFocus(dialog.getByLabel(Object.keys(values)[0])), `the cursor of ${code}`)
  await fill(dialog, values)
  if (offer) await dialog.getByLabel(offer).waitFor()
  else assert.equal(await dialog.getByLabel(/同时确认/).count(), 0)
  await inspect(page, 'step-' + code)
  await send(deed)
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

test('立项 on an eligible, willing estate leads to the scheme, on both pages', async () => {
  const scope = { type: 'estate', id: estate.id }
  await pass((await post('/motions', { scope, kind: 'willingness', title: '意愿', text: '是否同意？', ...time })).id)
  const { page, dialog, send } = await at('street', `/estates/${estate.id}?do=open_project`)
  await fill(dialog, { 列入哪一年的计划: String(thisYear) })
  assert.ok(await dialog.getByLabel('同时确认摸底和意愿').isChecked())
  await send('立项')
  await page.locator('[data-step=write_scheme]').waitFor()

  path = '/projects/' + (await call(token, 'GET', `/estates/${estate.id}/way`)).project_id
  await at('street', path)
  await page.locator('[data-step=write_scheme]').waitFor()
  assert.match(await readStage(page), /方案/)
  assert.doesNotMatch(await page.locator('main').innerText(), /摸底调查|项目建设|评估完善/)
  await inspect(page, 'step-project')
})

test('the ledger is filled from the scheme together with who is responsible', async () => {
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
  const { dialog, send } = await at('street', path + '?do=fill_ledger')
  await fill(dialog, { 责任单位: '县住建局', 责任人: '测试' })
  assert.equal(await dialog.getByLabel(/同时确认/).count(), 0, 'the publicity is still lacking')
  await send('填入台账')
  const stored = await call(token, 'GET', path)
  assert.deepEqual([stored.total_fen, stored.responsible_person], [3_000_000, '测试'])
  assert.deepEqual(stored.completion.awaits, ['publicity'])
})

test('the county reads what is lacking, and lets it pass', async () => {
  const { page, dialog, click, send } = await at('county', path)
  await page.getByRole('region', { name: '还缺' }).getByText('改造方案尚未公示').waitFor()
  await page.getByText('计划2020年3月1日开工，已超期').waitFor()
  await click('先行通过')
  await fill(dialog, { 先行的理由: '汛期在即' })
  await send('先行通过')
  await page.locator('[data-step=contractor]').waitFor()
  await inspect(page, 'step-county')
})

test('the works take three short forms without the county’s files, and a completion that fails loses nothing', async () => {
  const desk = await at('street', path)
  const { page, dialog, click, send } = desk
  await page.getByRole('region', { name: '还缺' }).getByText('尚无施工图预算评审的材料').waitFor()
  await doStep(desk, 'contractor', { 施工单位: '测试建筑公司' }, '保存')
  await doStep(desk, 'started', { 开工日期: today }, '保存')

  await pressNext(page, 'finished')
  assert.equal(await dialog.getByLabel('计划 120').inputValue(), '120')
  await fill(dialog, { 完工日期: today, 工程款已付: '85', '计划 120': '118' })
  assert.equal(await dialog.locator('input:invalid').count(), 1, 'the quantities are not confirmed yet')
  await fill(dialog, { 已经核对: true })
  await inspect(page, 'step-finished')
  await page.route('**/complete', (route) => route.abort('internetdisconnected'), { times: 1 })
  await click('保存')
  await dialog.getByText('未能确认完成').waitFor()
  await dialog.getByText('填写的内容已保存').waitFor()
  await send('再次确认')
  await page.locator('[data-step=accepted]').waitFor()
  const { step, works, works_done_bp: progress, paid_bp: paid } = await call(token, 'GET', path)
  assert.deepEqual([step, works[0].done_hundredths, progress, paid], ['acceptance', 11_800, 10_000, 8500])
  assert.equal((await call(token, 'GET', path + '/reports')).total, 1)
})

test('the acceptance presets nothing, and a step that was left open is confirmed with one click', async () => {
  const desk = await at('street', path)
  const { page, dialog, click, send } = desk
  await pressNext(page, 'accepted')
  assert.equal(await dialog.locator('select:invalid').count(), 2, 'the result and the residents’ part')
  await click('返回')
  const acceptance = { 验收日期: today, 结论: '合格', 居民参与: '没有居民代表', 验收报告: PICTURE }
  await doStep(desk, 'accepted', acceptance, '保存')
  await doStep(desk, 'reported', { 报县政府办公室日期: today }, '保存')
  const handover = { 移交街道日期: today, 移交记录: PICTURE, 同时确认验收和移交: false }
  await doStep(desk, 'handover', handover, '保存', '同时确认验收和移交')
  await page.locator('[data-step=complete_step]').waitFor()

  await at('street', '/estates/' + estate.id)
  await pressNext(page, 'complete_step')
  await send('确认')
  await page.waitForURL(/estates/)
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
