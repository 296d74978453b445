// A paper ballot as a form: filled with what the office typed, and changed by a scrutineer to what the paper says.
import type { Schema } from '../../api/call'
import { findMark, hasOptions, isAssembly, listMarks, listQuestions, nameOption } from '../../ballot/marks'
import type { Mark, Question as BallotQuestion } from '../../ballot/marks'
import { askedOf, isEmpty, type Answers, type Question, type Value } from '../../words/form'
import type { Motion } from '../../words/motion'
import { shortTitle } from '../../words/plain'

type Paper = Schema['WaitingPaper']
type Choice = Paper['choice']

// Codes of the form's own questions and answers; those of a questionnaire and of options never begin with a dot.
const VALID = '.valid'
const ITEMS = '.items'
const codeOf = (name: string) => '.' + name

function askMark(q: BallotQuestion, label: string): Question {
  // The words on the printed ballot, since that is what they are compared with.
  const words = hasOptions(q) ? { oppose: '都不同意' } : { agree: '同意', oppose: '不同意' }
  const options = [
    ...(q.options ?? []).map((option) => ({ code: option.code, label: nameOption(q, option) })),
    ...Object.entries({ ...words, abstain: '弃权', invalid: '废票' }).map(([c, label]) => ({ code: codeOf(c), label })),
  ]
  return { code: codeOf(q.id), type: hasOptions(q) ? 'multiple' : 'single', label, required: !hasOptions(q), options }
}

export function listForm(m: Motion): Question[] {
  if (isAssembly(m)) {
    const options = [
      { code: 'yes', label: '有效' },
      { code: 'no', label: '整张是废票' },
    ]
    const marks = listQuestions(m).map((q, i) => askMark(q, `第${i + 1}题\u3000${shortTitle(q.title)}`))
    return [
      { code: VALID, type: 'single', label: '这张票', required: true, options },
      ...marks.map((q) => ({ ...q, show_if: { question: VALID, equals: 'yes' } })),
    ]
  }
  const items: Question[] = m.items.length ? [{ code: ITEMS, type: 'multiple', label: '勾了', options: m.items }] : []
  const survey = (m.survey?.questions ?? []).map((q) => ({ ...q, required: false }))
  return [askMark(m, '选的是'), ...items, ...survey]
}

export function fillForm(m: Motion, paper: Paper): Answers {
  const marks = listMarks(m, paper)
  const entered = listQuestions(m).map((q): [string, Value] => {
    const mark = findMark(marks, q)
    const choice = codeOf(mark?.choice ?? 'abstain')
    return [codeOf(q.id), hasOptions(q) ? (mark?.options?.length ? mark.options : [choice]) : choice]
  })
  const valid = paper.choice === 'invalid' ? 'no' : 'yes'
  return { ...(paper.answers as Answers), ...Object.fromEntries(entered), [VALID]: valid, [ITEMS]: paper.items }
}

/** readMark applies the rules of a paper: no tick is an abstention, and ticks that contradict each other spoil it. */
function readMark(q: BallotQuestion, answer: Value | undefined): Mark & { choice: Choice; options?: string[] } {
  const ticks = (isEmpty(answer) ? [codeOf('abstain')] : Array.isArray(answer) ? answer : [answer]) as string[]
  const options = ticks.filter((tick) => q.options?.some((option) => option.code === tick))
  if (options.length === ticks.length && options.length <= (q.seats ?? 1))
    return { motion_id: q.id, choice: 'agree', options }
  return { motion_id: q.id, choice: ticks.length === 1 ? (ticks[0].slice(1) as Choice) : 'invalid' }
}

/** readForm is the body of a reading. */
export function readForm(m: Motion, filled: Answers, consents: string[]) {
  const marks = listQuestions(m).map((q) => readMark(q, filled[codeOf(q.id)]))
  if (isAssembly(m)) {
    if (filled[VALID] === 'no') return { choice: 'invalid' as const }
    const spoiled = { invalid_reason: 'spoiled' as const }
    return { choice: 'abstain' as const, marks: marks.map((k) => (k.choice === 'invalid' ? { ...k, ...spoiled } : k)) }
  }
  const asked = askedOf(m.survey?.questions ?? [], filled).filter((q) => q.code in filled)
  const answers = m.survey ? Object.fromEntries(asked.map((q) => [q.code, filled[q.code]])) : undefined
  const items = filled[ITEMS] as string[] | undefined
  return { choice: marks[0].choice, options: marks[0].options, items, answers, sensitive_consents: consents }
}
