// What a sealed count came to, in words and bars.
import { area } from './amounts'

interface Measure {
  heads: number
  area_m2: number
}
export interface OptionCount extends Measure {
  code: string
  label: string
  standing: 'elected' | 'alternate' | 'tied' | 'not_elected'
  rank: number
  rate: { heads_bp?: number; area_bp?: number }
  withdrawn?: boolean
  by_lot?: boolean
}
type PhoneAnswers = Record<'counted' | 'accepted' | 'unmatched' | 'refused' | 'undecided' | 'overridden', number> & {
  flagged?: number
}
/** Tally is what the page needs of GET /motions/{id}/tally; before the seal most of it is null. */
export interface Tally {
  status: string
  rule: { code: string; quorum: number[]; approval: number[]; approval_strict: boolean; agree_base: string }
  roll: Measure
  participating: Measure
  agree: Measure | null
  oppose: Measure | null
  abstain: Measure | null
  outcome: 'passed' | 'partly_passed' | 'partly_elected' | 'not_passed' | 'undetermined' | null
  caveat?: keyof typeof caveatWords
  caveat_text?: string
  replaced_by?: string
  doubts?: { notes: string[] } // of the whole vote
  irregularities?: string[] | null // of the whole vote
  options?: OptionCount[] | null
  open_seats?: number | null
  motions?: Tally[] | null // of an assembly's questions, in their order
  phone_answers?: PhoneAnswers
  quorum_met: boolean
  approved: boolean | null
  quorum_threshold?: { lacking: Measure }
  approval_threshold?: { lacking: Measure }
}

export interface Bar {
  words: string
  verdict: string
  short: boolean
  filled: number // per cent
  needed: number // per cent
}
export interface Stage {
  title: string
  note: string
  bars: Bar[]
}

const fractions: Record<string, string> = { '1/2': '一半', '2/3': '三分之二', '3/4': '四分之三', '3/5': '五分之三', '1/1': '全部' }
const fraction = (r: number[]): string => fractions[r.join('/')] ?? (r[1] === 100 ? `${r[0]}%` : `${r[1]}分之${r[0]}`)

export const caveatWords = {
  annulled: '已撤销',
  replaced: '已被取代',
  partly_ended: '有的结果不算数了',
  challenged: '还定不下来',
  partly_challenged: '有的结果还定不下来',
}
export const whyChallenged = '数完票以后有票查实作废，可能改变结果，在等街道处理。'

export const stampOf = (t: Tally): string =>
  t.outcome === 'passed' ? '通过' : t.outcome === 'not_passed' ? '未通过' : '还定不下来'

/** stagesOf are the two questions of the law: did enough take part, did enough of those agree. */
export function stagesOf(t: Tally): Stage[] {
  if (!t.quorum_threshold) return []
  const agree = t.agree ?? { heads: 0, area_m2: 0 }
  const toQuorum = t.quorum_threshold.lacking
  const toApproval = t.approval_threshold?.lacking ?? { heads: 0, area_m2: 0 }
  const households = t.rule.code === 'willingness'
  const who = households ? '户' : '位'
  const measures = households ? '户数要' : '人数、面积都要'
  const base = t.rule.agree_base === 'roll' ? t.roll : t.participating
  const good = t.rule.approval_strict ? '过半' : '够了'
  const stages = [
    {
      met: t.quorum_met,
      title: t.quorum_met ? '来投票的人够了' : '来投票的人不够',
      rule: t.rule.quorum,
      bars: [
        bar(t.participating.heads, t.roll.heads, toQuorum.heads, who, '投了'),
        bar(t.participating.area_m2, t.roll.area_m2, toQuorum.area_m2, '平方米', '投了'),
      ],
      good: '够了',
    },
    {
      met: t.approved,
      title: (t.rule.agree_base === 'roll' ? '所有住户里' : '投票的人里') + '，同意的' + (t.approved ? (t.rule.approval_strict ? '过半了' : '够了') : '不够'),
      rule: t.rule.approval,
      bars: [
        bar(agree.heads, base.heads, toApproval.heads, who, '同意'),
        bar(agree.area_m2, base.area_m2, toApproval.area_m2, '平方米', '同意'),
      ],
      good,
    },
  ]
  return stages.slice(0, t.quorum_met && t.agree && !t.options?.length ? 2 : 1).map((s) => ({
    title: s.title,
    note: `${measures}过黑线（${fraction(s.rule)}）`,
    bars: s.bars.slice(0, households ? 1 : 2).map((b) => ({
      ...b,
      verdict: b.short ? b.verdict : s.good,
      needed: (100 * s.rule[0]) / s.rule[1],
    })),
  }))
}

function bar(has: number, of: number, missing: number, unit: string, did: string): Omit<Bar, 'needed'> {
  const squareMetres = unit === '平方米'
  const say = (n: number) => String(squareMetres ? Math.round(n) : n)
  return {
    words: squareMetres ? `${say(has)}平方米，共${say(of)}` : `${say(has)}${unit}${did}，共${say(of)}${unit}`,
    verdict: `差${squareMetres ? Math.ceil(missing) : missing}${unit}`,
    short: missing > 0,
    filled: of ? (100 * has) / of : 0,
  }
}

/** reasonOf says in one sentence why a motion did not pass. */
export function reasonOf(t: Tally): string {
  if (t.outcome === 'undetermined') return '有几张票怎么算没有定论，这次定不下来，要重新投票才能定。'
  const lacking = (t.quorum_met ? t.approval_threshold : t.quorum_threshold)?.lacking
  if (t.outcome !== 'not_passed' || !lacking) return ''
  const who = t.rule.code === 'willingness' ? '户' : '位业主'
  return `${t.quorum_met ? '同意' : '来投票'}的人不够，还差${lacking.heads ? lacking.heads + who : area(lacking.area_m2)}。`
}

/** restOf counts who did not agree. */
export function restOf(t: Tally): string {
  const who = t.rule.code === 'willingness' ? '户' : '位'
  const parts = [t.oppose?.heads && `${t.oppose.heads}${who}不同意`, t.abstain?.heads && `${t.abstain.heads}${who}弃权`].filter(Boolean)
  return parts.length ? '另有' + parts.join('，') : ''
}

/** sayPhoneAnswers says what the community did with the answers of unverified phones. */
export const sayPhoneAnswers = (n: PhoneAnswers): string[] => [
  `社区认可${n.accepted}份，其中${n.unmatched}份姓名和名册对不上`,
  ...(n.flagged ? [`认可的当中，${n.flagged}份系统提示过有疑点或没法比对`] : []),
  `没有认可${n.refused}份，没有核对${n.undecided}份`,
  `认可后又撤回或改按征询表${n.overridden}份`,
  '核实过的房主自己投了，以他投的为准',
]
