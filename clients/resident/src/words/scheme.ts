// A scheme in everyday words: what is renewed, how the vote stands, and what a new version changed.
import type { Schema } from '../api/call'
import { yuan } from './amounts'
import { dated } from './dates'
import { sourceWords, withTotal, type Sum } from './funds'

type Scheme = Schema['SchemeBody']
type Line = Schema['SchemeLineBody']
export interface Entry {
  head: string
  line: string
}

const verdicts: Record<Scheme['verdict'], string> = {
  none: '还没有投票',
  pending: '还在投票',
  passed: '业主投票已通过',
  not_passed: '业主投票没有通过',
  undetermined: '投票结果还定不下来',
  annulled: '投票结果已撤销',
  replaced: '已被新的决定取代',
}

export const sayStanding = (s: Pick<Scheme, 'version' | 'status' | 'verdict'>): string =>
  `第${s.version}版，${s.status === 'withdrawn' ? '已经撤回' : verdicts[s.verdict]}`

const sayEstimate = (fen: number): string => (fen ? yuan(fen) : '还没有估算')

function sayOwnPart(part: Scheme['residents_part']): string {
  if (!part) return ''
  return part.per_home_fen
    ? `平均每户约${yuan(part.per_home_fen)}（按${part.homes}户算）`
    : `共${yuan(part.amount_fen)}`
}

export function listFacts(s: Scheme): Entry[] {
  const unknown = s.contents.filter((line) => line.state === 'planned' && !line.estimate_fen).length
  const rest = s.estimate_fen && unknown ? `，另有${unknown}项还没有估算` : ''
  return [
    { head: '在哪里', line: s.coverage ?? '' },
    { head: '改哪些', line: s.focus ?? '' },
    { head: '居民出', line: sayOwnPart(s.residents_part) },
    { head: '预计花', line: sayEstimate(s.estimate_fen) + rest },
    { head: '计划开工', line: s.starts_on ? dated(s.starts_on) : '' },
    { head: '计划完工', line: s.ends_on ? dated(s.ends_on) : '' },
  ].filter((fact) => fact.line)
}

function sayExtent(line: Line): string {
  if (line.state !== 'planned') return line.state === 'deferred' ? '这次不改' : '查过了，不用改'
  const extent = line.quantity_hundredths ? `${line.quantity_hundredths / 100}${line.unit}，` : ''
  return extent + (line.estimate_fen ? `预计${yuan(line.estimate_fen)}` : '费用还没有估算')
}

export const sayLine = (line: Line): string => [sayExtent(line), line.note].filter(Boolean).join('。')

/** listPlannedMoney adds up the scheme's money by source; it is a plan, not what came in. */
export function listPlannedMoney(s: Scheme): Sum[] {
  const bySource = new Map<string, number>()
  for (const fund of s.funds) {
    const name = sourceWords[fund.source]
    bySource.set(name, (bySource.get(name) ?? 0) + fund.amount_fen)
  }
  const gap = s.gap_fen ? [{ name: '还没有着落', fen: s.gap_fen }] : []
  return withTotal([...[...bySource].map(([name, fen]) => ({ name, fen })), ...gap])
}

const fields = {
  title: '名称',
  coverage: '在哪里',
  focus: '改哪些',
  measures: '怎么做',
  starts_on: '开工',
  ends_on: '完工',
}
const sayChange = (before: string, after: string) => `原来：${before || '没有'}\n现在：${after || '没有'}`

export function listChanges(diff: Schema['SchemeDiffBody']): Entry[] {
  const text = (field: string, value: string) => (value && field.endsWith('_on') ? dated(value) : value)
  const estimate = sayChange(sayEstimate(diff.estimate_before_fen), sayEstimate(diff.estimate_after_fen))
  return [
    ...diff.contents.map(({ before, after }) => ({
      head: (after ?? before)?.name ?? '',
      line: sayChange(before ? sayLine(before) : '', after ? sayLine(after) : ''),
    })),
    ...(diff.estimate_before_fen === diff.estimate_after_fen ? [] : [{ head: '预计花', line: estimate }]),
    ...diff.funds.map((f) => ({ head: sourceWords[f.source], line: sayChange(yuan(f.before_fen), yuan(f.after_fen)) })),
    ...diff.text.map((t) => ({
      head: fields[t.field],
      line: sayChange(text(t.field, t.before), text(t.field, t.after)),
    })),
    ...diff.drawings_added.map((d) => ({ head: '加了图纸', line: d.title })),
    ...diff.drawings_removed.map((d) => ({ head: '去掉了图纸', line: d.title })),
  ]
}
