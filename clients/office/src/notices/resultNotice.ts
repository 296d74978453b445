import { api, want, type Schema } from '../api/client'
import { questionsOf } from '../assemblies/draft'
import { hasQuestions, numbered } from '../assemblies/questions'
import { ranked, standingInWords, verdictOf } from '../assemblies/result'
import { rateWords } from '../motions/ratios'
import { findAgreeRate, loadCounted, withCaveat, talliesOf, type Count, type Tally } from '../motions/tally'
import { withoutRepeats } from '../titles'
import { area, CODES, count, fullDay, fullDayAndTime } from '../words'
import type { NoticeDraft } from './kinds'

/** Returns the id of the notice of a vote's result, and drafts it unless a colleague or an earlier attempt has. */
export async function findOrDraftResultNotice(id: string, publicity_days: number): Promise<string> {
  const { motion, tally } = await loadCounted(id)
  if (motion.result_notice) return motion.result_notice.id
  const body: NoticeDraft = {
    publicity_days,
    kind: 'publicity', subject: 'result', about: { type: 'motion', id }, audience: { type: motion.scope.type, id: motion.scope.id },
    title: withoutRepeats([...motion.title].slice(0, 96).join('') + (motion.annulled ? '撤销公告' : '结果公示')),
    body: [motion.caveat_text || `“${motion.title}”已计票完毕，现将结果公示如下。`, ...(tally.doubts?.notes ?? []), wordsOf(motion, tally)].filter(Boolean).join('\n\n'),
  }
  return (await want(api.POST('/api/v1/staff/notices', { body }))).id
}

/** The notice's text. On paper it is the result's own sheet, which has the fingerprints. */
function wordsOf(m: Schema['StaffMotionBody'], t: Tally): string {
  const headsOnly = m.kind === 'willingness'
  const name = headsOnly ? '征询' : '表决'
  const roll = `名册：${count(t.roll.heads)} 户` + (headsOnly ? '' : `，${area(t.roll.area_m2)} 平方米`)
  function measure(c: Count, rate: Schema['Rate'] | undefined, of: string): string {
    const describe = (unit: string, share?: number) => (share === undefined ? '' : `，占${of}${unit}的 ${rateWords(share)}`)
    const heads = `${count(c.heads)} 户` + describe('户数', rate?.heads_bp)
    return headsOnly ? heads : `${heads}；${area(c.area_m2)} 平方米` + describe('面积', rate?.area_bp)
  }
  function listFigures(own: Tally): string {
    const ofRoll = (name: 'participating' | 'invalid') => measure(own[name]!, own.rates[name], '全体')
    const ofVoters = (name: 'oppose' | 'abstain') => measure(own[name]!, own.rates[name], '参与')
    const votes = own.options?.length
      ? [...ranked(own).map((o) => `${o.label}：${measure(o, o.rate, '参与')}，${standingInWords(o, own)}`), `都不同意：${ofVoters('oppose')}`]
      : [`同意：${measure(own.agree!, findAgreeRate(own), own.rule.agree_base === 'roll' ? '全体' : '参与')}`, `不同意：${ofVoters('oppose')}`]
    const lot = own.lot ? [`${fullDay(own.lot.drawn_on)}抽签，见证人：${own.lot.witnesses.join('、')}`] : []
    return [`参与：${ofRoll('participating')}`, ...votes, `弃权：${ofVoters('abstain')}`, `无效：${ofRoll('invalid')}`, ...lot].join('\n')
  }
  const end = m.closed_early ? fullDayAndTime(m.sealed_at!) + '（提前截止）' : fullDayAndTime(m.closes_at)
  const period = `${name}时间：${fullDayAndTime(m.opens_at)}至${end}`
  if (hasQuestions(m)) {
    const questions = questionsOf(m).flatMap((q, i, all) => {
      const own = talliesOf(t)[i]!
      return [`# ${numbered(q.title, i, all.length)}：${verdictOf(q, own)}`, listFigures(own)]
    })
    return [period, roll, ...questions].join('\n\n')
  }
  return [
    `# 结果：${withCaveat(t, CODES.verdict[t.outcome!]!)}`, roll + '\n' + listFigures(t),
    ...(m.question && !m.text.includes(m.question) ? [`${name}问题：${m.question}`] : []), `${name}事项：${m.text}`, period,
  ].join('\n\n')
}
