// The estate's page states turnout, money and late works; the shared fields hold what was chosen.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { dayAhead, thisYear } from '../dates.mjs'
import { ask, bind, makePerson } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inDays, inspect, makeEstate, PICTURE, postResult } from './tasks.mjs'
import { choose } from './menus.mjs'

const at = deskOf('street')
const readCard = (page, name) => page.getByRole('region', { name, exact: true }).innerText()

async function publishScheme(token, estate, fiscalFen, cashFen) {
  const { id } = await call(token, 'POST', '/schemes', {
    scope: { type: 'estate', id: estate.id },
    title: '改造方案',
    coverage: '全部楼栋',
    focus: '屋面',
    starts_on: dayAhead(30),
    ends_on: dayAhead(200),
    contents: [{ code: 'roof', quantity_hundredths: 100, estimate_fen: fiscalFen + cashFen }],
    funds: [
      { source: 'fiscal', ground: 'public_infrastructure', amount_fen: fiscalFen },
      { source: 'cash', amount_fen: cashFen },
    ],
  })
  await call(token, 'POST', `/schemes/${id}/publish`)
  return id
}

async function vote(motionId, owners, choice) {
  for (const owner of owners) {
    const [{ voter_id }] = (await ask('GET', '/motions/' + motionId, undefined, owner)).my_ballots
    await ask('PUT', `/motions/${motionId}/ballots/${voter_id}`, { choice }, owner)
  }
}

async function bindOwners(estate) {
  const owners = []
  for (const home of estate.homes) owners.push(await bind(makePerson(), home.id))
  return owners
}

test('a running vote shows its turnout and no choices, and a sealed one its agreement', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '页面')
  const empty = await at('street', '/estates/' + estate.id)
  await empty.page.getByRole('region', { name: '居民', exact: true }).waitFor()
  assert.equal(await empty.page.getByRole('region', { name: /资金|同时在办|还缺|办过的事|满意度/ }).count(), 0)

  const owners = await bindOwners(estate)
  const { id } = await call(token, 'POST', '/motions', {
    scope: { type: 'estate', id: estate.id },
    kind: 'willingness',
    title: '改造意愿',
    text: '是否同意？',
    opens_at: inDays(-0.01),
    closes_at: inDays(1),
  })
  await call(token, 'POST', `/motions/${id}/publish`)

  await vote(id, owners.slice(0, 3), 'oppose')
  const { page } = await at('street', '/estates/' + estate.id)
  const running = await readCard(page, '正在表决')
  assert.match(running, /3\/12 户已参与[^]*即 8 户[^]*还差 5 户/)
  assert.doesNotMatch(running, /同意/)
  await inspect(page, 'estate-running')

  await vote(id, owners.slice(3), 'agree')
  await call(token, 'POST', `/motions/${id}/close`, { reason: '全部投完' })
  await at('street', '/estates/' + estate.id)
  assert.match(await readCard(page, '居民同意情况'), /意愿征询通过[^]*9\/12 户同意[^]*100\.00%[^]*75\.00%/)
  assert.match(await page.getByRole('list', { name: '阶段' }).innerText(), /意愿\s+同意 9\/12 户/)
})

test('planned money is in 万元 only where that is exact', async () => {
  const token = await logIn('street')
  for (const [cashFen, shown] of [
    [48_000_00, /计划投资 66 万元[^]*61\.2 万元[^]*居民出资\s+4\.8 万元[^]*平均每户 4,000\.00 元/],
    [48_049_00, /计划投资 660,049\.00 元[^]*居民出资\s+48,049\.00 元[^]*平均每户约 4,004\.08 元/],
  ]) {
    const estate = await makeEstate(token, '资金')
    await publishScheme(token, estate, 612_000_00, cashFen)
    const { page } = await at('street', '/estates/' + estate.id)
    assert.match(await readCard(page, '资金'), shown)
    await inspect(page, 'estate-money')
  }
})

test('a residents’ part that is passed over stands under 还缺', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '暂缓')
  const owners = await bindOwners(estate)
  const scheme = await publishScheme(token, estate, 612_000_00, 48_000_00)
  const terms = { kind: 'ordinary', opens_at: inDays(-0.01), closes_at: inDays(1) }
  const { id } = await call(token, 'POST', `/schemes/${scheme}/motion`, terms)
  await call(token, 'POST', `/motions/${id}/publish`)
  await vote(id, owners, 'agree')
  await call(token, 'POST', `/motions/${id}/close`, { reason: '全部投完' })
  const project = {
    estate_id: estate.id,
    batch_year: thisYear,
    responsible_unit: '县住建局',
    responsible_person: '测试',
  }
  await call(token, 'POST', '/projects', project)

  const { page, click } = await at('street', '/estates/' + estate.id)
  assert.match(await readCard(page, '居民同意情况'), /方案表决通过[^]*按面积：全部面积中 100\.00% 参与/)
  await page.locator('[data-step=post_result] .go').click()
  await postResult(page)
  await page.getByRole('link', { name: '回到' + estate.name }).click()
  await page.locator('[data-step=open_collection]').waitFor()
  await inspect(page, 'estate-collect')
  await click('暂不筹资')
  await page.locator('[data-step=open_collection]').waitFor({ state: 'detached' })
  const lacking = page.getByRole('region', { name: '还缺' })
  const unfold = lacking.getByRole('button', { name: /^展开/ })
  if (await unfold.count()) await unfold.click()
  assert.match(await lacking.innerText(), /居民出资 48,000\.00 元尚未开始筹集/)
})

test('late works show on the estate', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '超期')
  const dates = { started: { actual: dayAhead(-60) }, finished: { planned: dayAhead(-12) } }
  await call(token, 'POST', '/projects', { estate_id: estate.id, batch_year: thisYear, dates })
  const { page } = await at('street', '/estates/' + estate.id)
  assert.match(await page.getByRole('status', { name: '工程超期' }).innerText(), /完工，已超期 12 天/)
  await inspect(page, 'estate-late')
})

test('a time is Chinese time in any zone, and chosen files are added and removed', async (t) => {
  const { browser, page } = await open({ width: 1366, height: 650 }, { timezoneId: 'America/Los_Angeles' })
  t.after(() => browser.close())
  await page.goto(`${BASE}/office/?demo=street#/parts`)
  assert.equal(await page.getByLabel('截止时间').inputValue(), '2026-12-21T18:00')

  await page.getByLabel('张贴照片').setInputFiles(PICTURE)
  await page.getByLabel('张贴照片').setInputFiles([PICTURE, { ...PICTURE, name: '二.png' }])
  const readNames = () => page.locator('.file-field .file > span').allInnerTexts()
  assert.deepEqual(await readNames(), ['材料.png', '二.png'])
  await inspect(page, 'parts-fields')
  await page.getByRole('button', { name: '移除' }).first().click()
  assert.deepEqual(await readNames(), ['二.png'])
})

test('willingness can be asked by a vote that carries the questionnaire', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '附卷')
  const { page, dialog, click, send } = await at('street', '/estates/' + estate.id)
  await choose(page, '更多', '征询意愿')
  const box = page.getByLabel('附入户调查问卷')
  async function attach() {
    await box.click()
    await box.and(page.locator(':checked:enabled')).waitFor()
  }
  await attach()
  await page.getByLabel('截止', { exact: true }).fill(inDays(25).slice(0, 10) + 'T18:00')
  await box.click()
  await send('删除问卷')
  await box.and(page.locator(':not(:checked)')).waitFor()
  await attach()
  await click('发布')
  await dialog.getByText('所附问卷一并发布').waitFor()
  const [, motionId] = page.url().match(/motions\/(.+)\/draft/)
  const { id } = (await call(token, 'GET', '/surveys')).items.find((survey) => survey.motion_id === motionId)
  const { questions } = await call(token, 'GET', '/surveys/' + id)
  assert.ok(questions.length > 0 && questions.every(({ code }) => code !== 'agree'), 'the vote asks for the consent')
  await send('发布')
  await call(token, 'POST', `/motions/${motionId}/cancel`, { reason: '测试结束' })
})
