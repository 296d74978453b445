import type { Schema } from '../api/client'
import { fullDay } from '../words'

export type Job = Schema['ReportingJob']
type Place = Job['places'][number]

export const sumOf = (parts: Pick<Job, 'count' | 'overdue'>[], field: 'count' | 'overdue'): number =>
  parts.reduce((sum, part) => sum + part[field], 0)

function namePlace({ estate, title, due_on: due, step, on_board: isOnBoard, lift_plan_id: plan }: Place) {
  if (step || isOnBoard) return estate
  const name = plan ? title : [estate, title].filter(Boolean).join('：')
  return due ? `${name}，期限 ${fullDay(due)}` : name
}

/** Places with the same key share a row. Each next step has its own, unless the board does it for several estates. */
function keyOfRow(place: Place, index: number): string {
  if (place.on_board) return [place.step?.code, place.due_on, place.street_only].join(' ')
  return place.step ? String(index) : [place.link, place.title].join(' ')
}

/** A row for each page on which a part of the job is done, so that its link opens all that the row counts. */
export function splitTasks(job: Job): Job[] {
  const rows = new Map<string, Job>()
  job.places.forEach((place, index) => {
    const key = keyOfRow(place, index)
    const row = rows.get(key) ?? { ...job, label: place.label, link: place.link, count: 0, overdue: 0, places: [] }
    if (place.label.includes(row.label)) row.label = place.label // 延长或出结果 covers 出结果
    row.count += place.count
    row.overdue += place.overdue
    row.places.push({ ...place, estate: namePlace(place), building: place.unit_id ? undefined : place.building })
    rows.set(key, row)
  })
  return rows.size ? [...rows.values()] : [job]
}
