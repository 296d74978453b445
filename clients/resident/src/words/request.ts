// The words about a request for a home. They are the same whatever did not match the list, and summon nobody.
import { inWechatBrowser } from '../platform/login'
import { isOnlyToAnswer, type Binding } from '../use/request'
import { dated, datedEnd, day } from './dates'

export type Concern = NonNullable<Binding['concerns']>[number]

export const relationWords = { owner: '房主', tenant: '租客', family: '家里人' }

/** The paper that shows each relation, beside an identity card. */
export const paperWords = { owner: '房产证', tenant: '租房合同', family: '户口本' }

const concernWords: Record<Concern['kind'], string> = { vote: '业主投票', lift: '装电梯', collection: '小区筹资' }

function sayDate({ begins_at, closes_at, due_on }: Concern): string {
  if (due_on) return `${day(due_on)}截止`
  if (!closes_at) return `${dated(begins_at)}起`
  const start = Date.parse(begins_at) > Date.now() ? `${dated(begins_at)}开始，` : ''
  return `${start}${datedEnd(closes_at)}截止`
}

/** sayConcern names a vote, lift or collection with its date. It cannot know what her home has done. */
export function sayConcern(concern: Concern, { relation }: Binding): { head: string; line: string } {
  const who = relation === 'owner' ? '' : '由房主办，'
  return {
    head: `${concernWords[concern.kind]}：${concern.title}`,
    line: `${sayDate(concern)}。${who}在纸上办也算数。`,
  }
}

/** lacksNumber reports whether the door's way is open to her once WeChat has confirmed her number. */
export const lacksNumber = (binding: Binding): boolean =>
  !!binding.number_can_verify && !binding.confirmed_phone_masked && !inWechatBrowser

/** sayWays says how she can be verified. It names the door only where a number can pass her. */
export function sayWays(binding: Binding): string {
  const { relation, number_can_verify, confirmed_phone_masked: phone } = binding
  if (relation !== 'owner') return '房主在手机上确认就行，也可以到社区核实。'
  if (lacksNumber(binding)) return '想在手机上办：先用微信验证手机号，再报给上门的工作人员；也可以到社区核实。'
  if (number_can_verify && phone) return `想在手机上办：把手机号 ${phone} 报给上门的工作人员；也可以到社区核实。`
  return '想在手机上办，可以到社区核实。'
}

export const sayPaperVote = (vote: Concern): string => `${vote.title}，${sayDate(vote)}`

function saySold({ paper_votes: votes = [] }: Binding): { head: string; line: string; button: string } {
  if (!votes.length) return { head: '名册上，这户换了房主', line: '', button: '看一看' }
  return { head: '这次仍由您投，请填纸票', line: votes.map(sayPaperVote).join('；'), button: '看怎么投' }
}

/** sayRequest says how a request stands. */
export function sayRequest(binding: Binding): { head: string; line: string; button: string } {
  if (binding.status !== 'pending') return { head: '您的申请没有通过', line: '', button: '看原因，再申请' }
  if (binding.in_review) return { head: '等社区再看一遍', line: '您先不用再来。', button: '看进度' }
  if (binding.sold) return saySold(binding)
  if (binding.needs_name) return { head: '还差您的姓名', line: '', button: '去填姓名' }
  if (isOnlyToAnswer(binding)) return { head: '现在不用去社区', line: '', button: '想核实身份' }
  const head = binding.relation === 'owner' ? '还没有核实身份' : '等房主确认'
  return { head, line: sayWays(binding), button: '看怎么核实' }
}

/** listConcerns returns what runs at the homes of some requests, each thing once. */
export function listConcerns(requests: Binding[]): { concern: Concern; request: Binding }[] {
  const all = requests.flatMap((request) => (request.concerns ?? []).map((concern) => ({ concern, request })))
  return all.filter(({ concern }, i) => all.findIndex((other) => other.concern.id === concern.id) === i)
}

/** mayTryDigits reports whether the last six digits of her ID could verify her. */
export const mayTryDigits = (binding: Binding): boolean => binding.relation === 'owner' && !binding.no_documents
