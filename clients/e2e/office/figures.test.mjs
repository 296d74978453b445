// The figures on screen are the server's: the board, the meters of a failed poll and vote, and the 通报 on 投诉统计.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { download, inDays, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street')
let token
before(async () => {
  token = await logIn('street')
})

/** Seals a vote of a new estate with twelve homes of 80 m², in which 2 agree and 6 do not, and reads its last meter. */
async function readMeter(kind) {
  const estate = await makeEstate(token, '刻度' + kind.length)
  const post = (address, body) => call(token, 'POST', address, body)
  const scope = { type: 'estate', id: estate.id }
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const { id } = await post('/motions', {
    scope,
    kind,
    title: '改造',
    text: '是否同意？',
    paper_check: 'single',
    ...time,
  })
  await post(`/motions/${id}/publish`)
  const { items } = await call(token, 'GET', `/motions/${id}/voters`)
  for (const [i, voter] of items.slice(0, 8).entries()) {
    const paper = { channel: 'paper', choice: i < 2 ? 'agree' : 'oppose', signed_on: today }
    await call(token, 'PUT', `/motions/${id}/ballots/${voter.voter_id}`, paper)
  }
  await post(`/motions/${id}/close`, { reason: '全部收回' })
  const { page } = await at('street', '/motions/' + id)
  const words = await page.locator('.consent-meter', { hasText: '还差' }).innerText()
  await inspect(page, 'meter-' + kind)
  return words.replaceAll(/\s/g, '')
}

test('a poll needed two thirds of the eight who took part', async () => {
  assert.match(await readMeter('willingness'), /三分之二，即6户.*25\.00%2\/8户还差4户/)
})

test('an owners’ vote needed more than half of their heads and their area', async () => {
  assert.match(await readMeter('ordinary'), /超过一半，即5户.*2\/8户还差3户.*160\.00\/640\.00㎡还差160\.01㎡/)
})

test('the 通报 is printed from 投诉统计', async () => {
  const { page, click } = await at('street', '/complaints/statistics')
  await page.getByRole('columnheader', { name: '按期办结率' }).waitFor()
  await inspect(page, 'case-statistics')
  await click('打印通报')
  await inspect(page, 'case-bulletin')
  assert.match((await download(page, '打印')).replaceAll(/\s/g, ''), /诉求办理情况通报.*按期办结/)
})

test('an estate’s homes, dwellings and owners are each named', async () => {
  const { page } = await at('street', '/estates')
  const row = page.getByRole('row', { name: /临江花园/ })
  assert.match(await row.innerText(), /房屋 94 户[^]*\/81 户业主/)
  await row.getByRole('link', { name: '临江花园', exact: true }).click()
  await page.getByText('房屋 94 户，其中住宅 84 户').waitFor()
})

test('with a zone chosen, the board counts its estate alone, which is finished and not unasked', async () => {
  const estate = await makeEstate(token, '片区')
  const days = { accepted_on: '2025-11-20', handed_over_on: '2025-12-01' }
  const { id, dates } = await call(token, 'PUT', `/estates/${estate.id}/finished`, days)
  await call(token, 'PUT', '/projects/' + id, { batch_year: 2025, dates, zone: '河东片区' })
  const { page, seen } = await at('street', '/estates')
  await page.getByLabel('片区', { exact: true }).selectOption('河东片区')
  await page.getByRole('heading', { name: '鼓场街道河东片区的 1 个小区' }).waitFor()
  await seen.settled()
  const shown = (await page.locator('main').innerText()).replaceAll(/\s/g, '')
  assert.match(shown, /房屋12户.*0个表决通过0个意愿通过.*0个尚无结论1个无记录.*无征询记录/)
  await inspect(page, 'board-zone')
})
