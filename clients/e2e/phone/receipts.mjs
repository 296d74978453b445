// A vote of its own for the journeys that check a receipt.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { api, ask, office, openMotion } from './world.mjs'

const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()

/** newVote publishes a vote; its text has a character beyond U+FFFF, which the signature covers too. */
export async function newVote() {
  const { scope } = await openMotion()
  const draft = {
    scope: { type: scope.type, id: scope.id },
    kind: 'ordinary',
    title: '粉刷楼道',
    text: '是否同意粉刷楼道？',
    summary: '由𠮷祥施工队粉刷。',
    opens_at: inDays(-0.01),
    closes_at: inDays(5),
  }
  const { id } = await ask('POST', '/staff/motions', draft, await office())
  await ask('POST', `/staff/motions/${id}/publish`, undefined, await office())
  return id
}

export const seal = async (id) => ask('POST', `/staff/motions/${id}/close`, { reason: '提前结束' }, await office())

/** verifyReceipt runs `gongdi verify --receipt` on a saved file and the bundle of `vote`, such as motions/ID. */
export async function verifyReceipt(vote, file) {
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const bundle = await fetch(`${api}/staff/${vote}/evidence.zip`, { headers })
  assert.equal(bundle.status, 200)
  writeFileSync(file + '.zip', Buffer.from(await bundle.arrayBuffer()))
  const [program, ...first] = process.env.GONGDI ? [process.env.GONGDI] : ['go', 'run', '.']
  const options = { cwd: new URL('../../..', import.meta.url), encoding: 'utf8' }
  return spawnSync(program, [...first, 'verify', file + '.zip', '--receipt', file], options)
}
