import type { Schema } from '../api/client'
import { hasOptions, type Question } from '../assemblies/questions'
import { askedOf, sayAnswer, titleOf, type Answers, type Question as SurveyQuestion } from '../surveys/answers'
import { CODES } from '../words'
import type { Entry } from './choices'
import type { TypedSheet } from './sheets'
import { isRead, markInWords, markOf, ticksOf, type Ticks } from './ticks'

export type Line = Schema['StaffPrintedLineBody']

/** What a paper asks for one motion or assembly. */
export type Asked = Pick<Line, 'motion_id' | 'title' | 'items' | 'survey'> &
  Omit<Question, 'id'> & { motions?: Question[] | null }

/** The questions that are entered box by box; none for a single yes or no. */
export const questionsOn = (asked: Asked): Question[] =>
  asked.method === 'assembly' ? asked.motions! : hasOptions(asked) ? [{ ...asked, id: asked.motion_id }] : []

/** What a clerk reads off a paper for one motion on it. */
export interface Marks {
  choice?: Entry['choice']
  invalid_reason?: Entry['invalid_reason']
  ticks: Ticks[] // one for each of its questions
  items: string[]
  answers: Answers
  consents: string[] // sensitive questions whose own box is ticked
}

export const newMarks = (asked: Asked): Marks => ({
  ticks: questionsOn(asked).map(() => ({ boxes: [] })),
  items: [],
  answers: {},
  consents: [],
})

/** What the caller typed from a sheet. A colleague's sheet comes without its choice, and so is read afresh. */
export function typedMarks(asked: Asked, sheet?: TypedSheet): Marks {
  if (!sheet?.choice) return newMarks(asked)
  if (sheet.choice === 'invalid')
    return { ...newMarks(asked), choice: 'invalid', invalid_reason: sheet.invalid_reason as Entry['invalid_reason'] }
  const said = { choice: sheet.choice, options: sheet.options }
  const ticks = questionsOn(asked).map((q) =>
    ticksOf(q, asked.method === 'assembly' ? sheet.marks?.find((mark) => mark.motion_id === q.id) : said),
  )
  const answers = { ...sheet.answers } as Answers
  const choice = ticks.length ? undefined : sheet.choice
  return { choice, ticks, items: [...(sheet.items ?? [])], answers, consents: Object.keys(answers) }
}

/** Whether everything on the paper has been read; a question that was skipped is not taken for blank. */
export const isComplete = (marks: Marks) =>
  marks.choice === 'invalid' ? !!marks.invalid_reason : marks.ticks.length ? marks.ticks.every(isRead) : !!marks.choice

const isGiven = (value: Answers[string]) =>
  Array.isArray(value) ? value.length > 0 : value !== undefined && value !== ''

/** The entry of complete marks. An invalid paper has no items or answers; a sensitive answer needs its tick. */
export function entryOf(line: Asked, marks: Marks): Omit<Entry, 'motion_id'> {
  if (marks.choice === 'invalid') return { choice: 'invalid', invalid_reason: marks.invalid_reason }
  const ticked = questionsOn(line).map((q, i) => markOf(q, marks.ticks[i]!))
  if (line.method === 'assembly') return { choice: 'abstain', marks: ticked }
  if (ticked[0])
    return { choice: ticked[0].choice, options: ticked[0].options, invalid_reason: ticked[0].invalid_reason }
  const answered = askedOf(line.survey?.questions ?? [], marks.answers).filter(
    (q) => isGiven(marks.answers[q.code]) && (!q.sensitive || marks.consents.includes(q.code)),
  )
  return {
    choice: marks.choice!,
    items: line.items.map((item) => item.code).filter((code) => marks.items.includes(code)),
    ...(answered.length > 0 && {
      answers: Object.fromEntries(answered.map((q) => [q.code, marks.answers[q.code]])),
      sensitive_consents: answered.filter((q) => q.sensitive).map((q) => q.code),
    }),
  }
}

/** An entry or a reading, as the server gives them back. */
export interface Said {
  choice: string
  items?: string[] | null
  options?: string[] | null
  marks?: { motion_id: string; choice: string; options?: string[] | null }[] | null
  answers?: Record<string, unknown>
}

function answerInWords(question: SurveyQuestion, value: unknown): string {
  return sayAnswer(question, question.type === 'multiple' && Array.isArray(value) ? [...value].sort() : value)
}

/** One phrase for each thing that a paper asks; `key` tells apart options of the same name. */
function phrasesOf(said: Said, asked: Asked): { key: string; words: string }[] {
  const plain = (words: string) => ({ key: words, words })
  const questions = questionsOn(asked)
  if (said.choice === 'invalid') return [plain(asked.method === 'assembly' ? '整张无效' : CODES.choice.invalid!)]
  if (questions.length) {
    return questions.map((q) => {
      const mark = asked.method === 'assembly' ? said.marks?.find((m) => m.motion_id === q.id) : said
      const words = (questions.length > 1 ? q.title + '：' : '') + markInWords(q, mark)
      return { key: words + [...(mark?.options ?? [])].sort().join(), words }
    })
  }
  const ticked = asked.items.filter((item) => said.items?.includes(item.code)).map((item) => item.label)
  const answers = (asked.survey?.questions ?? []).map(
    (q) => `${titleOf(q)}：${answerInWords(q, said.answers?.[q.code])}`,
  )
  return [CODES.choice[said.choice] + (ticked.length ? `（${ticked.join('、')}）` : ''), ...answers].map(plain)
}

/** What one reading of a paper says where another differs: 同意（屋面防水、雨污分流）. Empty where both agree. */
export function differenceInWords(said: Said, other: Said, asked: Asked): string {
  const others = phrasesOf(other, asked)
  return phrasesOf(said, asked)
    .filter((phrase, i) => phrase.key !== others[i]?.key)
    .map((phrase) => phrase.words)
    .join('；')
}
