// Work and outages at one's stairwell, day by day, and how far the renewal is.
import type { Schema } from '../api/call'
import { clock, dated, day, daysAhead, moment } from './dates'

export type Disruption = Schema['ResidentDisruptionBody']
export type WorkDay = Schema['DayBody']
type Project = Schema['ResidentWorksProjectBody']
export interface Happening {
  key: string
  head: string
  line: string
  place?: string // the id of a notice's audience
  notice?: string
}

/** percent is 32.5% of 3250 hundredths. */
export const percent = (hundredths: number): string => `${hundredths / 100}%`

/** isOn reports whether a disruption that has not ended touches the day so many days ahead. */
export function isOn(d: Disruption, ahead: number): boolean {
  const last = d.until ? new Date(d.until).getTime() - 1 : new Date(d.from).getTime()
  return daysAhead(d.from) <= ahead && ahead <= daysAhead(last) && (!d.until || last >= Date.now())
}

/** sayWhen is 今天上午9:00到下午5:00，2栋1单元. */
export function sayWhen(d: Disruption): string {
  const until = d.until && (daysAhead(d.until) === daysAhead(d.from) ? clock(d.until) : moment(d.until))
  return [moment(d.from) + (until ? `到${until}` : '开始'), d.audience.label].filter(Boolean).join('，')
}

/** listHappenings lists the outages, then the work, of the day so many days ahead. */
export function listHappenings(disruptions: Disruption[], days: WorkDay[], ahead: number): Happening[] {
  return [
    ...disruptions
      .filter((d) => isOn(d, ahead))
      .map((d) => ({ key: d.notice_id, head: d.title, line: sayWhen(d), notice: d.notice_id, place: d.audience.id })),
    ...days
      .filter((d) => daysAhead(d.on) === ahead)
      .map((d) => ({ key: d.id, head: d.text, line: d.place || '整个小区' })),
  ]
}

/** sayRenewal is the line under 小区改造 on the home screen. */
export function sayRenewal(done: number | undefined, stoppedOn?: string): string {
  if (stoppedOn) return '改造停止了'
  if (done === undefined) return '看方案、图纸'
  return done ? `做完了${percent(done)}` : '看方案、安排'
}

export function sayProgress(project: Project): string {
  if (project.stopped_on) return project.works_done_bp ? `停止时做完了${percent(project.works_done_bp)}` : '改造停止了'
  if (project.works_done_bp) return `整个小区做完了${percent(project.works_done_bp)}`
  const { started, finished, accepted } = project.dates
  if (finished?.actual || accepted?.actual) return project.result === 'to_rectify' ? '还要整改' : '已经完工了'
  return started?.actual ? '已经开工了' : '还没有开工'
}

/** sayMilestones gives the next planned day, or the last one that came, or the acceptance with its warranty. */
export function sayMilestones({ dates, warranty, stopped_on, result, representatives }: Project): string[] {
  if (stopped_on) return [`${stopped_on.slice(0, 4)}年${day(stopped_on)}起不再施工，有疑问请问社区`]
  const { started, finished, accepted } = dates
  const review = representatives ? [representatives.summary] : []
  if (result === 'to_rectify' && accepted?.actual)
    return [`${dated(accepted.actual)}验收没通过，改好以后再验`, ...review]
  if (warranty && accepted?.actual) {
    return [
      `${dated(accepted.actual)}验收合格`,
      ...review,
      `防水保修到${dated(warranty.waterproofing_until)}`,
      `管线、设备保修到${dated(warranty.equipment_until)}`,
    ]
  }
  if (accepted?.actual) return [`${dated(accepted.actual)}验收`]
  if (finished?.actual) return [`${dated(finished.actual)}完工`]
  return [
    started?.planned && !started.actual ? `计划${dated(started.planned)}开工` : '',
    finished?.planned ? `计划${dated(finished.planned)}完工` : '',
  ].filter(Boolean)
}
