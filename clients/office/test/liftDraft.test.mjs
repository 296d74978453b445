// What a lift plan's form proposes, asks and folds away.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { formOf, termsOf } = await loadTypeScript('../src/lifts/terms.ts')
const { isFolded, needsAdvancer, proposeTitle, usesMoreSettings } = await loadTypeScript('../src/lifts/draft.ts')
const { listFloorShares } = await loadTypeScript('../src/lifts/floorShares.ts')

const sharing = { mode: 'coefficient', coefficients: { 1: 0, 2: 50, 9: 160 } }
const share = (property_id, share_fen) => ({ property_id, share_fen, back_fen: 0, compensation_fen: 0 })
const stored = {
  title: '方案一',
  cost_fen: 300,
  subsidy: { mode: 'fixed', amount_fen: 100 },
  sharing,
  shares: [share('101', 0), share('102', 0), share('201', 100), share('202', 100)],
}
const edit = (plan, change) => termsOf({ ...formOf(plan), ...change })

test('the proposed title is the first that the stairwell lacks', () => {
  assert.equal(proposeTitle([]), '方案一')
  assert.equal(proposeTitle(['方案一：均摊', '方案三']), '方案二')
})

test('only a new plan is proposed in whole yuan, and a stored one keeps its terms', () => {
  assert.deepEqual([edit().whole_yuan, edit().advanced_by], [true, undefined])
  assert.deepEqual([edit(stored).whole_yuan, edit(stored).advanced_by], [false, undefined])
  const terms = edit({ ...stored, whole_yuan: true, advanced_by: 'firm' })
  assert.deepEqual([terms.whole_yuan, terms.advanced_by], [true, 'firm'])
})

test('a subsidy needs somebody who advances it, unless a silent plan keeps its substance', () => {
  assert.ok(!needsAdvancer(edit()))
  assert.ok(needsAdvancer(edit(stored)))
  assert.ok(needsAdvancer(edit(stored, { cost_fen: 400 }), stored))
  assert.ok(!needsAdvancer(edit(stored, { title: '新名称' }), stored))
  assert.ok(!needsAdvancer(edit(stored, { households: [{ property_id: '202', joins: true }] }), stored))
})

test('the further settings open for a plan that uses them', () => {
  const compensate = (property_id) => ({ compensation_fen: 5, households: [{ property_id, compensation_fen: 5 }] })
  const uses = (more) => usesMoreSettings({ ...stored, ...more }, [{ sharing }])
  assert.ok(!uses({ works: { place: '北侧' }, ...compensate('101') }))
  for (const more of [compensate('201'), { compensation_fen: 5 }, { clauses: ['另议'] }, { works: { size: '六站' } }])
    assert.ok(uses(more), JSON.stringify(more))
  assert.ok(usesMoreSettings(stored, []))
})

test('the further settings open for a refusal of one of their fields', () => {
  const folded = ['body.subsidy', 'body.sharing.mode', 'body.sharing.coefficients', 'body.whole_yuan']
  assert.deepEqual(
    folded.map((location) => isFolded(location, formOf(stored))),
    [false, false, true, true],
  )
})

test('homes that pay the same share a row, and each home that pays nothing has its own', () => {
  const doors = stored.shares.map(({ property_id }) => ({ property_id, floor: Number(property_id[0]) }))
  const floors = listFloorShares(
    [...doors, { property_id: '车位', floor: null, accessory: true }],
    stored,
    stored.shares,
  )
  assert.deepEqual(
    floors.flatMap(({ name, rows }) => rows.map((row) => [name, row.weight, row.doors.length, row.isFree].join())),
    ['2 层,0.5,2,false', '1 层,0,1,true', '1 层,0,1,true'],
  )
})
