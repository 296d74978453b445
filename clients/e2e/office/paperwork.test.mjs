// The paper work of a vote, each task from its button to what the server stores.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { methodOf } from '../calls.mjs'
import { BASE, open } from '../browser.mjs'
import { ask, formMotion, ownerBound } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu, openSettings } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, today } from './tasks.mjs'
import { openDoor, pressEnterButton, skipBatch } from './typing.mjs'

const at = deskOf('street', 'community')
const PICTURE = new URL('testdata/hard-code.png', import.meta.url).pathname
const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()
const folder = mkdtempSync(join(tmpdir(), 'paperwork-'))
const items = [
  { code: 'roof', label: '屋面防水' },
  { code: 'pipes', label: '雨污分流' },
]
let token, second, estate, motion, path, voters

async function draft(more) {
  const scope = { type: 'estate', id: estate.id }
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  return call(token, 'POST', '/motions', {
    scope,
    kind: 'ordinary',
    title: '纸质演练',
    text: '方案见公示。',
    ...time,
    ...more,
  })
}

before(async () => {
  token = await logIn('street')
  second = await logIn('community')
  estate = (await call(token, 'GET', '/estates')).items.find((e) => e.name === '临江花园')
  motion = await draft({ items, text: '改造方案的说明。'.repeat(70) }) // two pages a paper
  path = '/motions/' + motion.id
  await call(token, 'POST', path + '/publish')
  voters = (await call(token, 'GET', path + '/voters?building=1栋')).items
})
after(async () => {
  rmSync(folder, { recursive: true })
  if ((await call(token, 'GET', path)).status === 'open')
    await call(token, 'POST', path + '/cancel', { reason: '演练' })
})

const labelOf = (voter) => voter.properties[0].label
const paperOf = (voter, of = path) => call(token, 'GET', `${of}/ballots/${voter.voter_id}`)
const textOf = (file) => execFileSync('pdftotext', [file, '-']).toString()

async function chooseDoor(dialog, voter) {
  await dialog.getByLabel('楼栋').selectOption(voter.building)
  const option = dialog.getByRole('option', { name: new RegExp(`^${labelOf(voter)}（`) })
  await dialog.getByLabel('门牌').selectOption({ label: await option.textContent() })
}

async function download({ page, send }, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), send('生成 PDF')])
  await file.saveAs(join(folder, name))
  return join(folder, name)
}

test('a paper is found by its door, entered with its ticked items, and says that it waits', async () => {
  const { page, click } = await at('street', path + '?do=enter_papers')
  await skipBatch(page)
  for (const voter of voters.slice(0, 2)) {
    await page.getByRole('button', { name: labelOf(voter) }).click()
    await page.getByRole('radio', { name: /^\d? ?同意/ }).click()
    await page.getByLabel('雨污分流').check()
    await pressEnterButton(page, '录入')
    await page
      .getByRole('row', { name: labelOf(voter) })
      .getByText('等同事核对')
      .waitFor()
    const { state, choice, items: ticked } = await paperOf(voter)
    assert.deepEqual([state, choice, ticked], ['unconfirmed', 'agree', ['pipes']])
  }
  await click('改' + labelOf(voters[0]))
  await page.getByText('已录入，待第二人核对，尚未计入').waitFor()
})

test('a different reading reaches the first clerk, who corrects the entry', async () => {
  const checker = await at('community', path + '?do=check_papers')
  await openDoor(checker.page, labelOf(voters[0]))
  await checker.page.getByRole('radio', { name: /^\d? ?同意/ }).click()
  await checker.page.getByLabel('屋面防水').check()
  await pressEnterButton(checker.page, '核对')
  await checker.click('纸上确为“同意（屋面防水）”，通知录入人')
  await checker.page.getByRole('status').getByText('已登记不一致').waitFor()
  await checker.page.getByText(labelOf(voters[1])).waitFor()

  const { page, click } = await at('street', '/today')
  await page
    .getByRole('row', { name: /复核不一致/ })
    .getByRole('link')
    .first()
    .click()
  await page.getByText(/您录入“同意（雨污分流）”，.*读作“同意（屋面防水）”/).waitFor()
  await inspect(page, 'paper-misread')
  await click('更正' + labelOf(voters[0]))
  await page.getByRole('radio', { name: /^\d? ?同意/, checked: true }).waitFor()
  await page.getByLabel('雨污分流').uncheck()
  await page.getByLabel('屋面防水').check()
  await page.getByLabel('更正的原因').fill('看错行')
  await inspect(page, 'paper-correction')
  await pressEnterButton(page, '录入')
  await page.getByText('复核不一致，待更正').waitFor({ state: 'detached' })

  await checker.page.reload()
  await openDoor(checker.page, labelOf(voters[0]))
  await checker.page.getByRole('radio', { name: /^\d? ?同意/ }).click()
  await checker.page.getByLabel('屋面防水').check()
  await pressEnterButton(checker.page, '核对')
  await checker.page.getByText('核对成功').waitFor()
  const { state, items: ticked } = await paperOf(voters[0])
  assert.deepEqual([state, ticked], ['counted', ['roof']])
})

test('a paper entered for the wrong voter is taken back at its door, and a lost one is printed again', async () => {
  const desk = await at('community', path + '?tab=details')
  await desk.page.getByRole('button', { name: labelOf(voters[1]) }).click()
  await desk.page.getByText('纸质票待第二人核对，尚未计入').waitFor()
  await desk.click('录错撤回')
  await desk.dialog.getByLabel('撤回原因').fill('录错户')
  await desk.send('撤回')
  assert.equal((await paperOf(voters[1])).state, 'retracted')

  await desk.click('补打表决票')
  const text = textOf(await download(desk, 'one.pdf'))
  assert.equal(text.match(/交回截止/g).length, 1)
  assert.ok(text.includes(labelOf(voters[1])))
})

test('one building is printed, and its scanned pile is split and grouped by code', async () => {
  const desk = await at('street', path)
  await choose(desk.page, '打印', '打印表决票')
  await desk.dialog.getByLabel('楼栋').selectOption('1栋')
  await desk.dialog.getByText(`表决票 ${voters.length} 份`).waitFor()
  await desk.page.route('**/sheets/print', (r) =>
    desk.dialog
      .getByRole('progressbar')
      .waitFor()
      .then(() => r.continue()),
  )
  const printed = await download(desk, 'building.pdf')
  const pages = textOf(printed).split('\f')
  const firsts = pages.flatMap((text, i) => (text.includes('交回截止') ? [i + 1] : []))
  assert.equal(firsts.length, voters.length)

  // Two papers whose pages are shuffled, a page without a code and a blank back, as a scanner's pictures.
  const [a, b] = firsts.slice(2)
  for (const [i, n] of [a, b, b + 1, 1, a + 1].entries()) {
    execFileSync('pdftoppm', [
      '-jpeg',
      '-gray',
      '-r',
      '150',
      '-f',
      `${n}`,
      '-l',
      `${n}`,
      printed,
      join(folder, `scan${i}`),
    ])
  }
  const scans = readdirSync(folder)
    .filter((name) => name.startsWith('scan'))
    .sort()
  const images = scans.map((name) => `<img src="data:image/jpeg;base64,${readFileSync(join(folder, name), 'base64')}">`)
  const scanner = await desk.page.context().newPage()
  await scanner.setContent(
    `<style>body{margin:0}img{display:block;height:296mm;break-after:page}</style>${images.join('')}&nbsp;`,
  )
  writeFileSync(join(folder, 'pile.pdf'), await scanner.pdf({ format: 'A4' }))
  await scanner.close()
  writeFileSync(join(folder, 'broken.pdf'), '%PDF-1.7 half')

  const { page, click } = await at('street', path + '?do=enter_scans')
  await skipBatch(page)
  await page.setInputFiles('input[type=file]', [join(folder, 'pile.pdf'), join(folder, 'broken.pdf')])
  await page.getByRole('progressbar').waitFor()
  await page.getByText('共 5 页，归并为 3 张，其中 1 张未识别到编号；另有 1 页空白').waitFor({ timeout: 120_000 })
  await page.getByText('broken.pdf 未能完整读取').waitFor()
  for (const [voter, scanned] of [
    [voters[2], 2],
    [voters[3], 3],
  ]) {
    await page.locator('form').getByText(labelOf(voter)).waitFor()
    if (scanned === 3) await click('是本张的续页，并入本张')
    await page.getByText(`本张 ${scanned} 页`).waitFor()
    if (scanned === 2) await inspect(page, 'paper-pile')
    await page.getByRole('radio', { name: '不同意' }).click()
    await pressEnterButton(page, '录入')
    await page.getByRole('row', { name: labelOf(voter) }).waitFor()
    assert.equal((await paperOf(voter)).scan_file_ids.length, scanned)
  }
})

test('the answers of a questionnaire are entered with the choice', async () => {
  const form = await formMotion()
  const of = '/motions/' + form.id
  const [voter] = (await call(token, 'GET', of + '/voters')).items
  const { page } = await at('street', `${of}?do=enter_papers&voter=${voter.voter_id}`)
  await page.getByRole('radio', { name: /^\d? ?同意/ }).click()
  await page.getByLabel('停车位').check()
  await page.getByLabel('同意填写本题').check()
  await page.getByRole('spinbutton').fill('2')
  await page.getByRole('radio', { name: '租户' }).check()
  const [sent] = await Promise.all([page.waitForRequest((r) => methodOf(r) === 'PUT'), pressEnterButton(page, '录入')])
  await page
    .getByRole('row', { name: labelOf(voter) })
    .locator('.met-w')
    .waitFor()
  assert.deepEqual(sent.postDataJSON().answers, { works: ['w4'], old: 2 })
  assert.equal((await paperOf(voter, of)).relation, 'tenant')
  await call(token, 'POST', of + '/close', { reason: '演练' })
  const { survey_id } = await call(token, 'GET', of)
  assert.equal((await call(token, 'GET', `/surveys/${survey_id}/results`)).responses, 1)
})

test('the second check reads the answers too, and the grid worker corrects them on the phone', async (t) => {
  const form = await draft({ kind: 'willingness', title: '入户问卷', paper_check: 'double' })
  const of = '/motions/' + form.id
  const questions = [{ code: 'rooms', type: 'number', label: '漏水的房间数', min: 0, max: 10 }]
  const audience = { type: 'estate', id: estate.id }
  const survey = { title: '漏水情况', audience, unit: 'household', anonymous: false, motion_id: form.id, questions }
  await call(token, 'POST', '/surveys', { ...survey, opens_at: form.opens_at, closes_at: form.closes_at })
  await call(token, 'POST', of + '/publish')
  t.after(() => call(token, 'POST', of + '/cancel', { reason: '演练' }))
  const [voter] = (await call(token, 'GET', of + '/voters?building=1栋')).items
  const entry = { channel: 'paper', choice: 'agree', signed_on: today, answers: { rooms: 2 } }
  await call(await logIn('grid'), 'PUT', `${of}/ballots/${voter.voter_id}`, entry)

  const checker = await at('community', of + '?do=check_papers')
  await openDoor(checker.page, labelOf(voter))
  const read = async (page) => {
    await page.getByRole('radio', { name: /^\d? ?同意/ }).click()
    await page.getByRole('spinbutton').fill('3')
  }
  await read(checker.page)
  await pressEnterButton(checker.page, '核对')
  await checker.click('纸上确为“漏水的房间数：3”，通知录入人')
  await checker.page.getByText('1 张已登记不一致').waitFor()

  const { browser, page } = await open({ width: 390, height: 844 })
  t.after(() => browser.close())
  await page.goto(BASE + '/office/?demo=grid')
  await page.getByText(/您录入“漏水的房间数：2”，.*读作“漏水的房间数：3”/).waitFor()
  await inspect(page, 'grid-reading')
  await page.getByRole('button', { name: '更正' + labelOf(voter) }).click()
  await read(page)
  await page.getByLabel('更正的原因').fill('看错了')
  await page.getByRole('button', { name: '保存，下一张' }).click()
  await page.getByText('复核不一致，待更正').waitFor({ state: 'detached' })

  await checker.page.reload()
  await openDoor(checker.page, labelOf(voter))
  await read(checker.page)
  await pressEnterButton(checker.page, '核对')
  await checker.page.getByText('核对成功').waitFor()
  assert.equal((await paperOf(voter, of)).state, 'counted')
})

test('a scrutineer is named and dismissed, and the silence rule is recorded', async () => {
  const { voter } = await ownerBound(motion.id)
  const { page, dialog, click, send } = await at('street', path + '?tab=details')
  await choose(page, '更多', '监票人')
  await chooseDoor(dialog, voter)
  await click('指定为监票人')
  await dialog.getByRole('button', { name: /^卸任/ }).waitFor()
  assert.equal((await call(token, 'GET', path + '/scrutineers')).total, 1)
  await dialog.getByRole('button', { name: /^卸任/ }).click()
  await dialog.getByText('尚未指定').waitFor()
  assert.equal((await call(second, 'GET', path + '/scrutineers')).total, 0)
  await send('关闭')

  await choose(page, '更多', '从多数规则')
  await dialog.getByLabel('条款', { exact: true }).fill('第十二条')
  await dialog.getByLabel('条款原文').fill('未参与表决的，视为同意多数意见。')
  await dialog.getByLabel('通过日期').fill('2020-05-01')
  await dialog.getByLabel('文件照片').setInputFiles(PICTURE)
  await send('保存')
  await page.getByText('从多数规则（仅供参考）').waitFor()
  assert.equal((await call(token, 'GET', path)).silence_rule.clause, '第十二条')
})

test('sealing warns of an empty receipt log; a cancelled vote is copied and published with an attachment', async () => {
  const { page, dialog, click, send } = await at('street', path)
  await choose(page, '更多', '提前出结果')
  await dialog.getByText('收票登记为空').waitFor()
  await send('返回')
  await choose(page, '更多', '取消表决')
  await dialog.getByLabel('取消原因').fill('演练')
  await send('取消表决')
  await page.getByText('这次表决已经取消').waitFor()
  await openMenu(page, '更多')
  await click('复制为新表决')
  await openSettings(page)
  await page.getByLabel('添加附件').setInputFiles(PICTURE)
  await page.getByRole('button', { name: '删除附件 1' }).waitFor()
  await click('发布')
  await dialog.getByText('马上开始').waitFor()
  await send('发布')
  await page.getByRole('heading', { name: '参与情况' }).waitFor()
  const copy = await call(token, 'GET', '/motions/' + page.url().split('/').pop())
  assert.deepEqual([copy.id === motion.id, copy.status, copy.items, copy.file_ids.length], [false, 'open', items, 1])
  const owner = await ownerBound(copy.id)
  assert.deepEqual((await ask('GET', `/motions/${copy.id}/files`, undefined, owner.token)).file_ids, copy.file_ids)
  await call(token, 'POST', `/motions/${copy.id}/cancel`, { reason: '演练' })
})
