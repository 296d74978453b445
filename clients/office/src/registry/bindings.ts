import type { Schema } from '../api/client'

export type Request = Schema['StaffCaseBody']
export type CaseFile = Schema['RegistryRequestDetails']
export type ListedOwner = CaseFile['owners'][number]

/** A few words with the class of their tag. */
export type Finding = { words: string; tone: 'done' | 'wait' | 'none' }

const SAME: Finding = { words: '一致', tone: 'done' }
const OTHER: Finding = { words: '不同', tone: 'wait' }
const UNKNOWN: Finding = { words: '无法比对', tone: 'none' }

/** Returns the position of the only character in which two names differ, or -1. */
export function findSlip(one: string, other: string): number {
  const left = [...one]
  const right = [...other]
  const differing = left.map((_, i) => i).filter((i) => left[i] !== right[i])
  return left.length === right.length && differing.length === 1 ? differing[0]! : -1
}

/** Returns the listed owner whom the request points to; none where several are equally unlike. */
export function findLikeliest({ owners, name }: CaseFile): ListedOwner | undefined {
  const candidates = [
    owners.filter((owner) => owner.name_matches),
    owners.filter((owner) => owner.proven),
    owners.filter((owner) => findSlip(name, owner.name) >= 0),
    owners,
  ]
  return candidates.find((found) => found.length === 1)?.[0]
}

export function compareNames(file: CaseFile, owner?: ListedOwner): Finding {
  if (!file.name || !file.owners.length) return UNKNOWN
  if (owner?.name_matches) return SAME
  return owner && findSlip(file.name, owner.name) >= 0 ? { words: '差一个字', tone: 'wait' } : OTHER
}

export function compareDigits(file: CaseFile, owners: ListedOwner[]): Finding {
  if (owners.some((owner) => owner.digits_match)) return SAME
  return !file.digits_compared || owners.every((owner) => owner.no_document) ? UNKNOWN : OTHER
}

export function comparePhones(file: CaseFile, owners: ListedOwner[]): Finding {
  const owner = owners.find((owner) => owner.phone_matches)
  if (owner) return owner.proven ? SAME : { words: '号码存疑', tone: 'wait' }
  return !file.wechat_phone || owners.every((owner) => !owner.phone_masked) ? UNKNOWN : OTHER
}

/** Says in the queue why a request waits, or how it ended. */
export function summarize(request: Request): Finding {
  if (request.status === 'rejected') return { words: '未通过', tone: 'none' }
  if (request.status === 'ended') return { words: '申请已撤回或重填', tone: 'none' }
  if (request.needs_second) return { words: '待复核', tone: 'wait' }
  if (request.unlisted) return { words: '名册待更正', tone: 'wait' }
  if (request.status === 'verified') return { words: '已通过', tone: 'done' }
  if (request.to_answer) return { words: '手机作答', tone: 'none' }
  if (request.relation !== 'owner') return { words: '不在名册', tone: 'none' }
  if (!request.owners.length) return { words: '名册无姓名', tone: 'wait' }
  const namesake = request.owners.find((owner) => owner.name_matches)
  if (!namesake) return { words: request.name ? '姓名不同' : '未留姓名', tone: 'wait' }
  return { words: namesake.no_document ? '名册无号码' : '号码待核对', tone: 'wait' }
}

export const spacePhone = (phone: string): string => phone.replace(/^(1\d\d)([\d*]{4})(\d{4})$/, '$1 $2 $3')
