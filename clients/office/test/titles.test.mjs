import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { withoutRepeats } = await loadTypeScript('../src/titles.ts')

test('a name that is made from a title says nothing twice', () => {
  for (const [title, paper, name] of [
    ['邮电局宿舍改造意愿征询', '结果公示', '邮电局宿舍改造意愿征询结果公示'],
    ['邮电局宿舍改造意愿征询', '征询表.pdf', '邮电局宿舍改造意愿征询表.pdf'],
    ['关于更换电梯的表决', '表决票.pdf', '关于更换电梯的表决票.pdf'],
    ['关于更换电梯的表决公告', '公告.pdf', '关于更换电梯的表决公告.pdf'],
    ['更换电梯表决结果', '结果公告.pdf', '更换电梯表决结果公告.pdf'],
    ['关于召开业主大会的通知', '结果公示', '关于召开业主大会的结果公示'],
    ['车棚', '结果公示', '车棚结果公示'],
  ])
    assert.equal(withoutRepeats(title + paper), name)
})
