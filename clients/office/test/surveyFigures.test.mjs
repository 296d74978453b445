// How the phone words a survey's public results.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { listCards, sayTurnout } = await loadTypeScript('../../resident/src/pages/archive/figures.ts')
const rated = {
  type: 'satisfaction',
  label: '满意吗',
  valid: 8,
  unknown: 3,
  missing: 1,
  not_shown: 0,
  counts: { dissatisfied: 0, fairly: 2, satisfied: 6 },
  labels: { dissatisfied: '不满意', fairly: '基本满意', satisfied: '满意' },
  without_fairly: { count: 6, rate: 75 },
  with_fairly: { count: 8, rate: 100 },
}
const weights = { satisfied: 80, fairly: 60, dissatisfied: 40 }
const results = { base: 48, responses: 12, response_rate: 25, weights, questions: [rated] }
const readRow = (more) => listCards({ ...results, ...more })[0].rows[0]

test('the lines of a question add up to the responses', () => {
  assert.deepEqual(readRow().lines, ['满意：6份', '基本满意：2份', '不满意：0份', '不清楚：3份', '没有答：1份'])
})

for (const [name, more, rate] of [
  ['the base of the rate leaves out 不清楚', {}, '满意率75%（8份里有6份）'],
  ['基本满意 counts where the survey says so', { fairly_counts: true }, '满意率100%（8份里有8份）'],
  ['a rate without the phones is marked', { papers_only: true }, '纸上的满意率75%（8份里有6份）'],
  ['too incomplete answers give no rate', { lacks_rate: true }, ''],
  ['contradictory grades give no rate', { questions: [{ ...rated, grade_conflict: '不符' }] }, ''],
  ['a consent question has its own rate', { questions: [{ ...rated, consent_rate: 0 }] }, '同意率0%'],
]) {
  test(name, () => assert.equal(readRow(more).rate, rate))
}

test('only a household survey with figures has a response rate', () => {
  assert.equal(sayTurnout(results, true), '问了48户，一共收到12份，回收率25%。')
  assert.equal(sayTurnout(results, false), '一共收到12份。')
  assert.doesNotMatch(sayTurnout({ ...results, suppressed: true }, true), /\d/)
})
