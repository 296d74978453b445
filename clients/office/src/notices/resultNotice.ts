import type { Schema } from '../api/client'
import { questionsOf } from '../assemblies/draft'
import { hasQuestions, numbered } from '../assemblies/questions'
import { ranked, standingInWords, verdictOf } from '../assemblies/result'
import { loadCounted, markEnded, talliesOf, type Count, type Tally } from '../motions/tally'
import { area, CODES, count, fullDay, fullDayAndTime } from '../words'
import type { NoticeDraft } from './kinds'

/** The publicity notice of a vote's result, in words that a person then reads over. */
export async function resultNotice(id: string): Promise<Partial<NoticeDraft>> {
  const { motion, tally } = await loadCounted(id)
  return {
    kind: 'publicity', subject: 'result', about: { type: 'motion', id }, audience: { type: motion.scope.type, id: motion.scope.id, label: motion.scope.label },
    title: [...motion.title].slice(0, 96).join('') + (motion.annulled ? '撤销通告' : '结果公示'),
    body: [motion.ended_text || `“${motion.title}”已计票完毕，现将结果公示如下。`, ...(tally.doubts?.notes ?? []), wordsOf(motion, tally)].filter(Boolean).join('\n\n'),
  }
}

function wordsOf(m: Schema['StaffMotionBody'], t: Tally): string {
  const measure = (c: Count) => `${count(c.heads)} 户` + (m.kind === 'willingness' ? '' : `，${area(c.area_m2)} 平方米`)
  const end = m.closed_early ? fullDayAndTime(m.sealed_at!) + '（提前截止）' : fullDayAndTime(m.closes_at)
  const period = `表决时间：${fullDayAndTime(m.opens_at)}至${end}`
  const digest = `名册编号：${m.roll?.sm3?.slice(0, 8) ?? ''}`
  if (hasQuestions(m)) {
    const questions = questionsOf(m).flatMap((q, i, all) => {
      const own = talliesOf(t)[i]!
      const votes = own.options?.length
        ? [...ranked(own).map((o) => `${o.label}：${measure(o)}，${standingInWords(o, own)}`), `都不同意：${measure(own.oppose!)}`]
        : [`同意：${measure(own.agree!)}`, `反对：${measure(own.oppose!)}`]
      const lot = own.lot ? [`${fullDay(own.lot.drawn_on)}抽签，见证人：${own.lot.witnesses.join('、')}`] : []
      const figures = [`参与：${measure(own.participating)}`, ...votes, `弃权：${measure(own.abstain!)}`, `无效：${measure(own.invalid!)}`, ...lot]
      return [`# ${numbered(q.title, i, all.length)}：${verdictOf(q, own)}`, figures.join('\n')]
    })
    return [period, `名册：${measure(t.roll)}`, ...questions, digest].join('\n\n')
  }
  return [
    ...(m.question && !m.text.includes(m.question) ? [`表决问题：${m.question}`] : []), `表决事项：${m.text}`, period,
    [['名册', t.roll], ['参与', t.participating], ['同意', t.agree], ['反对', t.oppose], ['弃权', t.abstain], ['无效', t.invalid]].map(([name, c]) => `${name}：${measure(c as Count)}`).join('\n'),
    `# 结果：${markEnded(t, CODES.verdict[t.outcome!]!)}`, digest,
  ].join('\n\n')
}
