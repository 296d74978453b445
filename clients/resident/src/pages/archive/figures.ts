// A survey's public results in words.
import type { Schema } from '../../api/call'

type Results = Schema['ResultsBody']
type Figure = Schema['FigureBody']

/** What is shown of one question, or of one row of a matrix. */
export interface Answers {
  name: string // of the row
  rate: string
  lines: string[]
}
/** A question. The rows of a matrix share one card. */
export interface Card {
  label: string
  rows: Answers[]
  note: string // what the rates and counts mean
}

/** sayTurnout says how many answered. Only where each home answers once are the homes the base of a rate. */
export function sayTurnout(results: Results, isPerHousehold: boolean): string {
  if (results.suppressed) return '填的人太少，为了保密，不公布数字。'
  const asked = isPerHousehold ? `问了${results.base}户，` : ''
  const rate = isPerHousehold && results.response_rate !== undefined ? `，回收率${results.response_rate}%` : ''
  if (!results.papers_only) return `${asked}一共收到${results.responses}份${rate}。`
  return `${asked}纸上收到${results.responses}份${rate}。手机上填的人太少，为了保密，没有算进来。`
}

function describeRate(figure: Figure, results: Results): { rate: string; note: string } | undefined {
  if (results.lacks_rate || figure.grade_conflict) return undefined
  const name = results.papers_only ? '纸上的' : ''
  if (figure.consent_rate !== undefined) {
    const note = `同意率按答了这道题的${figure.valid + figure.unknown}份算，答“不清楚”的也在内。`
    return { rate: `${name}同意率${figure.consent_rate}%`, note }
  }
  const satisfied = results.fairly_counts ? figure.with_fairly : figure.without_fairly
  if (!satisfied) return undefined
  const note = `满意率＝${figure.rate_formula}。答“不清楚”的、没有答的，不算有效回答。`
  return { rate: `${name}满意率${satisfied.rate}%（${figure.valid}份里有${satisfied.count}份）`, note }
}

/** listOptions has a line for every option: grades from the best, marks in their order, others by their count. */
function listOptions({ type, ranking, counts, labels, mean, valid }: Figure, weights: Results['weights']): string[] {
  if (ranking?.length) return ranking.map((option, i) => `第${i + 1}：${option.label}，${option.named}份`)
  if (type === 'number') return [...(mean === undefined ? [] : [`平均${mean}`]), `填了数的：${valid}份`]
  const unit = type === 'scale' ? '分' : ''
  const rank = (code: string) => (type === 'scale' ? Number(code) : -(type === 'satisfaction' ? weights : counts)[code])
  const lines = Object.keys(counts)
    .sort((a, b) => rank(a) - rank(b))
    .map((code) => `${labels[code] ?? code}${unit}：${counts[code]}份`)
  return mean === undefined ? lines : [`平均${mean}${unit}`, ...lines]
}

/** listRest accounts for the responses that chose no option, so that the lines add up. */
function listRest(figure: Figure): string[] {
  const rest = { 不清楚: figure.unknown, 没有答: figure.missing, 不用答这道题: figure.not_shown }
  return Object.entries(rest).flatMap(([words, count]) => (count ? [`${words}：${count}份`] : []))
}

/** listCards has a card for every question but those that are answered in writing. */
export function listCards(results: Results): Card[] {
  const cards: Card[] = []
  for (const figure of results.questions.filter(({ type }) => type !== 'text')) {
    const { rate = '', note = '' } = describeRate(figure, results) ?? {}
    const row = { name: figure.row ?? '', rate, lines: [...listOptions(figure, results.weights), ...listRest(figure)] }
    const several = ['multiple', 'ranking'].includes(figure.type) ? '一份可以选几项，加起来会比收到的多。' : ''
    const last = cards[cards.length - 1]
    if (figure.matrix && last?.label === figure.matrix) {
      last.rows.push(row)
      last.note = last.note || note
    } else {
      cards.push({ label: figure.matrix ?? figure.label, rows: [row], note: note || several })
    }
  }
  return cards
}
