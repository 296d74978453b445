import { api, type Schema } from '../api/client'
import type { BoardItem } from '../board/board'
import { findDays, saveFinished, sayDays, type DaysByEstate } from '../projects/finished'
import { ESTATE_STAGES } from '../way/stages'
import { fullDay } from '../words'
import { byId, loadRow, send, type Batch, type Estate, type Plan } from './batch'

export const isFinished = ({ stage }: BoardItem): boolean => stage === 'evaluation' || stage === 'done'

export const findRunningSurvey = ({ survey }: BoardItem): BoardItem['survey'] =>
  survey?.status === 'closed' ? undefined : survey

/** Says why an estate would not usually be asked now. */
function findDoubt(row: BoardItem): string | undefined {
  if (!isFinished(row)) return `还没有登记验收（${ESTATE_STAGES.words[row.stage]}）`
  if (row.next?.code === 'satisfaction') return undefined // no earlier survey counts
  if (row.next?.code === 'publish_draft') return '已有一份问卷草稿，这里发布的不是它'
  if (row.survey) return `已经调查过，${fullDay(row.survey.ends_at)}截止`
  return row.satisfaction ? '已经有满意率' : undefined
}

export const awaitsSurvey = (row: BoardItem): boolean => !findRunningSurvey(row) && !findDoubt(row)

/** Publishes the short satisfaction survey in each estate, after its days of 早已完工. The server refuses a second. */
export function newSurveyBatch(body: Schema['StaffSurveyStart'], finished: () => DaysByEstate): Batch {
  async function plan({ estate_id }: Estate): Promise<Plan> {
    const row = await loadRow(estate_id)
    const running = findRunningSurvey(row)
    if (running) return { note: `“${running.title}”已经发布，不重复发起。公告和问卷请在进展表的“打印”里另打` }
    const days = findDays(finished(), estate_id)
    const doubt = days ? undefined : findDoubt(row)
    return {
      note: `${fullDay(body.closes_at)}截止` + (days ? `。同时登记早已完工：${sayDays(days)}` : ''),
      warnings: doubt ? [doubt + '。仍要调查的，请勾选'] : [],
      isDoubtful: !!doubt,
      async run() {
        if (days) await saveFinished(estate_id, days)
        await send(() => api.POST('/api/v1/staff/estates/{id}/satisfaction-surveys', { ...byId(estate_id), body }))
      },
    }
  }
  return { plan }
}
