// A scrutineer reads a paper with a questionnaire, and records where it differs from its entry.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { asClerk, dayAhead } from './renewal-world.mjs'
import { ask, formMotion, freeVoter, ownerBound, phone } from './world.mjs'

test('the answers of a questionnaire are shown, and a differing one reaches the office', async (t) => {
  const { id } = await formMotion({ paper_check: 'double' })
  const checker = await ownerBound(id)
  const [binding] = (await ask('GET', '/me', undefined, checker.token)).bindings
  await asClerk('POST', `/motions/${id}/scrutineers`, { binding_id: binding.id })
  const { voter_id } = await freeVoter(id)
  await asClerk('PUT', `/motions/${id}/ballots/${voter_id}`, {
    channel: 'paper',
    choice: 'agree',
    signed_on: dayAhead(0),
    answers: { works: ['w2', 'w0'], old: 2 },
    sensitive_consents: ['old'],
  })

  const p = await phone(t, checker.openid)
  await p.go('scrutiny/papers?id=' + id)
  await p.sees('屋面修缮，供水管网')
  await p.sees('2位')
  for (const button of ['不一样', '下一步', '交上去']) await p.tap(button)
  await p.sees('与录入的内容一致')
  for (const button of ['60岁以上', '＋', '下一步', '交上去']) await p.tap(button)
  await p.sees('不一样的1张')
  const [{ read }] = (await asClerk('GET', `/motions/${id}/readings`)).items
  assert.deepEqual([read.choice, read.answers], ['agree', { works: ['w2', 'w0'], old: 3 }])
  await asClerk('POST', `/motions/${id}/cancel`, { reason: '试用结束' })
})
