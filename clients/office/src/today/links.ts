import type { Schema } from '../api/client'
import { linkToTicked } from '../board/board'
import { inPollWords } from '../polls/poll'
import { linkToUnserved } from '../service/service'
import { fullDay } from '../words'

type Job = Schema['ReportingJob']
type Place = Job['places'][number]

/** The lists that show what waits, and nothing else. */
const LISTS: Partial<Record<Job['code'], string>> = {
  bindings: '/bindings', wrong_tries: '/bindings', representations: '/representations', grants: '/representations',
  endings: '/endings', ending_tasks: '/endings', data_requests: '/data-requests', content_checks: '/content-checks',
  vouchers: '/funds', pay_accounts: '/funds', doubts: '/doubts', bindings_unlisted: '/bindings?tab=unlisted',
  cases: '/complaints', cases_due: '/complaints?list=due_today', cases_overdue: '/complaints?list=overdue',
  cases_held: '/complaints?list=held',
  cases_untold: '/complaints?list=untold', waiting_answers: '/waiting-answers',
}

/** What follows a vote's address for the work that its page may not open by itself. */
const VOTE_PAGES: Partial<Record<Job['code'], string>> = {
  papers: '?do=check_papers', paper_readings: '?do=enter_papers',
  conflicts: '?tab=conflicts', disputes: '?tab=conflicts', roll_reports: '/roll-reports',
}

/** Each place of these is a task of its own, which its title names. */
const TASKS = ['collection_refunds', 'collections_paused', 'collections_overdue', 'collection_areas', 'foundings', 'committee_members', 'committee_terms', 'managers', 'unserved', 'open_matters']

function linkToPlace(code: Job['code'], place: Place | undefined): string | undefined {
  if (LISTS[code] || !place) return LISTS[code]
  if (place.step) return place.step.link
  if (code === 'bindings_needed') return '/bindings?tab=to_answer&estate=' + place.estate_id
  if (place.motion_id) return code === 'unserved' ? linkToUnserved(place.motion_id) : `/motions/${place.motion_id}${VOTE_PAGES[code] ?? ''}`
  if (code === 'zone_payments') return `/projects/${place.project_id}?do=zone_paid`
  if (code === 'estate_expenses') return `/funds/estate/${place.estate_id}?do=record_expenses`
  if (code === 'surveys_counting') return '/surveys/' + place.survey_id
  if (place.survey_id) return `/surveys/${place.survey_id}?do=read_results`
  if (place.notice_id) return '/notices/' + place.notice_id
  if (place.collection_id) return '/funds/collections/' + place.collection_id
  if (place.lift_plan_id) return `/lifts/${place.unit_id}?plan=${place.lift_plan_id}&do=${code === 'said_paid' ? 'collect_payments' : 'settlement'}`
  if (code === 'said_paid') return '/funds/estate/' + place.estate_id
  if (place.unit_id) return '/lifts/' + place.unit_id
  return `/estates/${place.estate_id}${code === 'managers' || code === 'offers' ? '' : '/committee'}`
}

/** The page on which a row of splitTasks is done. */
export const linkOf = (item: Job): string | undefined =>
  isBatch(item) ? linkToTicked(item.places.map((place) => place.estate_id!)) : linkToPlace(item.code, item.places[0])

/** Whether a row of splitTasks is done for several estates at once, on the board. */
export const isBatch = ({ places }: Job): boolean => places.length > 1 && !!places[0]!.on_board

function nameTask(place: Place): string {
  const due = place.due_on ? '，期限 ' + fullDay(place.due_on) : ''
  return place.step ? place.estate! : `${place.estate}：${place.title}${due}`
}

const labelOf = (item: Job, place: Place): string =>
  place.step?.title ?? (item.code === 'holds' && place.on_board ? '意愿征询因服务中断暂缓' : place.is_poll ? inPollWords(item.label) : item.label)

/** A row for each page on which a part of the job is done, so that its link opens all that the row counts. */
export function splitTasks(item: Job): Job[] {
  if (LISTS[item.code]) return [item]
  const rows = new Map<string | number | undefined, Job>()
  item.places.forEach((place, i) => {
    const isTask = TASKS.includes(item.code) || !!place.step
    const key = place.on_board ? [place.step?.code, place.due_on].join(' ') : isTask ? i : linkToPlace(item.code, place)
    const row = rows.get(key) ?? { ...item, label: labelOf(item, place), count: 0, overdue: 0, places: [] }
    const name = place.on_board ? place.estate : isTask ? nameTask(place) : place.lift_plan_id ? place.title : [place.estate, place.title].filter(Boolean).join('：')
    if (place.step?.title.includes(row.label)) row.label = place.step.title // 延长或出结果 covers 出结果
    row.count += place.count
    row.overdue += place.overdue
    row.places.push({ ...place, estate: name, building: place.unit_id ? undefined : place.building })
    rows.set(key, row)
  })
  return [...rows.values()]
}
