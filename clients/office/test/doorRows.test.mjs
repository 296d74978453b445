// How the doors of several stairwells stand beside each other.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { arrangeDoors } = await loadTypeScript('../src/parts/doorRows.ts')

const withFloors = (...rooms) => rooms.map((room) => ({ room, floor: Math.trunc(room / 100) }))
const without = (...rooms) => rooms.map((room) => ({ room, floor: null }))
const draw = (...stairwells) =>
  arrangeDoors(stairwells).map((rows) => rows.map((row) => row.homes.map((home) => home.room).join(' ')))

test('a stairwell whose floors are confirmed stands level with one that has none', () => {
  assert.deepEqual(draw(withFloors('101', '201', '301'), without('101', '102', '201')), [
    ['301', '201', '101'],
    ['', '201', '101 102'],
  ])
})

test('a stairwell without floors stands on the ground, beside a basement and whatever its numbers', () => {
  assert.deepEqual(draw(without('2101', '2201', '2301'), withFloors('-101', '101', '201')), [
    ['2301', '2201', '2101', ''],
    ['', '201', '101', '-101'],
  ])
})

test('a door without a floor stands in the row of its number, or else below all floors', () => {
  assert.deepEqual(draw(withFloors('101', '201'), [...withFloors('101'), ...without('201', '东户')]), [
    ['201', '101', ''],
    ['201', '101', '东户'],
  ])
})

test('no floor is shown for a stairwell that has none', () => {
  const [, rows] = arrangeDoors([withFloors('101', '201'), without('101', '201')])
  assert.deepEqual(
    rows.map((row) => row.floor),
    [null, null],
  )
})
