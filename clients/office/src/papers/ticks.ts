import { hasOptions, type Question } from '../assemblies/questions'

/** What stands on a paper under one question: the ticked boxes by their printed position, or that none can be read. */
export interface Ticks {
  boxes: number[]
  note?: 'blank' | 'spoiled'
}

export interface Mark {
  motion_id: string
  choice: 'agree' | 'oppose' | 'abstain' | 'invalid'
  options?: string[]
  invalid_reason?: 'spoiled'
}

/** The boxes of a question, in printed order. */
export const boxesOf = (q: Question) =>
  hasOptions(q) ? [...q.options!.map((o) => o.label), '都不同意', '弃权'] : ['同意', '不同意', '弃权']

export const mostTicks = (q: Question) => (q.method === 'election' ? q.seats! : 1)

/** Whether the clerk has said what stands under a question. */
export const isRead = (ticks?: Ticks) => !!ticks && (ticks.boxes.length > 0 || !!ticks.note)

/** Why the ticks make a question invalid; empty where they do not. */
export function whySpoiled(q: Question, { boxes, note }: Ticks): string {
  if (note === 'spoiled') return '涂改不清'
  if (boxes.length > mostTicks(q)) return `已选 ${boxes.length} ${q.method === 'election' ? '人' : '项'}`
  const named = q.options?.length ?? 0
  return boxes.length > 1 && boxes.some((box) => box >= named) ? '选择相互矛盾' : ''
}

/** The answer that ticks come to. A blank question is an abstention. */
export function markOf(q: Question, ticks: Ticks): Mark {
  const motion_id = q.id
  if (whySpoiled(q, ticks)) return { motion_id, choice: 'invalid', invalid_reason: 'spoiled' }
  const last = boxesOf(q).length - 1
  const [first = last] = ticks.boxes
  if (first === last) return { motion_id, choice: 'abstain' }
  if (first === last - 1) return { motion_id, choice: 'oppose' }
  const options = q.options?.filter((_, i) => ticks.boxes.includes(i)).map((o) => o.code)
  return { motion_id, choice: 'agree', ...(hasOptions(q) && { options }) }
}

/** The ticks that come to a stored answer; the reverse of `markOf`. */
export function ticksOf(q: Question, mark?: { choice: string; options?: string[] | null }): Ticks {
  const last = boxesOf(q).length - 1
  if (mark?.choice === 'invalid') return { boxes: [], note: 'spoiled' }
  if (mark?.choice === 'oppose') return { boxes: [last - 1] }
  if (mark?.choice !== 'agree') return { boxes: [last] }
  return { boxes: hasOptions(q) ? q.options!.flatMap((o, i) => (mark.options?.includes(o.code) ? [i] : [])) : [0] }
}

export function markInWords(q: Question, mark?: { choice: string; options?: string[] | null }): string {
  if (mark?.choice === 'invalid') return '无效'
  if (mark?.choice === 'oppose') return boxesOf(q).slice(-2)[0]!
  if (mark?.choice !== 'agree') return '弃权'
  const chosen = q.options?.filter((o) => mark.options?.includes(o.code)) ?? []
  return chosen.map((o) => o.label).join('、') || '同意'
}
