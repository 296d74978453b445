// An owner of whom the list has only the name answers from home.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decideAll, makeThinList, publishPoll, RECEIVED } from '../phone/names-only.mjs'
import { publishSurvey } from '../phone/surveys.mjs'
import { makePerson, newNumber } from '../phone/world.mjs'
import { learned, printedCode, weapp } from './phone.mjs'

const MOST_TAPS = 12
const UNCOUNTED_TAPS = 3 // WeChat's two panels, and the name's field

test('she answers a poll and then a survey after one panel, and hears that they count', async (t) => {
  const { estate } = await makeThinList()
  const poll = await publishPoll(estate)
  const questions = [{ code: 'light', type: 'yesno', label: '楼道的灯够亮吗？', required: true }]
  await publishSurvey(estate, { title: '楼道照明', intro: '', questions })
  const person = makePerson()
  const p = weapp(t, person, { number: newNumber() })
  p.scan(await printedCode('motion', poll.id))
  await p.sees(estate.name)
  for (const words of ['去投票', '1单元']) await p.tap(words)
  await learned(p)
  for (const words of ['101', '是，并同意条款']) await p.tap(words)
  await p.sees('手机号没对上，也能投票')
  p.type('赵测试', 0)
  await p.tap('去投票')
  await p.sees('弃权')
  for (const words of ['同意', '提交：同意']) await p.tap(words)
  for (const words of [RECEIVED, '您选了：同意', '微信会告诉您']) await p.sees(words)
  assert.ok(p.taps + UNCOUNTED_TAPS <= MOST_TAPS, `${p.taps} taps`)
  const card = await p.tap('转发到微信群')
  assert.equal(card.title, `${estate.name}：您家同意改造本小区吗？`)

  for (const words of ['下一件：去填问卷', '否', '交上去']) await p.tap(words)
  await p.sees(RECEIVED)
  assert.equal(p.calls.filter((call) => call.name === 'requestSubscribeMessage').length, 1)

  assert.equal((await decideAll(estate, 'accept')).length, 2)
  const later = weapp(t, person)
  later.open(card)
  await later.sees('已计入')
  await later.tap('好了')
  for (const words of ['楼道照明', '想核实身份']) await later.sees(words)
})
