// Who is elected, or which option won, in everyday words.
import { caveatWords, reasonOf, stampOf, whyChallenged, type OptionCount, type Tally } from '../words/result'
import { hasOptions, isElection, nameOption, type Question } from './marks'

export interface StandingGroup {
  heading: string
  rows: { name: string; standing: string; word: string; heads: string; area: string }[]
}

const having = (t: Tally, standing: string) =>
  (t.options ?? []).filter((option) => option.standing === standing).sort((a, b) => a.rank - b.rank)
const sayTie = (q: Question) => (q.tie === 'lot' ? '要抽签' : '要再投一次')
const percent = (basisPoints?: number) => (basisPoints === undefined ? '' : `，占${(basisPoints / 100).toFixed(2)}%`)
const isDecided = (t: Tally) => !t.caveat && t.outcome !== 'undetermined' && t.quorum_met

export function sayStamp(q: Question, t: Tally): string {
  if (t.caveat) return caveatWords[t.caveat]
  if (!hasOptions(q) || t.outcome === 'undetermined') return stampOf(t)
  const elected = having(t, 'elected').length
  if (!elected) return '没有选出'
  return isElection(q) ? `选出${elected}人` : '选定了'
}

/** sayOutcome is the result in one line, with the names of the elected. */
export function sayOutcome(q: Question, t: Tally): string {
  const names = isDecided(t) ? having(t, 'elected').map((option) => nameOption(q, option)) : []
  return sayStamp(q, t) + (names.length ? '：' + names.join('、') : '')
}

/** sayReason says why a question is not settled, and nothing when it is. */
export function sayReason(q: Question, t: Tally): string {
  if (t.caveat === 'challenged') return whyChallenged
  if (t.caveat) return t.caveat_text!.replace(caveatWords[t.caveat] + '：', '') + '原来的结果不算数了。'
  if (!hasOptions(q) || !isDecided(t)) return reasonOf(t)
  if (t.outcome === 'passed') return ''
  if (!isElection(q)) return '没有哪一个的人数和面积都够。光是票最多，还不算选上。'
  const tied = having(t, 'tied').length
  return `还有${t.open_seats}个名额空着。` + (tied ? `有${tied}人票数相同，${sayTie(q)}。` : '别的候选人没有选上。')
}

export function sayMajority(q: Question, t: Tally): string {
  const share = t.rule.approval_strict ? '都过半' : '都到四分之三'
  const order = q.order === 'sum_of_shares' ? '按人数、面积两个比例的和排名次。' : '先比人数，再比面积。'
  return `得票占投票的人数、面积${share}，才能选上。${isElection(q) ? order : ''}`
}

function sayStanding(q: Question, option: OptionCount): string {
  if (option.withdrawn) return '已退出'
  if (!isElection(q)) return option.standing === 'elected' ? '选上了' : '没选上'
  if (option.standing === 'elected') return option.by_lot ? '抽签当选' : '当选'
  return { alternate: '候补', tied: '票数相同', not_elected: '未当选' }[option.standing]
}

/** listStandings is empty while spoiled papers could change who is elected. */
export function listStandings(q: Question, t: Tally): StandingGroup[] {
  if (t.outcome === 'undetermined') return []
  const headings = {
    elected: '',
    tied: `票数相同，${sayTie(q)}`,
    alternate: '有委员退出时，由候补补上',
    not_elected: '没有选上的',
  }
  const groups = Object.entries(headings).map(([standing, heading]) => ({
    heading: t.caveat ? '' : heading,
    rows: having(t, standing).map((option) => ({
      name: nameOption(q, option),
      standing: t.caveat ? 'not_elected' : standing,
      word: t.caveat && standing !== 'not_elected' ? caveatWords[t.caveat] : sayStanding(q, option),
      heads: `${option.heads}位业主选${percent(option.rate.heads_bp)}`,
      area: `${option.area_m2}平方米${percent(option.rate.area_bp)}`,
    })),
  }))
  return groups.filter((group) => group.rows.length)
}
