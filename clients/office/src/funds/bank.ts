import type { Schema } from '../api/client'
import { CODES, yuan } from '../words'

export type BankRow = Schema['StaffBankRowBody']
export type Candidate = Schema['StaffBankCandidateBody']

/** What one home or other contributor gets of a transfer. */
export interface Part {
  to: Candidate
  amount_fen: number
}

export function nameCandidate(c: Candidate): string {
  const who = c.contributor.label || c.contributor.name || CODES.contributor[c.contributor.type]
  const purpose = c.collection_title || (c.purpose.type === 'lift' ? '加装电梯' : '小区改造')
  return `${c.estate} ${who}（${purpose}）`
}

export const describeCandidate = (c: Candidate): string =>
  nameCandidate(c) + (c.left_fen ? `，还差 ${yuan(c.left_fen)} 元` : '，不用再交')

/** By how much a part exceeds what a home has open after the earlier parts; 0 where no excess is taken. */
export function findExcess({ to, amount_fen }: Part, earlier: Part[]): number {
  if (!to.may_exceed) return 0
  const paid = earlier.reduce((fen, part) => fen + (part.to.pledge_id === to.pledge_id ? part.amount_fen : 0), 0)
  return Math.max(amount_fen - Math.max(to.left_fen - paid, 0), 0)
}
