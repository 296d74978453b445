// What somebody without a bound home reads behind a stairwell's code and a forwarded link.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { printedCode } from '../weapp/phone.mjs'
import { makeEstate } from './landlord.mjs'
import { announceOutage, asClerk, residentOf } from './renewal-world.mjs'
import { publishSurvey } from './surveys.mjs'
import { findBarriers } from './unsighted.mjs'
import { makePerson, phone } from './world.mjs'

const size = { width: 375, height: 667 }

async function inspect(p, name, ...texts) {
  for (const words of texts) await p.sees(words)
  await p.settled()
  await savePicture(p.page, 'newcomer-' + name)
  assert.deepEqual(await findBarriers(p.page), [])
}

async function makePlace() {
  const { estate, homes } = (await makeEstate()).near
  const [unit] = (await asClerk('GET', `/estates/${estate.id}/units`)).items
  return { estate, unit, owner: await residentOf(homes[0].id), outage: await announceOutage(unit) }
}

test('a stairwell’s printed code shows the estate and its outage, also during a vote', async (t) => {
  const { estate, unit, owner } = await makePlace()
  const door = 'door/index?scene=' + (await printedCode('unit', unit.id)).scene
  const p = await phone(t, makePerson(), { size })
  await p.go(door)
  await inspect(p, 'estate', /^.+社区$/, estate.name, '换水管，停水', '找到您家')
  await p.tap('换水管，停水')
  await inspect(p, 'text', '请先存好水', '街道办事处')

  const bound = await phone(t, owner.openid)
  await bound.go(door)
  await bound.sees('我家')

  const time = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 5 * 86_400_000) }
  const draft = { kind: 'willingness', title: '修屋面', text: '是否同意修屋面？', ...time }
  const { id } = await asClerk('POST', '/motions', { ...draft, scope: { type: 'estate', id: estate.id } })
  await asClerk('POST', `/motions/${id}/publish`)
  await p.revisit(door)
  await inspect(p, 'vote', '去投票', /^.+社区$/, estate.name, '换水管，停水')
})

test('a notice leads back to the home screen and its survey, and a newcomer can open both when they are forwarded', async (t) => {
  const { estate, owner, outage } = await makePlace()
  const survey = await publishSurvey(estate)
  const sender = await phone(t, owner.openid, { size, permissions: ['clipboard-read', 'clipboard-write'] })
  async function forward(scene) {
    await sender.tap('转发到微信群')
    await sender.sees('到群里粘贴')
    const link = await sender.page.evaluate(() => navigator.clipboard.readText())
    assert.equal(decodeURIComponent(new URL(link).hash), '#/pages/door/index?scene=' + scene)
    const recipient = await phone(t, makePerson(), { size })
    await recipient.page.goto(link)
    return recipient
  }
  await sender.go('notice/detail?id=' + outage.id)
  await inspect(sender, 'sender', '街道办事处', /\d+月\d+日.+到/)
  const reader = await forward('n:' + outage.id)
  await inspect(reader, 'notice', '请先存好水', '街道办事处', /\d+月\d+日.+到/)

  for (const words of ['知道了', '拒绝', '去填问卷']) await sender.tap(words)
  await sender.sees('第1题')
  const asked = await forward('q:' + survey.id)
  await inspect(asked, 'survey', survey.title)
  await asked.tap('找到您家')
  await asked.sees(/您家在哪|您家是哪/)

  await asClerk('POST', `/notices/${outage.id}/withdraw`, { reason: '不停了' })
  const late = await phone(t, makePerson(), { size })
  await late.page.goto(reader.page.url())
  await inspect(late, 'withdrawn', '这份通知已经撤回', '不停了')
  await sender.revisit('notice/detail?id=' + outage.id)
  await sender.sees('这份通知已经撤回')
  assert.equal(await sender.button('转发').count(), 0)
})
