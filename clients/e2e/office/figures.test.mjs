// The figures on screen are the server's: the meters of a failed poll and vote, and the 通报 on 投诉统计.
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
