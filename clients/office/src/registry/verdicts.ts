import type { IconName } from '../parts/icons'
import type { CaseFile, Request } from './bindings'

/** One answer to a request: its card, its button, and what it tells the server about the list. */
export interface Verdict {
  title: string
  icon: IconName
  effect: string
  deed: string
  list?: 'misspelt' | 'co_owner' | 'sold'
  addsOwner?: boolean
}

export const VERDICTS = {
  pass: { title: '情况属实', icon: 'check', effect: '绑定这一户。产权人不变。', deed: '通过' },
  listed: {
    title: '就是名册上的人',
    icon: 'check',
    effect: '名册已经改过了，不用再改。',
    deed: '确认',
    list: 'misspelt',
  },
  misspelt: {
    title: '名册写错了',
    icon: 'pencil-line',
    effect: '是同一个人。更正名册上的姓名。',
    deed: '更正名册并通过',
    list: 'misspelt',
  },
  missing: {
    title: '名册漏写了',
    icon: 'pencil-line',
    effect: '是这户的产权人。补进名册。',
    deed: '补进名册并通过',
    list: 'misspelt',
    addsOwner: true,
  },
  coOwner: {
    title: '是共有人',
    icon: 'users',
    effect: '加入名册，原产权人不变。这户仍是一票。',
    deed: '加入名册并通过',
    list: 'co_owner',
    addsOwner: true,
  },
  sold: {
    title: '房子已过户',
    icon: 'arrow-left-right',
    effect: '填写过户日期，登记为新的产权人。',
    deed: '登记过户并通过',
    list: 'sold',
    addsOwner: true,
  },
  refuse: {
    title: '不通过',
    icon: 'user-round-x',
    effect: '写明原因，申请人能看到。名册不变，待核对的手机作答不计入。',
    deed: '不通过',
  },
} satisfies Record<string, Verdict>

export type VerdictCode = keyof typeof VERDICTS

function listPassing(request: Request, { owners }: CaseFile): VerdictCode[] {
  if (request.relation !== 'owner') return ['pass']
  if (!owners.length) return ['missing']
  if (owners.some((owner) => owner.name_matches)) return [request.unlisted ? 'listed' : 'pass']
  return ['misspelt', 'coOwner', 'sold']
}

/** Returns the answers that fit a request. One that was passed already is not refused, but ended on its home's page. */
export const listVerdicts = (request: Request, file: CaseFile): VerdictCode[] =>
  request.unlisted ? listPassing(request, file) : [...listPassing(request, file), 'refuse']
