// What the phone's ballot on a lift shows to each kind of voter.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { listLiftTerms } = await loadTypeScript('../../resident/src/ballot/lifts.ts')

const lift = { title: '方案一', version: 2, cost_fen: 30_000_000, share_fen: 0, homes: 1 }
const TOTAL = '总价 30万元 方案一（第2版）'
const read = (own) =>
  listLiftTerms({ ...lift, ...own }).map((t) =>
    [t.name, t.sum ? `[${t.value}]` : t.value, t.note].filter(Boolean).join(' '),
  )

test('a tenant reads no figure, and is not told that the home pays nothing', () => {
  assert.deepEqual(read({ shares_hidden: true }), ['出钱的事 只问房主', TOTAL])
})

test('an owner of several homes reads their sum large, and her compensation below it', () => {
  assert.deepEqual(read({ homes: 2, share_fen: 5_000_050, compensation_fen: 100_000 }), [
    '您家出 [50,000.50元] 2套房一共',
    '给您家补偿 1,000元',
    TOTAL,
  ])
})

test('a home that only advances the subsidy still reads what it pays first', () => {
  assert.equal(read({ back_fen: 2_000_000 })[0], '您家先交 [20,000元]')
})
