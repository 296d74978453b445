import type { Schema } from '../api/client'
import { CODES, fullDay } from '../words'

/** What was typed from one of a home's sheets. What it says is left out for most readers. */
export type TypedSheet = Schema['StaffEnteredSheet']

/** The sheet to correct, by its number, or `another` for a further one. */
export type SheetChoice = number | 'another'

export function describeSheet(sheet: TypedSheet): string {
  if (sheet.accepted) return '社区核对的手机作答'
  const signer = sheet.relation === 'owner' ? '业主' : CODES.relation[sheet.relation]
  return `${fullDay(sheet.signed_on)}${signer}签`
}

/** Counts the homes whose ballot is a paper. Sheets that differ from each other stand in for one until it is decided. */
export function countHomesOnPaper(papers: Schema['PaperStatus'][]): number {
  const conflicting = papers.filter((paper) => paper.state === 'conflict').map((paper) => paper.voter_id)
  const differing = new Set(conflicting.filter((voterId, i) => conflicting.indexOf(voterId) !== i))
  return differing.size + papers.filter((paper) => paper.state === 'counted' && !paper.accepted).length
}

/** Names a home in a list of sheets, where its further sheets have rows of their own. */
export const labelSheet = ({ homes, sheet }: Schema['PaperStatus']): string =>
  homes.join('、') + (sheet > 1 ? `（第 ${sheet} 张）` : '')
