import { api, type Schema } from '../api/client'
import { byId, send, type Batch, type Estate, type Plan } from '../batch/batch'
import { may } from '../board/board'
import { writeTo, type Writer } from '../drafts/useEdit'
import { fullDay } from '../words'

// 早已完工: an estate that was renewed before Gongdi came is entered with two days.

export type FinishedDays = Schema['StaffFinishedDays']

/** The days that are being typed, by estate. */
export type DaysByEstate = Record<string, FinishedDays | undefined>

const EARLY_STAGES = ['not_started', 'survey', 'willingness', 'scheme', 'not_eligible', 'stopped']

/** Reports whether 早已完工 is offered. From the vote on a scheme, an estate's work is recorded step by step. */
export const mayEnterFinished = ({ stage }: { stage: string }): boolean =>
  may('projects.keep') && EARLY_STAGES.includes(stage)

/** What the forms say of the effect. */
export const FINISHED_EFFECT =
  '小区在报表里算作已完工；进展表上的阶段是“评估”，接着做满意度调查、登记长效管理。各阶段都补齐并确认后，才显示“已完成”。'

export const FINISHED_REMEDY =
  '填错的，在小区页面的“工程”里点那个日期更正，或撤回项目；补登材料、进度以后就不能这样改了。'

/** Reports whether a project's works have begun and nobody has entered their progress. */
export const lacksProgress = ({ works_done_bp: done, dates }: Schema['StaffProjectBody']): boolean =>
  !done && !!(dates.started?.actual || dates.finished?.actual || dates.accepted?.actual)

/** Returns an estate's days if both are typed. */
export function findDays(all: DaysByEstate, estateId: string): FinishedDays | undefined {
  const days = all[estateId]
  return days?.accepted_on && days.handed_over_on ? days : undefined
}

export const sayDays = (days: FinishedDays): string =>
  `${fullDay(days.accepted_on)}验收，${fullDay(days.handed_over_on)}移交`

export const saveFinished = (writer: Writer, estateId: string, body: FinishedDays): Promise<unknown> =>
  send(() => writer.PUT('/api/v1/staff/estates/{id}/finished', { ...byId(estateId), body }))

/** Returns the act of a batch that enters an estate's days, unless a colleague has brought the estate further. */
export async function planFinished(estateId: string, days: FinishedDays): Promise<Plan['run']> {
  const way = await send(() => api.GET('/api/v1/staff/estates/{id}/way', byId(estateId)))
  if (!mayEnterFinished(way)) return undefined
  const writer = writeTo(way)
  return () => saveFinished(writer, estateId, days)
}

export function newFinishedBatch(all: () => DaysByEstate): Batch {
  async function plan({ estate_id }: Estate): Promise<Plan> {
    const days = findDays(all(), estate_id)
    if (!days) return { note: '没有填写日期' }
    const run = await planFinished(estate_id, days)
    return { note: run ? sayDays(days) : '已经登记过完工，或者已在逐步办理，这里不改', run }
  }
  return { plan }
}
