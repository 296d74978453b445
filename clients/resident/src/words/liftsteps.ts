// How far a lift is, and what a home has to do for it.
import type { Schema } from '../api/call'
import { yuan } from './amounts'
import { dated } from './dates'
import { stillToPay, type Pledge } from './pledge'

export type Step = Schema['LiftStepBody']
export type Share = Schema['ResidentMyShareBody']
export interface Duty {
  line: string
  button: string
  page: string
}

const headlines: Record<Step['step'], string> = {
  intents: '正在问大家想不想装',
  scheme: '正在做方案、算钱',
  vote: '正在等投票结果',
  agreement: '正在等大家签字',
  publicity: '电梯方案正在公示',
  objections: '正在商量不同意见',
  assessment: '正在等方案评估',
  permit: '电梯正在等县里审批',
  notification: '正在办安装前的报备',
  construction: '电梯正在施工',
  inspection: '正在等安全检验',
  acceptance: '正在等验收',
  registration: '正在办使用登记',
  subsidy: '正在办补贴和公积金',
  operation: '电梯可以用了',
}

/** currentSteps are those under way; without any, the first that waits after the last one done. */
export function currentSteps(steps: Step[]): Step[] {
  const underWay = steps.filter((s) => s.status === 'under_way')
  if (underWay.length) return underWay
  return steps.slice(steps.map((s) => s.status).lastIndexOf('done') + 1).slice(0, 1)
}

export function sayHeadline(steps: Step[], mine: Share): string {
  if (mine.ended) return sayEnded(mine)
  const [now] = currentSteps(steps)
  if (!now) return '电梯的事都办完了'
  return now.status === 'under_way' ? headlines[now.step] : `在等${now.name}开始`
}

export function sayStep(step: Step): string {
  if (step.done_on) return `${dated(step.done_on)}办完，${step.department}`
  return step.begun_on ? `${dated(step.begun_on)}开始，${step.department}在办` : `还没有开始，${step.department}办`
}

export function sayEnded(mine: Share): string {
  if (mine.status === 'withdrawn') return '这个方案撤回了'
  if (mine.other_in_force) return '本单元已经定了另一个方案'
  return mine.vote_ended ? '这个方案的投票已撤销或被取代' : '这个方案投票没有通过'
}

/** priceOf is what a signature commits a home to. A settlement can lower it; what it adds is asked for separately. */
export const priceOf = (mine: Share): number => Math.min(mine.share_fen, mine.settled_part_fen ?? mine.share_fen)

/** sayStanding explains a lapse, a joining or another variant, and a price that follows a settlement. */
export function sayStanding({ note = '', share_fen: share, settled_part_fen: part = share }: Share): string {
  if (part === share) return note
  const more = part > share ? '多出的部分，您同意了才用交。' : ''
  return `${note}协议上写的是${yuan(share)}；电梯已经结算，按实际花的钱算是${yuan(part)}。${more}`
}

/** mustSignNow is true for an owner who is asked to sign again, or for a joining. */
export const mustSignNow = (mine: Share): boolean =>
  !!mine.note && mine.relation === 'owner' && !mine.agreement?.accept && !whyNothingToPay(mine)

/** whyNothingToPay says why a home is not asked for money; empty when it is. */
export function whyNothingToPay(mine: Share): string {
  if (mine.ended) return sayEnded(mine)
  if (!mine.joins) return '您家不参加，不用出钱'
  return mine.share_fen ? '' : '装电梯，您家不用出钱'
}

/** findDuty is what the home must do next, if anything. */
export function findDuty(steps: Step[], mine: Share, pledge?: Pledge): Duty | undefined {
  if (mine.ended) return undefined
  const isOwner = mine.relation === 'owner'
  const isAt = (name: Step['step'], status: Step['status']) => steps.some((s) => s.step === name && s.status === status)
  if (pledge?.due_on && stillToPay(pledge)) {
    return {
      line: `您家还要交${yuan(stillToPay(pledge))}，${dated(pledge.due_on)}前交。`,
      button: '看怎么交钱',
      page: 'lift/pay',
    }
  }
  if (isOwner && mine.occupied && !mine.consent) {
    return { line: '电梯要占用您家的地方，等您回话。', button: '去回话', page: 'lift/consent' }
  }
  const signing = mustSignNow(mine) || isAt('vote', 'done') || isAt('agreement', 'under_way')
  if (isOwner && signing && mine.share_fen && !mine.agreement?.accept) {
    return { line: '费用怎么分，还等您家签字。', button: '去签字', page: 'lift/sign' }
  }
  return undefined
}
