// A home's compensation for a lift, and its answer, in everyday words.
import type { Schema } from '../api/call'
import { yuan } from './amounts'
import { sayEnded } from './liftsteps'

type Compensation = Schema['CompensationBody']

/** whyNoCompensationQuestion is empty if she can give or change her home's answer. */
export function whyNoCompensationQuestion(mine: Schema['ResidentMyShareBody']): string {
  const { compensation: own } = mine
  if (mine.relation !== 'owner') return '这件事要房主来回话'
  if (!own) return '这个方案没有写给您家补偿'
  if (mine.ended) return sayEnded(mine)
  if (own.paid_fen >= own.amount_fen) return `补偿${yuan(own.amount_fen)}，社区登记已经付给您家了`
  if (own.closed) return '电梯已经算完账了，补偿的事请问社区'
  return mine.paper_only ? '单位的房子，请把盖章的补偿协议交给社区' : ''
}

export const sayCompensationAnswer = ({ answer, amount_fen: fen }: Compensation): string =>
  `记下了，您家${answer === 'accepted' ? '接受' : '不接受'}补偿${yuan(fen)}`

export const explainCompensation = ({ answer }: Compensation): string =>
  answer === 'accepted'
    ? '钱付给您以前，还可以改。钱数或位置变了，会重新问您。'
    : '社区会找您商量，答复在首页能看到。这不改您的票。'

/** sayCompensationState is the line of the compensation's row on the plan's page. */
export function sayCompensationState({ answer, closed }: Compensation): string {
  if (answer === 'unanswered') return closed ? '' : '请您回个话'
  return answer === 'accepted' ? '您家说了接受' : '您家说了不接受'
}
