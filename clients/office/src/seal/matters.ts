import type { Schema } from '../api/client'
import type { IconName } from '../parts/icons'
import { isPoll, type Motion } from '../polls/poll'
import { count } from '../words'

/** One kind of unfinished work that a vote's seal waits for. */
export type Matter = Schema['StaffOpenMatterBody']

export const findMatter = (motion: Motion | undefined, code: Matter['code']): Matter | undefined =>
  motion?.open_matters?.find((matter) => matter.code === code)

export const countMatter = (motion: Motion | undefined, code: Matter['code']): number =>
  findMatter(motion, code)?.count ?? 0

/** Whether a vote has closed and its seal waits. Only staff who may finish its matters are told of them. */
export const isSealWaiting = (motion: Motion): boolean => motion.status === 'counting' && !!motion.open_matters?.length

/** Whether only a colleague can finish a matter, because the caller typed or proposed all of it. */
export const needsColleague = ({ code, own }: Matter): boolean =>
  own && (code === 'paper_unconfirmed' || code === 'sheets_differ')

/** Where a matter is finished: the icon and words of its button, and its address in the console. */
export interface Remedy {
  icon: IconName
  words: string
  link: string
}

export const linkToTyping = (motion: Motion): string => `/motions/${motion.id}?do=enter_papers`

export function findRemedy(motion: Motion, matter: Matter): Remedy {
  const page = '/motions/' + motion.id
  const typing = linkToTyping(motion)
  const these = '这 ' + count(matter.count)
  const opensBox = motion.status === 'counting' && !isPoll(motion)
  switch (matter.code) {
    case 'papers_unentered':
      return { icon: 'keyboard', words: `录入${these} 张`, link: typing }
    case 'papers_untyped':
      return { icon: 'keyboard', words: opensBox ? '开箱计票' : '去录入', link: typing }
    case 'paper_no_longer_late':
      return { icon: 'keyboard', words: `重新录入${these} 张`, link: typing }
    case 'receipt_missing':
      return { icon: 'clipboard-list', words: '补办登记', link: typing }
    case 'paper_unconfirmed':
      return { icon: 'check-check', words: `核对${these} 张`, link: page + '?do=check_papers' }
    case 'sheets_differ':
      return { icon: 'check-check', words: '确认以哪张为准', link: page + '?tab=conflicts' }
    case 'answers_waiting':
      return { icon: 'check-check', words: '核对手机作答', link: '/waiting-answers?motion=' + motion.id }
    case 'correction_waiting':
      return { icon: 'pencil-line', words: matter.own ? '查看更正' : '复核更正', link: page + '?do=check_roll' }
    case 'ending_waiting':
      return { icon: 'check-check', words: matter.own ? '查看或取消' : '去复核', link: '/endings' }
    case 'owner_questioned':
      return { icon: 'user-round-search', words: '确认是不是产权人', link: `/estates/${motion.estate_id}/roll` }
    default:
      return { icon: 'search', words: '去核实', link: page + '?do=resolve_doubts' }
  }
}
