// A ballot and its result show no link or row that adds nothing.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownerWithPaper, uploadScan } from '../phone/papers.mjs'
import { seal } from '../phone/receipts.mjs'
import { newEstate, shed } from '../phone/vote-news.mjs'
import { office } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

const summary = '建在东门，不收费。'
const repeated = { ...shed, summary, text: `${shed.question}\n${summary}` } // what the console stores for no text

for (const [name, vote, attaches, links] of [
  ['a text that repeats the question has no link', repeated, false, false],
  ['a further sentence has a link', { ...repeated, text: repeated.text + '工期10天。' }, false, true],
  ['an attachment has a link', repeated, true, true],
])
  test(name, async (t) => {
    const { publish, owner } = await newEstate()
    const { id } = await publish(vote, 0, attaches ? [await uploadScan(await office())] : undefined)
    t.after(() => seal(id))
    const p = weapp(t, owner.openid)
    p.go('motion/detail?id=' + id)
    await p.sees(summary)
    assert.equal(p.words().includes('看完整方案'), links)
  })

test('a result has one row for its ways of checking', async (t) => {
  const owner = await ownerWithPaper({ door_list: true })
  const p = weapp(t, owner.openid)
  p.go('motion/result?id=' + owner.motion)
  await p.sees('纸上不是我签的')
  const ways = ['回执号', '核对我的票', '哪些家交了票', '想重新数一遍票']
  const shown = () => ways.filter((words) => p.words().includes(words))
  assert.deepEqual(shown(), [])
  await p.tap('查查票数对不对')
  await p.sees('哪些家交了票')
  assert.deepEqual(shown(), ways)
})
