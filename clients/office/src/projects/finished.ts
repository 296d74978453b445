import { api, type Schema } from '../api/client'
import { byId, send, type Batch, type Estate, type Plan } from '../batch/batch'
import { may } from '../board/board'
import { fullDay } from '../words'

// 早已完工: an estate that was renewed before Gongdi came is entered with two days.

export type FinishedDays = Schema['StaffFinishedDays']

/** The days that are being typed, by estate. */
export type DaysByEstate = Record<string, FinishedDays | undefined>

const EARLY_STAGES = ['not_started', 'survey', 'willingness', 'scheme', 'not_eligible', 'stopped']

/** Reports whether 早已完工 is offered. From the vote on a scheme, an estate's work is recorded step by step. */
export const mayEnterFinished = ({ stage }: { stage: string }): boolean =>
  may('projects.keep') && EARLY_STAGES.includes(stage)

/** Returns an estate's days if both are typed. */
export function findDays(all: DaysByEstate, estateId: string): FinishedDays | undefined {
  const days = all[estateId]
  return days?.accepted_on && days.handed_over_on ? days : undefined
}

export const sayDays = (days: FinishedDays): string =>
  `${fullDay(days.accepted_on)}验收，${fullDay(days.handed_over_on)}移交`

export const saveFinished = (estateId: string, body: FinishedDays): Promise<unknown> =>
  send(() => api.PUT('/api/v1/staff/estates/{id}/finished', { ...byId(estateId), body }))

export function newFinishedBatch(all: () => DaysByEstate): Batch {
  function plan({ estate_id }: Estate): Promise<Plan> {
    const days = findDays(all(), estate_id)
    if (!days) return Promise.resolve({ note: '没有填写日期' })
    return Promise.resolve({ note: sayDays(days), run: () => saveFinished(estate_id, days) })
  }
  return { plan }
}
