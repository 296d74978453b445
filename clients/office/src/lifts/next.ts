import type { Schema } from '../api/client'
import { CODES } from '../words'

export type Step = Schema['LiftStepBody']
export interface Progress {
  plan: Schema['LiftPlanBody']
  state: Schema['LiftStateBody']
  steps: Step[]
  voteStatus?: string
  waitingSheets: number
}
export interface Next {
  stage: number
  title: string
  text: string
  action?: 'vote' | 'sign' | 'publicise'
  link?: { words: string; to: string }
  step?: Step
}

export const STAGES = ['业主表决', '签订协议', '公示', '报批', '施工和验收', '补贴和结算']
export const describeUnmet = (step: Step) => step.unmet.map((gate) => gate.why).join('；')
/** The first step that is not done. No other step waits for the intents. */
export const findOpenStep = (steps: Step[]) => steps.find((s) => s.status !== 'done' && s.step !== 'intents')

function nextOfVote({ plan, state: { verdict }, voteStatus }: Progress): Next | undefined {
  if (verdict === 'passed') return undefined
  const to = '/motions/' + plan.motion_id
  if (voteStatus === 'draft') {
    const link = { words: '打开表决草稿', to: to + '/draft' }
    return { stage: 0, title: '发布表决', text: '表决已起草，业主还看不到。', link }
  }
  if (voteStatus && ['pending', 'undetermined'].includes(verdict)) {
    const text = verdict === 'pending' ? '表决已发布，请打印表决票，入户征求意见。' : '表决结果待定，请查看原因。'
    return { stage: 0, title: '完成表决', text, link: { words: '办理表决', to } }
  }
  const end = voteStatus === 'cancelled' ? '已取消' : (CODES.decision_ended[verdict] ?? '没有通过')
  const text = voteStatus ? `上次表决${end}。可以重新表决，也可以修改或撤回方案。` : '表决票写明方案、总价和本户出资。'
  return { stage: 0, title: '请本单元业主表决', text, action: 'vote' }
}

function nextOfAgreement({ state, waitingSheets }: Progress): Next | undefined {
  if (waitingSheets) return { stage: 1, title: '复核签字', text: '请登记人以外的同事在下方对照扫描件复核。' }
  const missing = state.homes.filter((home) => (home.share_fen > 0 && !home.signed) || !home.consents)
  if (!missing.length) return undefined
  const rooms = missing.slice(0, 12).map((home) => home.label.replace(/^.*(单元|栋)/, ''))
  const text = `还差 ${missing.length} 户：${rooms.join('、')}${missing.length > rooms.length ? ' 等' : ''}。手机上或纸上都可以签。`
  return { stage: 1, title: '请各户签字', text, action: 'sign' }
}

function nextOfPublicity({ steps }: Progress): Next | undefined {
  const unmet = steps.flatMap((step) => step.unmet)
  if (unmet.some(({ gate, why }) => gate === 'publicity' && why.includes('尚未公示'))) {
    return { stage: 2, title: '公示方案', text: '现行版本尚未公示。', action: 'publicise' }
  }
  const link = { words: '查看公示', to: '/notices' }
  const objections = unmet.find(({ gate }) => gate === 'objections')
  if (objections) return { stage: 2, title: '处理异议', text: objections.why + '。', link }
  const running = unmet.find(({ gate }) => gate === 'publicity')
  return running && { stage: 2, title: '等待公示结束', text: running.why + '。', link }
}

function nextOfSteps({ steps }: Progress): Next {
  const step = findOpenStep(steps)
  if (!step) return { stage: 5, title: '核对收支和结算', text: '各项手续都已办结。' }
  const begun = steps.slice(0, steps.indexOf(step) + 1).filter((s) => ['construction', 'subsidy'].includes(s.step))
  const text = `${step.department}办理。${describeUnmet(step) || '办完后请登记日期'}。`
  return { stage: 3 + begun.length, title: `登记“${step.name}”`, text, step }
}

/** What the office does next for an open variant. */
export function findNext(progress: Progress): Next {
  if (progress.state.other_in_force) {
    return {
      stage: 0,
      title: '办理已生效的方案',
      text: '本单元另一个方案已经生效。请在下方改选那个方案，或者撤回本方案。',
    }
  }
  const next = nextOfVote(progress) ?? nextOfAgreement(progress) ?? nextOfPublicity(progress) ?? nextOfSteps(progress)
  if (!progress.plan.revision) return next
  return { stage: next.stage, title: '复核方案修改', text: '请另一位同事在下方复核，或者放弃修改。' }
}
