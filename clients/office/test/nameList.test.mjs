import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { readNames } = await loadTypeScript('../src/parts/nameList.ts')

test('every separator separates', () => {
  for (const mark of ['、', '，', ', ', '；', ';', '\r\n', '\t', ' ', '\u3000', '/', ' 、、'])
    assert.deepEqual(readNames(`张三${mark}李试四${mark}`), { names: ['张三', '李试四'] }, mark)
  assert.deepEqual(readNames(''), { names: [] })
})

test('no name is cut in two', () => {
  for (const [typed, ...names] of [
    ['张 三', '张三'],
    ['张 三 李 四', '张三', '李四'],
    ['王试五 张 三 李四', '王试五', '张三', '李四'],
    ['王 试五、王 试 六', '王试五', '王试六'],
    ['欧阳 试文 李四', '欧阳试文', '李四'],
    ['欧 阳 试 文', '欧阳试文'],
    ['买买提·艾力 阿依 · 试丽', '买买提·艾力', '阿依·试丽'],
    ['John A. Smith 张三, Mary Lee', 'John A. Smith', '张三', 'Mary Lee'],
    ['张三 （社区，书记） 李 四(业主)', '张三（社区，书记）', '李四(业主)'],
    ['𠮷 田、3 栋业主', '𠮷田', '3栋业主'],
  ])
    assert.deepEqual(readNames(typed), { names }, typed)
})

test('a list that can be read in two ways is refused', () => {
  for (const typed of ['张三 明 李四', '王 试 五 李 试 四']) assert.match(readNames(typed).problem, /分不清/)
  assert.equal(readNames('、、').problem, '没有读到姓名')
})
