import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('an estimate of 12万 is saved, and an unreadable one stays in its field', async () => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '概算')
  const { page, click } = await at('street', '/schemes/new?estate=' + estate.id)
  let saves = 0
  page.on('request', (request) => {
    if (request.method() === 'POST' && request.url().endsWith('/schemes')) saves++
  })
  await page.getByRole('checkbox').first().check()
  const estimate = page.getByLabel('的概算，元')
  await estimate.pressSequentially('11万多')
  await click('保存')
  await page.getByRole('radiogroup', { name: '类别' }).getByRole('radio').last().click()
  await page.getByRole('alert').getByText('没认出这个数').waitFor()
  assert.equal(await estimate.inputValue(), '11万多')
  await inspect(page, 'estimate-unreadable')

  await estimate.fill('12万')
  await click('保存')
  await estimate.waitFor({ state: 'detached' })
  await page.getByText('120,000.00').first().waitFor()
  const scheme = await call(token, 'GET', '/schemes/' + page.url().split('/').pop())
  assert.equal(scheme.estimate_fen, 12_000_000)
  assert.equal(saves, 1)
})
