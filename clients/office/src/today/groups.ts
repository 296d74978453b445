import type { Schema } from '../api/client'
import type { IconName } from '../parts/icons'
import { CODES } from '../words'
import { splitTasks, sumOf, type Job } from './tasks'

/** One kind of work, with a task for each page on which a part of it is done. */
export interface Kind {
  key: string
  label: string
  tasks: Job[]
}

/** The groups that are cards of rows. The doors and 待听 have places of their own. */
const ICONS: Record<Exclude<Job['group'], 'doors' | 'unchecked'> | 'street', IconName> = {
  dangers: 'triangle-alert',
  street: 'stamp',
  complaints: 'message-square-warning',
  surveys: 'smile',
  votes: 'vote',
  renewal: 'building',
  lifts: 'arrow-up-down',
  money: 'wallet',
  residents: 'house',
  notices: 'megaphone',
  committees: 'users',
}
const LEADING = ['dangers', 'street']

const overdueFirst = (a: Job[], b: Job[]): number => Number(sumOf(b, 'overdue') > 0) - Number(sumOf(a, 'overdue') > 0)

/** A job is one kind; the next steps are one kind for each step. */
function splitKinds(job: Job, tasks: Job[]): Kind[] {
  const kinds = new Map<string, Kind>()
  for (const task of tasks.sort((a, b) => overdueFirst([a], [b]))) {
    const step = task.places[0]?.step
    const key = [job.code, step?.code, step?.button].join(' ')
    const kind = kinds.get(key) ?? { key, label: task.label, tasks: [] }
    if (kind.label !== task.label) kind.label = step?.button ?? job.label // a step's title can name a figure or a stage
    kind.tasks.push(task)
    kinds.set(key, kind)
  }
  return [...kinds.values()]
}

/** Sorts the day's work into cards: dangers, what only the street can do, then the subjects, those overdue first. */
export function groupJobs({ items }: Schema['StaffTodoBody']) {
  const rows = items.map((job) => ({ job, tasks: splitTasks(job) }))
  const groups = Object.entries(ICONS).map(([code, icon]) => {
    const isHere = (task: Job): boolean => code === (task.places[0]?.street_only ? 'street' : task.group)
    const kinds = rows.flatMap(({ job, tasks }) => splitKinds(job, tasks.filter(isHere)))
    kinds.sort((a, b) => overdueFirst(a.tasks, b.tasks))
    const name = code === 'street' ? '须街道办理' : CODES.todo_group[code]
    return { name, icon, kinds, tasks: kinds.flatMap((kind) => kind.tasks), leads: LEADING.includes(code) }
  })
  const shown = groups.filter((group) => group.kinds.length > 0)
  const subjects = shown.filter((group) => !group.leads).sort((a, b) => overdueFirst(a.tasks, b.tasks))
  return [...shown.filter((group) => group.leads), ...subjects]
}
