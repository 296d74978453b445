// What staff entered in one's name, and what became of a denial, in everyday words.
import type { Schema } from '../api/call'
import { yuan } from './amounts'
import { dated } from './dates'

export type Entry = Schema['EnteredAct']

const acts: Record<Entry['act'], string> = {
  ballot: '纸质票',
  signature: '电梯协议上的签字',
  consent: '电梯占用您家地方的签字',
  pledge: '答应出钱或出力',
  top_up: '答应补交',
  candidacy: '当候选人',
}

export function sayAct(entry: Entry): string {
  if (!entry.amount_fen) return acts[entry.act]
  const sum = yuan(entry.amount_fen)
  return entry.act === 'pledge' ? `答应出${sum}` : `${acts[entry.act]}，您家一共出${sum}`
}

export const sayPlace = (entry: Entry): string => `${entry.label}，日期是${dated(entry.signed_on)}`

/** sayAnswer returns a denial's state and its explanation; nothing for an entry that nobody has denied. */
export function sayAnswer(entry: Entry): string[] {
  if (!entry.status) return []
  if (entry.status === 'open') return ['记下了，等街道核实', '核实完，这里能看到结论和理由。']
  const reason = `理由：“${entry.reason ?? ''}”`
  if (entry.status === 'struck') return ['核实过了，这一项不算数', reason]
  const deciders = entry.by_involved ? ['街道没有未经手这件事的人，是两名工作人员一起定的。'] : []
  return ['核实过了，这一项仍然算数', reason, ...deciders, '还有疑问，请带上身份证到街道当面问。']
}
