// An assembly of its own for the journeys, screens and writes that need one. Its candidates are invented.
import { seal } from './receipts.mjs'
import * as made from './renewal-world.mjs'
import { ask } from './world.mjs'

const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()
const toOptions = (details) =>
  Object.entries(details).map(([label, detail], i) => ({ code: 'ABCDEFG'[i], label, detail }))

const rules = {
  kind: 'ordinary',
  title: '议事规则',
  text: '是否同意《业主大会议事规则》？',
  summary: '以后小区的事怎么商量。',
}
export const company = {
  kind: 'ordinary',
  method: 'choose_one',
  title: '物业公司',
  text: '选聘一家物业服务企业。',
  question: '请哪家物业公司？',
  options: toOptions({
    青禾里物业: '每平方米每月0.6元',
    望溪庭物业: '每平方米每月0.8元\n楼道每天扫一次。\n大门24小时有人值守。',
    松月桥物业: '每平方米每月0.7元',
  }),
}
export const election = {
  kind: 'ordinary',
  method: 'election',
  title: '业主委员会',
  text: '选举业主委员会委员。',
  question: '选谁进业主委员会？',
  seats: 5,
  alternates: 2,
  options: toOptions({
    罗桂兰: '退休教师\n在小区住了三十年。',
    陈守田: '退休电工',
    杨素琴: '做过会计',
    周启山: '楼栋长',
    吴晓荷: '护士',
    何家顺: '开小卖部',
    唐文竹: '公交司机',
  }),
}

/** newAssembly publishes three questions for one stairwell, or `single` as a motion by itself. */
export async function newAssembly(single, place) {
  const { unit } = place ?? (await made.stairwell('东门新村', -1))
  const frame = { scope: { type: 'unit', id: unit.id }, opens_at: inDays(-0.01), closes_at: inDays(5) }
  const { id } = await (single
    ? made.asClerk('POST', '/motions', { ...frame, ...single })
    : made.asClerk('POST', '/assemblies', { ...frame, title: '东门新村业主大会', motions: [rules, company, election] }))
  const vote = await made.asClerk('POST', `/motions/${id}/publish`)
  const { items: voters } = await made.asClerk('GET', `/motions/${id}/voters?page_size=200`)
  const free = voters.filter((voter) => voter.properties.length === 1)

  /** marks takes a choice or the codes of options for each question, such as ('agree', 'B', 'ACE'). */
  const marks = (...answers) =>
    answers.map((answer, i) => ({
      motion_id: vote.motions[i].id,
      ...(/^[A-G]+$/.test(answer) ? { choice: 'agree', options: [...answer] } : { choice: answer }),
    }))
  async function owner() {
    const voter = free.shift()
    const resident = await made.residentOf(voter.properties[0].id)
    const ballot = async () =>
      (await ask('GET', '/motions/' + id, undefined, resident.token)).my_ballots.find(
        (b) => b.voter_id === voter.voter_id,
      )
    const cast = (...answers) =>
      ask('PUT', `/assemblies/${id}/ballots/${voter.voter_id}`, { answers: marks(...answers) }, resident.token)
    const choose = (codes) =>
      ask('PUT', `/motions/${id}/ballots/${voter.voter_id}`, { choice: 'agree', options: [...codes] }, resident.token)
    return { ...resident, voter, ballot, cast, choose }
  }
  const enterPaper = (voter, ...answers) =>
    made.asClerk('PUT', `/assemblies/${id}/ballots/${voter.voter_id}`, {
      channel: 'paper',
      signed_on: made.dayAhead(0),
      answers: marks(...answers),
    })
  return { id, free, marks, owner, enterPaper }
}

/** sealWith has everybody else vote, in turn as one of `ballots`, and seals the result. */
export async function sealWith(assembly, ...ballots) {
  for (let i = 0; assembly.free.length; i++) await (await assembly.owner()).cast(...ballots[i % ballots.length])
  await seal(assembly.id)
}

const exactly = (words) => new RegExp('^[\\s✓]*' + words)

/** answerQuestions taps the answers to each question in a browser, from the first question to the review. */
export async function answerQuestions(p, answers) {
  for (const labels of answers) {
    for (const label of labels) await p.tap(exactly(label))
    await p.tap(/下一题|下一步/)
  }
}

/** submitReview waits out the review's first second, and submits. */
export async function submitReview(p) {
  await p.page.locator('uni-button.do:not(.off):visible', { hasText: '提交' }).tap()
}

/** voteInAssembly goes from the list of questions to 投好了. */
export async function voteInAssembly(p, answers) {
  await p.tap('去投票')
  await answerQuestions(p, answers)
  await submitReview(p)
  await p.sees('回执号')
  await p.closePanel()
}
