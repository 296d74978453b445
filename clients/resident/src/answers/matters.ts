// The polls and surveys that somebody answers before her home is verified, and the words for her answer's state.
import type { Binding } from '../use/request'
import { dated } from '../words/dates'

/** Matter is a poll or survey, with the state of her answer if she gave one. */
export type Matter = NonNullable<Binding['answers']>[number]
export interface OwnMatter {
  request: Binding
  matter: Matter
}

export const idOf = (matter: Matter): string => matter.motion_id ?? matter.survey_id ?? ''

export const listMatters = (requests: Binding[], list: 'unanswered' | 'answers'): OwnMatter[] =>
  requests.flatMap((request) => (request[list] ?? []).map((matter) => ({ request, matter })))

/** findMatter returns one of these polls or surveys for a pending request; an unanswered one comes first. */
export function findMatter(requests: Binding[], ids: (string | undefined)[]): OwnMatter | undefined {
  const named = requests.filter((request) => request.status === 'pending' && !request.needs_name).reverse()
  const all = [...listMatters(named, 'unanswered'), ...listMatters(named, 'answers')]
  return all.find(({ matter }) => ids.includes(idOf(matter)))
}

export function openMatter(own: OwnMatter, open: (page: string, params: Record<string, string>) => void): void {
  const page = own.matter.motion_id ? 'motion/detail' : 'survey/fill'
  const id = idOf(own.matter)
  open(page, own.request.status === 'verified' ? { id } : { id, request: own.request.id })
}

export const isBeforeClose = (matter: Matter): boolean => Date.parse(matter.closes_at) > Date.now()

/** sayState gives a cause only once she is verified: it tells her what the list or another answer says. */
export function sayState(matter: Matter): { head: string; line: string } {
  const { state, decided_at } = matter
  switch (state) {
    case 'waiting':
      return { head: '收到了，社区核对后计入', line: '这次不用去社区。' }
    case 'accepted':
      return { head: '已计入', line: `您的回答，社区${decided_at ? dated(decided_at) : ''}核对了。谢谢您。` }
    case 'not_counted':
      return {
        head: '这一份没有单独计入',
        line: matter.instead ?? '每户只算一份，您家可能已经交过。没交过，或者不是您的意思，请打电话。',
      }
    default:
      return { head: '现在不能答了', line: '您这次没有在手机上回答。' }
  }
}
