// What the pages of an assembly share with those of a single motion with options.

/** A question as the draft, the motion and a printed paper all describe it. */
export interface Question {
  id: string
  title: string
  method?: string
  options?: { code: string; label: string; withdrawn?: boolean }[] | null
  seats?: number
}

const NUMERALS = ['一', '二', '三', '四', '五', '六', '七', '八', '九', '十', '十一', '十二']
export const MOST_QUESTIONS = NUMERALS.length

/** 三、选聘物业服务企业; the only question has no number. */
export const numbered = (title: string, index: number, total: number) =>
  (total > 1 ? NUMERALS[index] + '、' : '') + title

export const hasOptions = (q: { method?: string }) => q.method === 'choose_one' || q.method === 'election'

/** Whether a ballot asks more than one yes or no. */
export const hasQuestions = (m: { method?: string }) => m.method === 'assembly' || hasOptions(m)

/** How a question is answered, in a few words. */
export function methodInWords(q: Omit<Question, 'id'>): string {
  const options = q.options ?? []
  if (q.method === 'election') return `选举 · 候选人 ${options.length} 名，应选 ${q.seats} 名`
  if (q.method === 'choose_one') return '多选一 · ' + (options.map((o) => o.label).join('、') || '尚无选项')
  return '是否同意'
}
