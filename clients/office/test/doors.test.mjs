// Which stretches of a text the phone keeps on one line.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { markDoorsInHtml, splitAtDoors } = await loadTypeScript('../../resident/src/words/doors.ts')

const doors = [
  '1栋1单元501',
  '12号楼3单元1201室',
  '1栋301',
  '3栋2单元',
  '2单元301',
  'A座101',
  '1栋2门301',
  '1栋西单元3楼西户',
  '1栋1单元3-1',
  '1栋1单元-101',
  '2期1栋1单元101',
  '1-01栋1门A01',
  '1栋商铺3',
  '二栋一单元301',
  '2-1-301',
  '\u200b1栋1单元\u200b501',
]
for (const door of doors)
  test(`${door} is one piece of its sentence, whose characters stay`, () => {
    const { text, pieces } = splitAtDoors(['您是', door, undefined, '的房主吗？'])
    assert.equal(text, `您是${door}的房主吗？`)
    assert.deepEqual(
      pieces.map((piece) => [piece.text, !!piece.style]),
      [
        ['您是', false],
        [door, true],
        ['的房主吗？', false],
      ],
    )
  })

test('a text without a door has no pieces', () => {
  assert.deepEqual(splitAtDoors(['本单元', 12, '户，每户约1,000元']), { text: '本单元12户，每户约1,000元' })
})

test('only a door that may be wider than the phone can wrap', () => {
  assert.equal(splitAtDoors(['12栋3单元1201']).pieces[0].style, 'white-space:nowrap')
  assert.match(splitAtDoors(['2期12号楼西单元3楼西户']).pieces[0].style, /inline-block/)
})

test('the doors of a notice are marked, and its tags are left alone', () => {
  assert.equal(
    markDoorsInHtml('<p title="1栋">请1栋1单元501留人</p>'),
    '<p title="1栋">请<span style="white-space:nowrap">1栋1单元501</span>留人</p>',
  )
})
