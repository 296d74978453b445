// A subscribe message reaches only those who were asked for its template in a tap.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { ask, openMotion, ownerBound } from '../phone/world.mjs'
import { learned, templatesAsked, weapp } from './phone.mjs'

const root = new URL('../../../', import.meta.url).pathname
const sources = (folder, name) =>
  readdirSync(root + folder, { recursive: true })
    .filter((file) => name.test(file) && !file.endsWith('_test.go'))
    .map((file) => readFileSync(`${root}${folder}/${file}`, 'utf8').replace(/^\s*\/\/.*$/gm, ''))
    .join('\n')
const found = (text, pattern) => [...text.matchAll(pattern)].map((m) => m[1])
const occasions = JSON.parse(readFileSync(root + 'clients/resident/src/platform/occasions.json'))
const forStaff = /^(case_|assessment_|supervision_|joint_|office_|system_)/

test('every kind that the server sends to residents has a tap that asks for it', () => {
  const services = sources('service', /\.go$/)
  const sent = [
    ...found(services, /Notification\{\s*Kind: "(\w*[^\W_])"/g),
    ...found(services, /notification\.Kind = "(\w+)"/g),
    ...found(services, /\b[mM]essage[A-Z]\w+ += "(\w+)"/g),
    ...found(services, /\bKindVote\w+ += "(\w+)"/g),
    ...found(services, /newNotification\(&?b, "(\w+)"/g),
    ...found(services, /\wEntered += "(\w+_entered)"/g),
    ...found(sources('model', /\.go$/), /ReminderKind = "(\w+)"/g).map((kind) => 'motion_' + kind),
  ].filter((kind) => !forStaff.test(kind))
  for (const kind of ['motion_closing_4h', 'binding_verified', 'ballot_conflict', 'work_day'])
    assert.ok(sent.includes(kind), `the search misses ${kind}`)
  const asked = Object.values(occasions).flat()
  assert.deepEqual(
    sent.filter((kind) => !asked.includes(kind)),
    [],
    'kinds missing from occasions.json',
  )
  const tapped = found(sources('clients/resident/src', /\.(vue|ts)$/), /askForNews\('(\w+)'\)/g)
  assert.deepEqual(
    Object.keys(occasions).filter((name) => !tapped.includes(name)),
    [],
    'occasions without a tap',
  )
})

async function tapReminders(p, times) {
  p.go('me/index')
  await learned(p)
  for (let i = 1; i <= times; i++) {
    await p.tap('微信提醒')
    await p.until('panel', () => p.calls.filter((c) => c.name === 'requestSubscribeMessage').length === i)
  }
  return [...new Set(templatesAsked(p))].sort()
}

test('微信提醒 goes through all templates, that of * too', async (t) => {
  const owner = await ownerBound((await openMotion()).id)
  const { items } = await ask('GET', '/me/subscriptions', undefined, owner.token)
  const all = [...new Set(items.map((i) => i.template_id))].sort()
  assert.deepEqual(await tapReminders(weapp(t, owner.openid), Math.ceil(all.length / 3)), all)
})

test('long-term and one-time templates are asked for in different panels', async (t) => {
  const items = [
    { kind: 'notice', template_id: 'long', long_term: true, allowed: 0 },
    { kind: '*', template_id: 'once', long_term: false, allowed: 0 },
  ]
  const instead = (_, o) =>
    o.url.endsWith('/subscriptions') ? { statusCode: 200, header: OURS.headers, data: { items } } : undefined
  const p = weapp(t, (await ownerBound((await openMotion()).id)).openid, { instead, longTerm: ['long'] })
  assert.deepEqual(await tapReminders(p, 2), ['long', 'once'])
})
