import type { Schema } from '../api/client'
import type { StaffMember } from '../api/session'
import { CODES } from '../words'

export type Case = Schema['StaffOpenedCase']
/** A case, or one that is merged into it. */
export type Report = Case | Schema['StaffMergedReport']
export type Act = Schema['StaffActBody']

/** What a step is called, who takes it, and what is said with it. */
interface StepWords {
  words: string
  roles?: string[] // without them the case's `actions` say who may
  label: string
  usual?: string // what is mostly said
  needs?: 'department' | 'working_days' | 'into' | 'result' | 'reason' | 'danger' | 'street' | 'category' | 'replier' | 'secrecy'
  effect?: string // what follows from it
  overdueEffect?: string // what follows instead if the case is overdue
  files?: string // the label of its attachments, if it takes any
}

const OFFICE = ['street']
const HANDLERS = ['street', 'department', 'community']
export const STEPS = {
  accept: { words: '受理', roles: OFFICE, label: '告诉居民的话', usual: '已受理，会尽快安排。' },
  refuse: { words: '不予受理', roles: OFFICE, label: '告诉居民的话', needs: 'reason' },
  assign: { words: '派单', roles: OFFICE, label: '派单意见', usual: '请按职责办理。', needs: 'department' },
  take: { words: '签收', roles: HANDLERS, label: '说明', usual: '已签收。' },
  return: { words: '退回', roles: HANDLERS, label: '为什么不归本单位，应当归谁' },
  contact: { words: '已联系居民', roles: HANDLERS, label: '联系的情况' },
  extend: { words: '申请延期', roles: HANDLERS, label: '为什么要延期，居民会看到', needs: 'working_days', overdueEffect: '本件已超期。获准后只告知居民预计答复的日子，期限不变，仍算超期。' },
  'decide-extension': { words: '决定延期', roles: OFFICE, label: '理由，居民会看到', overdueEffect: '本件已超期。期限内提出的申请，同意后期限顺延；超期后提出的，期限不变，仍算超期。' },
  answer: { words: '答复居民', roles: HANDLERS, label: '答复，居民和也遇到的邻居会看到，请不要写姓名', files: '现场照片（选填）' },
  'direct-answer': {
    words: '直接答复', label: '答复，居民和也遇到的邻居会看到，请不要写姓名', files: '现场照片（选填）',
    effect: '本件就此办结，记为本单位办理，由居民评价。',
  },
  'call-back': { words: '登记回访', roles: ['street', 'community'], label: '居民意见', needs: 'result' },
  archive: { words: '归档', roles: OFFICE, label: '说明', usual: '已办结归档。' },
  notes: { words: '写督办意见', roles: OFFICE, label: '督办意见，部门会看到' },
  merge: { words: '并入另一件', roles: OFFICE, label: '说明', usual: '同一件事，合并办理。', needs: 'into', effect: '并入后，保留的那一件按两件中较早的期限办理，险情随之转入。本件的居民仍可补充、评价和要求重办。并错了可以撤销。' },
  absorb: {
    words: '合并同一件事', label: '',
    effect: '保留的那一件按其中最早的期限办理，险情随之转入。各件的居民仍可补充、评价和要求重办。并错了可以撤销。',
  },
  'mark-danger': { words: '标为险情', roles: HANDLERS, label: '现场情况，居民看不到', usual: '请立即到场处理。', needs: 'danger' },
  'lift-danger': { words: '解除险情', roles: OFFICE, label: '解除的理由，居民会看到', effect: '解除后按普通诉求的期限办理。', overdueEffect: '本件已超期，解除后期限不变，仍算超期。' },
  message: { words: '询问居民', label: '要问或要告诉居民的话，也遇到的邻居看不到', effect: '居民在手机上回话。等回话期间，办理期限照常计算。', files: '附图（选填）' },
  'record-reply': {
    words: '登记部门答复', label: '部门的答复，请不要写姓名', needs: 'replier', files: '现场照片（选填）',
    effect: '记为该部门的答复，并注明由您代录。主办部门的答复和照片，居民和也遇到的邻居都会看到。',
  },
  transfer: { words: '转交其他街道', label: '转交的理由，居民会看到', needs: 'street', effect: '编号和期限不变，由对方重新受理。转交后本街道不再能查看。' },
  split: { words: '拆分', label: '要分出去的那件事，居民会看到', needs: 'category', effect: '分出的事另有编号，期限从最初反映时算起。原件的分类和险情不变。' },
  'mark-secret': {
    words: '保密或对社区的意见', label: '说明，居民看不到', usual: '按保密办理。', needs: 'secrecy',
    effect: '此后部门和社区看不到本人的姓名、电话和门牌，不能撤销。对社区的意见，社区不能再查看；正由社区办理的，收回街道重新派单，期限不变。社区已经答复的，请再点“撤回答复”。',
  },
  unmerge: { words: '撤销并案', label: '撤销的理由，居民会看到', effect: '恢复并入前的状态和本件自己的期限；期限已过的，算作超期。' },
  'withdraw-answer': { words: '撤回答复', label: '撤回的理由，居民会看到', effect: '本件恢复办理，期限不变。居民的评价继续计入统计，直到居民重新评价。' },
} satisfies Record<string, StepWords>
export type Step = keyof typeof STEPS

export const stepWords = (step: Step): StepWords => STEPS[step]

const OPEN = ['submitted', 'accepted', 'assigned', 'returned', 'taken', 'in_progress', 'extension_asked', 'reopened']
export const isOpen = (c: Pick<Case, 'status'>) => OPEN.includes(c.status)

export const isUnassigned = (c: Pick<Case, 'status'>): boolean => ['submitted', 'accepted'].includes(c.status)

/** Who does not get what of the reporter of an anonymous case. */
export function sayHidden(c: Case): string {
  const readers = c.secret ? '对部门和社区' : '对部门'
  return readers + (c.hides_door ? '隐去姓名、电话和本人门牌' : '隐去姓名和电话')
}

export const isLeadOnPaper = (c: Case) => !!c.without_account?.some((d) => d.lead)

export const isByStaff = (step: Schema['CaseStep']): boolean => step.by === 'staff' && step.step !== 'file'

export const pathOfFile = (id: string, file: string): string => `/api/v1/staff/complaints/${id}/files/${file}`

const LEADS_STEPS = ['take', 'return', 'contact', 'extend', 'answer']
const isCommunityLead = (c: Case): boolean => c.department.code.startsWith('community:') && !isLeadOnPaper(c)

/** A caller cannot reopen her case on a phone, so the street withdraws the answer for her. */
export const isUnresolved = (c: Case): boolean => c.status === 'called_back' && c.call_back === 'unresolved'

/** The steps of a case that somebody may take now, and the one that it waits for, which comes first. */
export function stepsFor(c: Case, member: StaffMember): { steps: Step[]; next?: Step } {
  const over = ['archived', 'merged', 'refused'].includes(c.status)
  const danger = isOpen(c) && !c.unchecked ? [c.danger ? 'lift-danger' : 'mark-danger'] : []
  const mayLead = isCommunityLead(c) === (member.role === 'community')
  const allowed: string[] = c.allowed.filter((step) => mayLead || !LEADS_STEPS.includes(step))
  const actions = c.actions.filter((action) => action !== 'direct-answer' || !allowed.includes('answer'))
  const steps = [...allowed, ...actions, ...(over ? [] : ['notes']), ...danger]
    .filter((step): step is Step => step in STEPS && (stepWords(step as Step).roles?.includes(member.role) ?? true))
  if (member.role === 'community' && steps.includes('absorb') && allowed.includes('merge')) steps.push('merge')

  const asked: Step[] = c.outside_record_id || c.survey_id ? ['direct-answer'] : ['accept', 'assign']
  if (c.contractors?.length && !c.danger && isUnassigned(c)) asked.unshift('direct-answer')
  if (isLeadOnPaper(c)) asked.push('record-reply')
  if (member.role === 'community' || !isCommunityLead(c)) asked.push('direct-answer')
  if (isUnresolved(c)) asked.push('withdraw-answer')
  asked.push('take', 'decide-extension', 'answer', 'call-back', 'archive')
  const first = asked.filter((step) => steps.includes(step))
  const likely: Step[] = c.suspected_danger ? ['mark-danger'] : []
  if (isUnassigned(c)) likely.push('absorb')
  return { steps: [...new Set([...first, ...likely.filter((step) => steps.includes(step)), ...steps])], next: first[0] }
}

/** 县水务局：签收 */
export function doneWords(step: Schema['CaseStep']): string {
  if (step.step === 'message' && step.by === 'resident') return '居民：补充'
  if (step.step === 'join') return '邻居：我也遇到'
  if (step.step === 'lift-danger' && step.by === 'resident') return '改为疑似险情'
  const office = step.by === 'staff' && step.department ? step.department + '：' : ''
  const typist = step.typed_office ? `（${[step.typed_office, step.typed_by?.name].filter(Boolean).join(' ')}代录）` : ''
  return office + CODES.complaint_step[step.step] + typist + (step.withdrawn_at ? '（已撤回）' : '')
}

/** Whether a case is resolved or, of a concern about a lift, whether its answer is accepted. */
export function sayOutcome(c: Pick<Case, 'lift_plan_id'>, isResolved: boolean): string {
  if (c.lift_plan_id) return isResolved ? '接受答复' : '不接受答复'
  return isResolved ? '已解决' : '未解决'
}
