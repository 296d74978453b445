// A decision is put to the vote again, replaced, annulled, and the annulment taken back.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { bind, colleague, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, openMenu, openSettings } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, inDays, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street')
const openid = makePerson()
const question = (title, more) => ({ kind: 'ordinary', title, text: '是否同意？', ...more })
let token, second, estate

before(async () => {
  token = await logIn('street')
  second = await colleague()
  estate = await makeEstate(token, '撤销')
  await bind(openid, estate.homes[0].id)
})

async function publish(body) {
  const shared = {
    scope: { type: 'estate', id: estate.id },
    opens_at: inDays(-0.01),
    closes_at: inDays(7),
    paper_check: 'single',
  }
  const { id } = await call(token, 'POST', body.motions ? '/assemblies' : '/motions', { ...shared, ...body })
  return call(token, 'POST', `/motions/${id}/publish`)
}

async function pass(motion) {
  const marks = motion.motions?.map((q) => ({ motion_id: q.id, choice: 'agree' }))
  for (const voter of (await call(token, 'GET', `/motions/${motion.id}/voters`)).items) {
    const paper = { channel: 'paper', choice: 'agree', signed_on: today, marks }
    await call(token, 'PUT', `/motions/${motion.id}/ballots/${voter.voter_id}`, paper)
  }
  return call(token, 'POST', `/motions/${motion.id}/close`, { reason: '全部收回' })
}

async function annul(id, questionTitle) {
  const { page, dialog, click, send } = await at('street', '/motions/' + id)
  await choose(page, '更多', '登记撤销')
  if (questionTitle) await dialog.getByLabel('撤销的议题').selectOption({ label: questionTitle })
  await dialog.getByLabel('文书名称和文号').fill('（2026）测0101民初1号判决书')
  await dialog.getByLabel('撤销机关').selectOption('court')
  await dialog.getByLabel('撤销日期').fill(today)
  await dialog.getByLabel('理由').fill('程序违法')
  await click('查看影响')
  await dialog.getByText('通知已绑定房屋的居民 1 人').waitFor()
  await inspect(page, 'annul-form')
  await click('提交复核')
  await send('知道了')
  return confirm(id)
}

async function confirm(id) {
  const { items } = await call(second, 'GET', '/endings?of=' + id)
  await call(second, 'POST', `/endings/${items[0].id}/confirm`, {})
  return at('street', '/motions/' + id)
}

test('a replacing vote says so on its ballot, and its annulment restores the old decision', async (t) => {
  const old = await pass(await publish(question('建车棚')))
  const { page, click, send, dialog } = await at('street', '/motions/' + old.id)
  await choose(page, '更多', '重新表决')
  await send('起草')
  await page.getByRole('option', { name: '建车棚', selected: true }).waitFor({ state: 'attached' })
  await inspect(page, 'replaces-draft')
  await click('发布')
  await dialog.getByText('如果通过，就取代').waitFor()
  await send('返回检查')

  const next = await publish(question('改建花园', { replaces: old.id }))
  await at('street', '/motions/' + next.id)
  await choose(page, '打印', '打印表决票')
  assert.match(await download(page, /^生成/), /如果通过，就取代/)
  const p = await phone(t, openid)
  await p.go('motion/detail?id=' + next.id)
  await p.sees('的决定“建车棚”')
  await pass(next)
  await p.revisit('motion/result?id=' + old.id)
  await p.sees('已被取代')

  await annul(next.id)
  await page.getByRole('heading', { name: '已撤销（原为通过）' }).waitFor()
  await page.getByRole('button', { name: '公示撤销' }).waitFor()
  await inspect(page, 'annulled')
  await openMenu(page, '打印')
  assert.match(await download(page, '打印结果公告'), /已撤销[^]*人民法院[^]*全体业主/)
  assert.equal(JSON.parse(await download(page, '下载撤销记录')).motion_id, next.id)
  assert.equal((await call(token, 'GET', '/motions/' + old.id)).ended, undefined)
  await p.revisit('inbox/index')
  await p.tap(/投票结果被撤销了|投票有结果了，已撤销/) // the clock may tell the result after the annulment
  await p.sees('原来的结果不算数了')

  await click('撤回')
  await dialog.getByLabel('理由').fill('再审改判')
  await click('查看影响')
  await send('提交复核')
  await confirm(next.id)
  await page.getByRole('heading', { name: '通过', exact: true }).waitFor()
})

test('one question of an assembly is annulled', async (t) => {
  const { id } = await pass(await publish({ title: '业主大会', motions: [question('停车收费'), question('养犬公约')] }))
  const { page } = await annul(id, '停车收费')
  await page.getByRole('row', { name: /停车收费.*已撤销/ }).waitFor()
  await page.getByRole('cell', { name: '通过', exact: true }).waitFor()
  await inspect(page, 'annulled-question')
  await openMenu(page, '打印')
  assert.match(await download(page, '打印结果公告'), /议题“停车收费”已撤销/)
  const p = await phone(t, openid)
  await p.go('motion/result?id=' + id)
  await p.sees('已撤销')
})

test('a willingness vote is asked again, or marked as another matter', async () => {
  const { id } = await pass(await publish(question('改造意愿', { kind: 'willingness' })))
  const { page, send } = await at('street', '/motions/' + id)
  await choose(page, '更多', '重新征询')
  await send('起草')
  const warning = page.getByText('以这次征询为准')
  await warning.waitFor()
  await inspect(page, 'ask-again')
  await openSettings(page)
  await page.getByLabel('另一事项').check()
  await warning.waitFor({ state: 'detached' })
})

test('the second person finds an annulment in the day’s work, confirms it and settles its task', async () => {
  const { id } = await pass(await publish(question('装道闸')))
  const annulment = { by: 'court', document: '民初2号', on: today, reason: '程序违法' }
  await call(second, 'POST', `/motions/${id}/annul`, annulment)
  const { page, dialog, click, send } = await at('street', '/today')
  await page.locator('main a[href$="/endings"]').first().click()
  const card = page.locator('.ending', { hasText: '装道闸' })
  await card.getByRole('button', { name: '复核' }).click()
  await click('查看影响')
  await dialog.getByText('民初2号').waitFor()
  await inspect(page, 'endings-confirm')
  await send('确认')
  await card.getByText('已生效').waitFor()
  await inspect(page, 'endings')
  await card.getByRole('button', { name: '办结' }).click()
  await dialog.getByLabel('处理结果').fill('已张贴通告')
  await send('办结')
  await card.waitFor({ state: 'detached' })
})
