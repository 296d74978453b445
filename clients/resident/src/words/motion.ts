// What a motion says to somebody who is to vote on it.
import type { Schema } from '../api/call'
import { area } from './amounts'
import { clock, dated, day, endDay, endMoment } from './dates'
import type { Answers, Question } from './form'
import { sayHold } from './hold'
import { caveatWords, whyChallenged } from './result'

export type Motion = Schema['ResidentMotionBody']
export type PublicMotion = Schema['PublicMotionBody']
export type Ballot = Schema['ResidentBallotBody']
export type Choice = 'agree' | 'oppose' | 'abstain'

export const choices: { choice: Choice; label: string; note?: string }[] = [
  { choice: 'agree', label: '同意' },
  { choice: 'oppose', label: '不同意' },
  { choice: 'abstain', label: '弃权', note: '算投了票，不算同意' },
]

export const choiceWord = (choice: string | undefined): string => choices.find((c) => c.choice === choice)?.label ?? ''

/** casterOf says whose hand a ballot is, to somebody of that home. */
export function casterOf(b: Ballot): string {
  if (b.accepted) return '手机作答，社区核对'
  const number = b.agent_phone_masked ? `，手机尾号${b.agent_phone_masked.slice(-4)}` : ''
  const casters = { self: b.as === 'agent' ? '您替家里人投的' : '您自己', owner: '您家另一位房主', family: '您家里人', tenant: '您家租客', agent: '您请的人' + number, paper: '在纸上填的' }
  return b.cast_by ? casters[b.cast_by] : ''
}

/** sayDoubt says that a ballot is denied or struck; it is empty for any other, also one that was found to stand. */
export const sayDoubt = (b?: Ballot): string => (b?.doubt && b.doubt.status !== 'stands' ? b.doubt.note : '')

/** countedOf says what a ballot weighs: a survey of wishes counts households, an owners' vote their area too. */
export function countedOf(m: Motion, b: Ballot): string {
  if (b.doubt?.status === 'open') return '核实以前，这张票先算在里面'
  if (b.doubt?.status === 'struck') return '这张票是数完票以后作废的，当时数的票数不改'
  const whose = b.as === 'agent' ? homesOf(b) : '您家'
  return whose + (m.kind === 'willingness' ? '这一户已计入' : `的${area(b.area_m2)}已计入`)
}

export const homesOf = (b: Ballot): string => b.properties.map((p) => p.label).join('、')

/** isToCast reports whether a ballot waits for an answer; what co-owners differ on waits for their agreement. */
export const isToCast = (b: Ballot): boolean => !b.choice && !b.disputed && !b.owner_has_answered

/** ballotToAsk is the one that is asked next: that of the named voter or home, else the first not cast yet. */
export function ballotToAsk(m: Motion, whose?: string): Ballot | undefined {
  return m.my_ballots.find((b) => b.voter_id === whose || b.properties.some((p) => p.id === whose)) ?? m.my_ballots.find(isToCast) ?? m.my_ballots[0]
}

/** endOfVote is 12月29日截止, or the day on which the office ended it before that. */
export const endOfVote = (m: Motion | PublicMotion): string =>
  m.ended_early_at ? `${day(m.ended_early_at)}提前结束` : `${endDay(m.closes_at)}截止`

/** beforeResult is until when a home can settle its ballot: 12月31日前, or 出结果前 once the result has had to wait. */
export const beforeResult = (m: Motion): string => (m.postponed ? '出结果前' : `${endDay(m.count_until)}前`)

/** stateOf says how a vote stands that is not open. */
export function stateOf(m: Motion | PublicMotion): { head: string; line: string } {
  const closed = m.ended_early_at ? endOfVote(m) + '。' : `${endMoment(m.closes_at)}截止。`
  switch (m.status) {
    case 'scheduled':
      return { head: `投票还没有开始，${dated(m.opens_at)}开始`, line: `${clock(m.opens_at)}起可以投，${endDay(m.closes_at)}截止。` }
    case 'cancelled':
      return { head: '这次投票取消了', line: m.cancelled?.reason ?? '' }
    case 'counting':
      if (m.hold) return { head: '投票截止了，结果要晚些出来', line: closed + sayHold(m.hold, false) }
      if (m.postponed) return { head: '投票截止了，结果要晚些出来', line: closed + '还有票没数完、没核实完，办完就出结果。' }
      return { head: '投票已经截止了', line: `${closed}正在数票，预计${endDay(m.count_until)}有结果。` }
  }
  if (m.caveat) return { head: sayResult(m), line: m.caveat === 'challenged' ? whyChallenged : m.caveat_text! }
  const yesOrNo = (m.method ?? 'yes_no') === 'yes_no'
  return { head: m.outcome ? sayResult(yesOrNo ? m : {}) : '投票已经截止了', line: closed }
}

/** sayResult is how a sealed vote stands. Pass the outcome only of a vote for yes or no. */
export function sayResult({ caveat, outcome }: Pick<Motion, 'caveat' | 'outcome'>): string {
  if (caveat) return (caveat.startsWith('partly_') ? '' : '投票结果') + caveatWords[caveat]
  const outcomes: Record<string, string> = { passed: '投票通过了', not_passed: '投票没有通过', undetermined: '投票的结果还定不下来' }
  return outcomes[outcome ?? ''] ?? '投票的结果出来了'
}

const choiceCode = '.choice'
const itemsCode = '.items'

/** formOf are the questions of a ballot that asks more than one; none when it asks only for the choice. */
export function formOf(m: Motion): Question[] {
  const more = m.survey?.questions ?? []
  if (!more.length && !m.items.length) return []
  const options = choices.map((c) => ({ code: c.choice, label: c.label }))
  const form: Question[] = [{ code: choiceCode, type: 'single', label: m.question, required: true, options }]
  if (m.items.length) form.push({ code: itemsCode, type: 'multiple', label: '最想改哪几样？', options: m.items })
  return [...form, ...more]
}

/** ballotOf is what a filled form says as a ballot. */
export function ballotOf(filled: Answers, ticked: string[]) {
  const { [choiceCode]: choice, [itemsCode]: items, ...answers } = filled
  return {
    choice: choice as Choice,
    ...(items ? { items: items as string[] } : {}),
    ...(Object.keys(answers).length ? { answers, sensitive_consents: ticked } : {}),
  }
}

/** formAnswersOf is a ballot that stands, as the form that one changes. */
export const formAnswersOf = (b: Ballot, items?: string[] | null): Answers => ({
  ...(b.choice ? { [choiceCode]: b.choice } : {}),
  ...(items?.length ? { [itemsCode]: items } : {}),
  ...(b.answers as Answers | undefined),
})

/** sayDoorList tells a voter beforehand that the result lists the doors; it is empty if it does not. */
export function sayDoorList(m: Motion): string {
  if (!m.door_list) return ''
  return m.kind === 'willingness' ? '会公布哪家投了，不写选了什么。' : '会公布哪家投了、怎么交的，不写选了什么'
}

/** isOwnPaper reports whether an owner's standing ballot is a paper, which she can deny. */
export const isOwnPaper = (b: Ballot): boolean => b.as === 'owner' && b.cast_by === 'paper'
