// The questions of a ballot and the marks on it: an assembly (业主大会) has several, a motion one.
import { choiceWord, type Motion } from '../words/motion'
import { shortTitle } from '../words/plain'

export type Option = NonNullable<Motion['options']>[number]
export type Question = Pick<Motion, 'id' | 'title' | 'question' | 'summary' | 'text' | 'method' | 'options' | 'seats'> &
  Pick<Motion, 'order' | 'tie'>
/** Vote is a motion or an assembly, as a resident or a stranger reads it. */
export type Vote = Question & { motions?: Question[] | null }

/** Mark is the answer to one question. */
export interface Mark {
  motion_id: string
  choice: string
  options?: string[] | null
}
/** Marked is a ballot, a paper or a stored receipt. */
export interface Marked {
  choice?: string
  options?: string[] | null
  marks?: Mark[] | null
}
/** MarkLine is a question with its answer, in words. */
export interface MarkLine {
  name: string
  value: string
}

export const isAssembly = (vote: Vote): boolean => vote.method === 'assembly'
export const isElection = (q: Question): boolean => q.method === 'election'
export const hasOptions = (q: Question): boolean => isElection(q) || q.method === 'choose_one'
export const isYesOrNo = (vote: Vote): boolean => !isAssembly(vote) && !hasOptions(vote)
export const listQuestions = (vote: Vote): Question[] => (isAssembly(vote) ? (vote.motions ?? []) : [vote])
export const sayAssembly = (vote: Vote): string => `${vote.title}，请您定${listQuestions(vote).length}件事`

export function listMarks(vote: Vote, { choice, options, marks }: Marked): Mark[] {
  if (isAssembly(vote)) return marks ?? []
  return choice ? [{ motion_id: vote.id, choice, options }] : []
}

export const findMark = (marks: Mark[], q: Question) => marks.find((mark) => mark.motion_id === q.id)

/** sayRule is 7人里最多选5人. */
export function sayRule(q: Question): string {
  const count = q.options?.length
  if (isElection(q)) return `${count}人里最多选${q.seats}人`
  return hasOptions(q) ? `${count}个里选1个` : '同意还是不同意'
}

/** sayMark names the chosen in the order of the ballot, whatever the order of the ticks. */
export function sayMark(q: Question, mark: Mark | undefined): string {
  if (!mark) return '没有选'
  if (mark.choice === 'invalid') return '废票'
  if (!hasOptions(q) || mark.choice === 'abstain') return choiceWord(mark.choice)
  if (mark.choice === 'oppose') return '都不同意'
  const chosen = (q.options ?? []).filter((option) => mark.options?.includes(option.code))
  return chosen.map((option) => nameOption(q, option)).join('、')
}

/** nameOption tells two candidates of one name apart by their place on the ballot. */
export function nameOption(q: Question, option: Pick<Option, 'code' | 'label'>): string {
  const all = q.options ?? []
  if (all.filter((other) => other.label === option.label).length < 2) return option.label
  return `${option.label}（${all.findIndex((other) => other.code === option.code) + 1}号）`
}

export function listMarkLines(vote: Vote, marks: Mark[]): MarkLine[] {
  return listQuestions(vote).map((q, i) => {
    const mark = findMark(marks, q)
    const count = isElection(q) && mark?.options?.length ? `，选了${mark.options.length}人` : ''
    const number = isAssembly(vote) ? `第${i + 1}题\u3000` : ''
    return { name: number + shortTitle(q.title) + count, value: sayMark(q, mark) }
  })
}

/** sayOption is the line below an option's name: the first of its details. */
export function sayOption(option: Option): string {
  if (option.withdrawn) return '已经退出，选了也不能当选'
  const [first] = (option.detail ?? '').trim().split('\n')
  const line = first.length > 24 ? [...first].slice(0, 22).join('') + '…' : first
  return [line.includes(option.building ?? '') ? '' : option.building, line].filter(Boolean).join('，')
}

/** tickOption returns the codes that are ticked after a tap on one, or undefined for a tick too many. */
export function tickOption(q: Question, ticked: string[], code: string): string[] | undefined {
  if (!isElection(q)) return [code]
  if (ticked.includes(code)) return ticked.filter((other) => other !== code)
  return ticked.length < (q.seats ?? 1) ? [...ticked, code] : undefined
}

/** writeFullText is the Markdown of a vote with all its questions and options. */
export function writeFullText(vote: Vote): string {
  const ofQuestion = (q: Question) => [
    q.text,
    ...(q.options ?? []).flatMap((option) => [
      `### ${nameOption(q, option)}${option.withdrawn ? '（已经退出）' : ''}`,
      option.detail,
    ]),
  ]
  const parts = isAssembly(vote)
    ? [vote.text, ...listQuestions(vote).flatMap((q, i) => [`## 第${i + 1}题：${q.title}`, ...ofQuestion(q)])]
    : ofQuestion(vote)
  return parts.filter(Boolean).join('\n\n')
}
