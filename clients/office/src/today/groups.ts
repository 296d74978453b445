import type { Schema } from '../api/client'
import type { IconName } from '../parts/icons'
import { splitTasks } from './links'

type Job = Schema['ReportingJob']

/** One kind of work, with a task for each page on which a part of it is done. */
export interface Kind {
  key: string
  label: string
  tasks: Job[]
}

export interface Group {
  name: string
  icon: IconName
  kinds: Kind[]
  count: number
}

/** The subjects in their order, each with the codes of its jobs or their beginnings. The last takes the rest. */
const SUBJECTS: [string, IconName, RegExp][] = [
  ['可能有险情', 'triangle-alert', /^survey_dangers/],
  ['投诉', 'message-square-warning', /^cases/],
  ['问卷', 'smile', /^(survey_remarks|surveys_counting)/],
  ['表决', 'vote', /^(doubts|holds|open_matters|paper|conflicts|disputes|grants|roll_|evidence_|unserved)/],
  ['小区改造', 'building', /^(next_steps|zone_payments)/],
  ['加装电梯', 'arrow-up-down', /^lift/],
  ['资金', 'wallet', /^(offers|collection|vouchers|pay_accounts)/],
  [
    '住户和名册',
    'house',
    /^(waiting_answers|bindings|wrong_tries|representations|data_requests|ending|content_checks)/,
  ],
  ['公告公示', 'megaphone', /^(objections|suggestions|notices_|revisions)/],
  ['业委会和物业', 'users', /^(foundings|committee_|managers)/],
  ['其他', 'list-todo', /./],
]

export const sumOf = (tasks: Job[], field: 'count' | 'overdue'): number =>
  tasks.reduce((sum, task) => sum + task[field], 0)

const overdueFirst = (a: Job[], b: Job[]): number => Number(sumOf(b, 'overdue') > 0) - Number(sumOf(a, 'overdue') > 0)
const listTasks = (kinds: Kind[]): Job[] => kinds.flatMap((kind) => kind.tasks)

/** A job is one kind; the next steps are one kind for each step. */
function splitKinds(job: Job): Kind[] {
  const kinds = new Map<string, Kind>()
  for (const task of splitTasks(job).sort((a, b) => overdueFirst([a], [b]))) {
    const step = task.places[0]?.step
    const key = [job.code, step?.code, step?.button].join(' ')
    const kind = kinds.get(key) ?? { key, label: task.label, tasks: [] }
    if (kind.label !== task.label) kind.label = step?.button ?? job.label // a step's title can name a figure or a stage
    kind.tasks.push(task)
    kinds.set(key, kind)
  }
  return [...kinds.values()]
}

/** Sorts the day's work by subject, dangers and what is overdue first. The doors and 待听 have places of their own. */
export function groupJobs({ items }: Schema['StaffTodoBody']): Group[] {
  const jobs = items.filter((job) => job.code !== 'doors' && job.code !== 'cases_unchecked')
  const subjectOf = (job: Job) => SUBJECTS.find(([, , codes]) => codes.test(job.code))
  const groups = SUBJECTS.map((subject): Group => {
    const kinds = jobs.filter((job) => subjectOf(job) === subject).flatMap(splitKinds)
    kinds.sort((a, b) => overdueFirst(a.tasks, b.tasks))
    const [name, icon] = subject
    return { name, icon, kinds, count: sumOf(listTasks(kinds), 'count') }
  })
  const shown = groups.filter((group) => group.kinds.length > 0)
  const rankDanger = (group: Group): number => Number(group.name === SUBJECTS[0]![0])
  return shown.sort((a, b) => rankDanger(b) - rankDanger(a) || overdueFirst(listTasks(a.kinds), listTasks(b.kinds)))
}
