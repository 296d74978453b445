// Who reads what: an owner their exemption and ended binding, a former community no answers.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, bind, makePerson, office, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { makeEstate } from './tasks.mjs'

const at = deskOf('community')
const post = async (path, body = {}) => ask('POST', '/staff' + path, body, await office())
const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()

test('an owner finds their exemption and an ended binding in their data', async (t) => {
  const estate = await makeEstate(await office(), '资料')
  const person = makePerson()
  const token = await bind(person, estate.homes[1].id, 'tenant')
  const { bindings } = await ask('GET', '/me', undefined, token)
  await post(`/bindings/${bindings[0].id}/end`, { cause: 'moved_out', reason: '租期已满' })
  await bind(person, estate.homes[0].id)
  const collection = await post('/collections', {
    scope: { type: 'estate', id: estate.id },
    title: '楼道整修',
    basis: 'per_home',
    amount_fen: 5000,
    due_on: inDays(30).slice(0, 10),
    exemptions: [{ property_id: estate.homes[0].id, reason: '低保户' }],
  })
  await post(`/collections/${collection.id}/publish`)
  const p = await phone(t, person)
  await p.go('me/index')
  await p.tap(/看看存了我哪些资料/)
  await p.tap(/社区停用的房子/)
  await p.sees('租期已满')
  await savePicture(p.page, 'data-ended-binding')
  await p.tap(/免交和改过的金额/)
  await p.sees('低保户')
  await p.sees('不用交')
  await savePicture(p.page, 'data-exemption')
})

test('a community is told that its survey passed to the street with a moved estate', async () => {
  const estate = await makeEstate(await office(), '划转')
  const title = estate.name + '所在社区的问卷'
  const survey = await post('/surveys', {
    title,
    audience: { type: 'community', id: '520523001001' },
    unit: 'household',
    anonymous: false,
    opens_at: inDays(-0.01),
    closes_at: inDays(5),
    questions: [{ code: 'why', type: 'text', label: '意见' }],
  })
  await post(`/surveys/${survey.id}/publish`)
  await ask('PATCH', '/staff/estates/' + estate.id, { area_code: '520523001002', reason: '区划调整' }, await office())
  const { page } = await at('community', '/surveys')
  await page.getByRole('link', { name: title }).click()
  await page.getByText('答卷和统计请向街道了解').waitFor()
  assert.equal(await page.getByLabel('门牌', { exact: true }).count(), 1)
  await savePicture(page, 'survey-of-the-street')
  await post(`/surveys/${survey.id}/close`)
})
