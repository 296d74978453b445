// Reports in plain words: how far they are.
import type { Schema } from '../api/call'
import { dated, datedEnd, endDay, moment, sayCorrected } from './dates'

export type Case = Schema['OpenedCase']
export type Filed = Schema['FiledBody'] & Pick<Case, 'progress'>
export type FilingAnswer = Filed | Schema['ResidentJoinedBody']
type Listed = Schema['CaseBody'] & Pick<Case, 'progress'>

/** ownCaseOf returns the case that a report or a 我也遇到 has filed, if it filed one. */
export const ownCaseOf = (answer: FilingAnswer): Filed | undefined => ('id' in answer ? answer : answer.case)

/** progressOf returns how a case stands; for a merged one, how the case stands that is handled for both. */
export const progressOf = (c: Listed): NonNullable<Case['progress']> => c.progress ?? c

const steps: Record<string, (office: string, who: string) => string> = {
  accept: () => '街道收到了',
  assign: (o) => `交给了${o}`,
  take: (o) => `${o}接手了`,
  contact: (o, who) => `${o}联系了${who}`,
  answer: (o) => `${o}答复了`,
  extend: (o) => `${o}说还要多几天`,
  'decide-extension': (o) => `${o}定了要不要多几天`,
  reopen: (_, who) => `${who}说没办好，重新办`,
  rate: () => '您说了办得怎么样',
  refuse: () => '这件事不归这里办',
  'mark-danger': () => '按急事办',
  'lift-danger': (o) => `${o}改成按平常的事办`,
  archive: () => '办完了',
  message: (o) => `${o}给您留了话`,
  transfer: () => '转给了别的街道',
  unmerge: () => '不是同一件事，分开办',
  split: () => '分成两件事来办',
  'withdraw-answer': () => '原来的答复不算，接着办',
}

const concernSteps: Record<string, string> = { reopen: '您不接受答复，重新办', rate: '您说了接不接受' }

const speaks = ['contact', 'answer', 'extend', 'decide-extension', 'refuse', 'lift-danger', 'message', 'transfer', 'unmerge', 'split', 'withdraw-answer'] // steps whose words are meant for the person

export interface Event {
  at: string
  words: string
  by?: string
  said?: string
  isMessage?: boolean
  verdict?: string // what she said of an earlier answer
}

export const summaryMark = '工作人员记的'

/** matterOf names a case in the question whether it is done: in her own words, unless she only tapped 我也遇到. */
const matterOf = (c: Case): string => c.subject ?? (c.joined ? '您也遇到的事' : '您反映的事')

export type Verdict = 'good' | 'fair' | 'bad'
const REPAIR = { good: '办好了，满意', fair: '办好了，不太满意', bad: '没办好', why: '哪里没好' }
const CONCERN = { good: '接受', fair: '接受，但不太满意', bad: '不接受', why: '为什么不接受' }

/** verdictsOf returns what she can say of an answer. A concern about a lift asks for no repair. */
export const verdictsOf = (c?: Listed): Record<Verdict | 'why', string> => (c?.lift_plan_id ? CONCERN : REPAIR)

export const askVerdict = (c: Case): string => (c.lift_plan_id ? '这个答复您接受吗？' : `${matterOf(c)}，办好了吗？`)

function sayFiling(c: Case, isSplitOff: boolean): string {
  if (c.joined) return `邻居反映了${c.category_label}，您也遇到了`
  if (c.summary) return `您反映了这件事。${summaryMark}：${c.summary}`
  if (c.wordless) return '您反映了这件事'
  return (isSplitOff ? '街道从您说的话里分出：' : '您说：') + (c.text || '（录音）')
}

type Step = Case['steps'][number]

/** isUndone reports whether the assignment steps[at] came to nothing: the case was returned, or went elsewhere. */
function isUndone(c: Case, at: number): boolean {
  const next = c.steps.slice(at + 1).find((s) => ['assign', 'take', 'answer'].includes(s.step))
  if (!next) return progressOf(c).status !== 'assigned'
  return next.step === 'answer' ? next.department !== c.steps[at].assigned_to : next.step === 'assign'
}

/** isOwnVerdict reports whether a step is her rating or her 没办好. Somebody else's comes without its words. */
const isOwnVerdict = (s: Step): boolean => s.step === 'rate' || (s.step === 'reopen' && !!s.text)

/** findVerdict returns her rating or 没办好 of the latest answer. */
function findVerdict(c: Case): Step | undefined {
  const last = c.steps.filter((s) => s.step === 'answer' || s.step === 'withdraw-answer' || isOwnVerdict(s)).pop()
  return last && isOwnVerdict(last) ? last : undefined
}

/** eventsOf are the steps that tell somebody something, the newest first. */
export function eventsOf(c: Case): Event[] {
  return c.steps
    .flatMap((s, i): Event | Event[] => {
      if (s.step === 'file' || (s.step === 'split' && !i)) return { at: s.at, words: sayFiling(c, s.step === 'split') }
      if (s.step === 'message' && s.by === 'resident') return { at: s.at, words: '您补充了情况', by: '您', said: s.text || '（照片）' }
      if (s.step === 'assign' && isUndone(c, i)) return []
      if (isOwnVerdict(s)) {
        const verdict = s === findVerdict(c) ? '' : [s.step === 'rate' && s.detail, s.text].filter(Boolean).join('。')
        return { at: s.at, words: (c.lift_plan_id ? concernSteps[s.step] : undefined) ?? steps[s.step]('', '您'), verdict }
      }
      if (s.step === 'reopen' && c.progress) return { at: s.at, words: `有人说${verdictsOf(c).bad}，重新办` }
      if (s.step === 'archive' && c.lift_plan_id && s.detail) return { at: s.at, words: s.detail + '，这件事了结了' }
      if (s.step === 'lift-danger' && s.by === 'resident') return { at: s.at, words: '已经没事了，改成按平常的事办' }
      const words = steps[s.step]?.(s.assigned_to || s.department || progressOf(c).department.name, c.joined ? '邻居' : '您')
      if (s.step === 'lift-danger' && c.danger) return { at: s.at, words } // it is a danger again
      return words ? { at: s.at, words, isMessage: s.step === 'message', ...(speaks.includes(s.step) ? { by: s.department || progressOf(c).department.name, said: [s.detail, s.text].filter(Boolean).join('。') + sayCorrected(s) } : {}) } : []
    })
    .reverse()
}

/** questionOf returns the office's message that the person has not answered yet. */
export function questionOf(c: Case): Event | undefined {
  return c.last_message === 'staff' ? eventsOf(c).find((e) => e.isMessage) : undefined
}

/** picturesOf are the office's pictures, the newest first, then one's own; a recording is none. */
export function picturesOf(c: Case): { path: string; caption: string }[] {
  const own = c.files.filter((f) => !f.media_type.startsWith('audio/')).map((f) => [f.id, '您拍的'])
  const ofSteps = c.steps.filter((s) => s.step !== 'file').reverse().flatMap((s) =>
    s.file_ids.filter((id) => id !== s.voice_id).map((id) => [id, `${s.by === 'resident' ? '您' : s.department || progressOf(c).department.name}${dated(s.at)}发的`]),
  )
  return [...ofSteps, ...own.filter(([id]) => !ofSteps.some(([other]) => other === id))]
    .map(([id, caption]) => ({ path: `/api/v1/complaints/${c.id}/files/${id}`, caption }))
}

/** ownRatingOf is what she said of the latest answer. Her rating of a neighbour's case stands in no step. */
export function ownRatingOf(c: Case): string {
  const step = findVerdict(c)
  const { good, fair, bad } = verdictsOf(c)
  if (step?.step === 'reopen') return '您说：' + bad + (step.text === '没办好' ? '' : '。' + step.text)
  if (!(step || c.joined) || c.resolved === undefined) return ''
  const verdict = !c.resolved ? bad : c.stars && c.stars < 4 ? fair : good
  return `您说：${verdict}` + (c.rating_text ? '。' + c.rating_text : '')
}

const ended = ['answered', 'not_rated', 'rated', 'called_back', 'archived']
export const isAnswered = (status: string): boolean => ended.includes(status)

export const isOpen = (c: Listed): boolean => ![...ended, 'refused', 'merged'].includes(progressOf(c).status)

/** isLate reports whether the answer is overdue. Nobody owes one to a practice. */
export const isLate = (c: Listed): boolean => progressOf(c).overdue && !c.practice

export const lateHead = '已经超期'
export const sayLate = (day: string): string => `本该${day}办完，还没有答复。`
export const sayUrge = (office?: string): string => `打给${office === 'street' ? '街道' : '社区'}催一催`

export const mergedNote = '和邻居说的是一件事，一起办'

/** headOf says in one sentence how a case stands. */
export function headOf(c: Listed): string {
  const { status, department, held_by } = progressOf(c)
  if (c.practice) return '这是练习，不会派人来办'
  if (c.last_message === 'staff') return '办事的人有话问您'
  if (isLate(c)) return lateHead
  if (status === 'submitted') return held_by === 'community' ? '社区很快就看' : '街道很快就看'
  if (status === 'accepted' || status === 'returned') return '街道正在安排人办'
  if (status === 'refused') return '这件事不归这里办'
  if (status === 'merged') return mergedNote
  if (status === 'archived') return '办完了'
  return isAnswered(status) ? `${department.name}答复了` : `${department.name}正在办`
}

export function dueOf(c: Listed): string {
  const { danger, due_at, provisional } = progressOf(c)
  if (c.practice) return '真有事，请直接找社区。'
  if (!isOpen(c)) return ''
  if (isLate(c)) return danger ? `本该${moment(due_at)}以前处理，还没有答复。` : sayLate(datedEnd(due_at))
  if (danger) return `按急事办，最晚${moment(due_at)}处理。`
  return `最晚${endDay(due_at)}${provisional ? '（暂定）' : ''}办完，给您答复。`
}

/** sayLacking asks for what a report was sent without. */
export function sayLacking(place: boolean, phone: boolean): string {
  const lacks = [place && '还没说在哪里', phone && '电话没留对'].filter(Boolean)
  return lacks.length ? lacks.join('，') + '。方便的时候，请补充一下。' : ''
}

/** withoutTerms is for whoever would report something, but refuses the terms. */
export const withoutTerms = '可以打电话或者到社区去说。着火、漏气、有人受伤，先打119或120。'
