import type { Schema } from '../api/client'
import { session } from '../api/session'
import { ACCEPTED } from '../waiting/answers'
import { CODES, fullDay, yuan } from '../words'

export type Doubt = Schema['DoubtView']
export type Entry = Schema['EnteredAct']

export const mayHandleDoubts = (): boolean => !!session.member?.rights.includes('paper.check')

/** What was done, for how much and when. */
export function describeAct(entry: Entry): string {
  const sum = entry.amount_fen ? `，${entry.act === 'top_up' ? '共承担 ' : ''}${yuan(entry.amount_fen)} 元` : ''
  return `${entry.accepted ? ACCEPTED : CODES.doubted_act[entry.act]}${sum}，${fullDay(entry.signed_on)}`
}
