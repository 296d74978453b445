import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { readSum, readHundredths } = await loadTypeScript('../../shared/numbers.ts')

test('a sum is read exactly, however it is written', () => {
  for (const [value, ...spellings] of [
    [
      12_000_000,
      '12万',
      '12 万 元',
      '１２万',
      '12W',
      '120,000',
      '120，000.00元',
      '120 000',
      '￥120000',
      '人民币12万元整',
    ],
    [1_500_000, '1.5万元', '1。5万', '15千', '¥ 15000块', '\u202d15000\u202c'],
    [1999, '19.99', '0.001999万'],
    [50, '.5'],
    [0, '0'],
    [1_000_000_000_000, '100亿', '1,000,000万'],
  ])
    for (const typed of spellings) assert.deepEqual(readSum(typed), { value }, typed)
  assert.deepEqual(readSum(' '), {})
})

test('a doubtful sum has a reason and no value', () => {
  for (const [reason, ...spellings] of [
    [
      /没认出/,
      '1万2',
      '12,5',
      '0,500',
      '1 2',
      '1.2.3',
      '约12万',
      '10-12万',
      '1e5',
      '0x10',
      '$12',
      '12美元',
      '万',
      '.',
      '5%',
    ],
    [/1分/, '19.999', '12.000', '1.0000001万'],
    [/负数/, '-5', '￥－5'],
    [/100亿/, '10000000000.01', '9'.repeat(30)],
    [/太长/, '1'.repeat(100_000)],
  ])
    for (const typed of spellings) {
      assert.match(readSum(typed).problem, reason, typed)
      assert.equal(readSum(typed).value, undefined)
    }
})

test('another number may have its own unit, and no other', () => {
  assert.deepEqual(readHundredths('１２.５％', '%'), { value: 1250 })
  assert.deepEqual(readHundredths('1,200 米', '米'), { value: 120_000 })
  assert.deepEqual(readHundredths('1.15'), { value: 115 })
  for (const typed of ['2千米', '5元', '米', '1.155']) assert.ok(readHundredths(typed, '米').problem, typed)
})
