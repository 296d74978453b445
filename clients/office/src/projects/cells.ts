import { CODES, day, yuan } from '../words'
import { lacksProgress } from './finished'
import { allows, type Project } from './writes'

// The cells of the card 工程: what each shows, and how the reader may change it.

export interface Cell {
  field: string // of the table's form
  label: string
  type: 'text' | 'date' | 'number'
  text: string
  note?: string
  share?: number // in hundredths of a per cent
  mayChange: boolean
  form?: string // the do= of the form that changes it, where one value is not enough
}

export const MILESTONES = ['started', 'finished', 'accepted', 'handed_over']

/** The cell that each do= of the page's address opens. */
export const ASKED_CELLS: Record<string, string> = { contractor: 'contractor', started: 'actual_started' }

const isOfAcceptance = (milestone: string): boolean => milestone === 'accepted' || milestone === 'handed_over'

/** Reports whether the reader may set a planned day. A department only fills in an empty one, up to the finish. */
export function mayPlan(project: Project, milestone: string): boolean {
  const isOpenToDepartments = !isOfAcceptance(milestone) && !project.dates[milestone]?.planned
  return allows(project, isOpenToDepartments ? 'set_dates' : 'edit')
}

function newDayCell(project: Project, kind: 'planned' | 'actual', milestone: string): Cell {
  const on = project.dates[milestone]?.[kind]
  return {
    field: `${kind}_${milestone}`,
    label: (kind === 'planned' ? '计划' : '实际') + CODES.milestone[milestone],
    type: 'date',
    text: on ? day(on) : '',
    mayChange: kind === 'planned' ? mayPlan(project, milestone) : allows(project, 'set_dates'),
  }
}

function newActualCell(project: Project, milestone: string): Cell {
  const cell = newDayCell(project, 'actual', milestone)
  if (milestone === 'finished' && !cell.text) return { ...cell, form: 'finished' }
  if (!isOfAcceptance(milestone)) return cell
  const note = milestone === 'accepted' ? CODES.acceptance_result[project.result ?? ''] : project.receiver
  const form = allows(project, 'correct_finished') ? 'correct_finished' : 'acceptance'
  return { ...cell, note, form, mayChange: allows(project, 'accept') }
}

function listFirms(project: Project): Cell[] {
  const { contractor = '', contractor_telephone: telephone, supervisor = '' } = project
  const firm = { type: 'text', mayChange: allows(project, 'edit') } as const
  return [
    { ...firm, field: 'contractor', label: '施工单位', text: contractor, note: telephone && '现场电话 ' + telephone },
    { ...firm, field: 'supervisor', label: '监理单位', text: supervisor },
  ]
}

function listShares(project: Project, reportedOn?: string): Cell[] {
  const { works_done_bp: done, paid_bp: paid, paid_given: isPaidGiven, total_fen: total } = project
  const isDoneGiven = !lacksProgress(project) && (done > 0 || !!reportedOn)
  const show = (share: number, note?: string) => ({ text: share / 100 + '%', share, note })
  const empty = { type: 'number', text: '', mayChange: allows(project, 'report') } as const
  const progress: Cell = { ...empty, field: 'progress', label: '工程进度' }
  // A report always states the progress, which must not become 0 by the way.
  const payment: Cell = { ...empty, field: 'paid', label: '付款进度', form: lacksProgress(project) ? 'report' : '' }
  if (isDoneGiven) Object.assign(progress, show(done, reportedOn && day(reportedOn) + '填的'))
  if (isPaidGiven) Object.assign(payment, show(paid, total ? `即 ${yuan((total * paid) / 10_000)} 元` : ''))
  return [progress, payment]
}

/** Returns the table's two rows. A string is a heading; only the cells of days are in both rows. */
export const listRows = (project: Project, reportedOn?: string): (Cell | string)[][] => [
  [
    ...listFirms(project),
    '计划',
    ...MILESTONES.map((milestone) => newDayCell(project, 'planned', milestone)),
    ...listShares(project, reportedOn),
  ],
  ['实际', ...MILESTONES.map((milestone) => newActualCell(project, milestone))],
]
