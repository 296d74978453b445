// What staff entered in one's name, and what became of a denial, in everyday words.
import type { Schema } from '../api/call'
import { inEstate } from '../use/estates'
import { dated } from './dates'

export type Entry = Schema['OwnEntry']

export const sayAct = (entry: Entry): string => [entry.what, entry.says].filter(Boolean).join('：')

type Denied = Partial<Pick<Entry, 'accepted' | 'act'>>

/** verbOf is what she would have done: a survey is answered, and so is an accepted answer, which nobody signed. */
export const verbOf = (entry?: Denied): string => (entry?.accepted || entry?.act === 'answer' ? '答' : '签')

export const sayNo = (entry?: Denied): string => `不是我${verbOf(entry)}的`

export function sayYes(entry: Entry): string {
  if (entry.accepted) return '是我答的'
  if (entry.act === 'ballot') return '是我交的'
  return entry.act === 'pledge' || entry.act === 'candidacy' ? '是我答应的' : '是我签的'
}

/** sayDenied names a denied or struck entry on the page of its matter. */
export const sayDenied = (entry: Entry): { head: string; line: string } => ({
  head: entry.status === 'struck' ? '核实过了，这一项不算数' : `您家说没有${verbOf(entry)}过，等街道核实`,
  line: `${dated(entry.entered_at)}登记的“${sayAct(entry)}”`,
})

export const sayPlace = (entry: Entry): string =>
  inEstate(entry.property_id, `${entry.label}，日期是${dated(entry.signed_on)}`)

/** sayAnswer returns a denial's state and its explanation; nothing for an entry that nobody has denied. */
export function sayAnswer(entry: Entry): string[] {
  if (!entry.status) return []
  if (entry.status === 'open') return ['记下了，等街道核实', '核实完，这里能看到结论和理由。']
  if (entry.status === 'unneeded') return ['投票取消了，不用再核实', '这一项不算数。']
  const reason = `理由：“${entry.reason ?? ''}”`
  if (entry.status === 'struck') return ['核实过了，这一项不算数', reason]
  const deciders = entry.by_involved ? ['街道没有未经手这件事的人，是两名工作人员一起定的。'] : []
  return ['核实过了，这一项仍然算数', reason, ...deciders, '还有疑问，请带上身份证到街道当面问。']
}

/** restsOn reports whether a pledge is an entry, or follows from it. */
export function restsOn(pledge: Schema['PledgeBody'], entry: Entry): boolean {
  if (entry.act !== 'signature') return entry.pledge_id === pledge.id
  return (
    !pledge.gift && entry.lift_plan_id === pledge.purpose.id && entry.property_id === pledge.contributor.property_id
  )
}

/** sayPledgeInDoubt takes the place of a pledge's headline while the street looks into it; else it is empty. */
export function sayPledgeInDoubt(pledge: Schema['PledgeBody'] | undefined, denied?: Entry[] | null): string {
  const isDenied = pledge && denied?.some((entry) => entry.status === 'open' && restsOn(pledge, entry))
  return isDenied ? '这笔钱在核实，先不催您交' : ''
}
