import { api, type Schema } from '../api/client'
import type { BoardItem } from '../board/board'
import { findDays, planFinished, sayDays, type DaysByEstate } from '../projects/finished'
import { ESTATE_STAGES } from '../way/stages'
import { count, fullDay } from '../words'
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

export const awaitsSurvey = (row: BoardItem): boolean =>
  !findRunningSurvey(row) && !row.survey?.counting && !findDoubt(row)

/** Publishes the short satisfaction survey in each estate, after its days of 早已完工. The server refuses a second. */
export function newSurveyBatch(body: Schema['StaffSurveyStart'], finished: () => DaysByEstate): Batch {
  async function plan({ estate_id }: Estate): Promise<Plan> {
    const row = await loadRow(estate_id)
    const running = findRunningSurvey(row)
    if (running) return { note: `“${running.title}”已经发布，不重复发起。公告和问卷请在进展表的“打印”里另打` }
    if (row.survey?.counting) return { note: `“${row.survey.title}”还没有出结果，不重复发起` }
    const days = findDays(finished(), estate_id)
    const enterDays = days && (await planFinished(estate_id, days))
    const doubt = enterDays ? undefined : findDoubt(row)
    return {
      note: `${fullDay(body.closes_at)}截止` + (enterDays ? `。同时登记早已完工：${sayDays(days)}` : ''),
      warnings: doubt ? [doubt + '。仍要调查的，请勾选'] : [],
      isDoubtful: !!doubt,
      async run() {
        await enterDays?.()
        await send(() => api.POST('/api/v1/staff/estates/{id}/satisfaction-surveys', { ...byId(estate_id), body }))
      },
    }
  }
  return { plan }
}

/** Ends the counting of each estate's own satisfaction survey (出结果). */
export const surveyResultsBatch: Batch = {
  async plan({ estate_id }: Estate): Promise<Plan> {
    const { survey } = await loadRow(estate_id)
    if (!survey?.can_close) return { note: '已经出结果' }
    const path = byId(survey.survey_id)
    const { channels } = await send(() => api.GET('/api/v1/staff/surveys/{id}/results', path))
    const papers = channels?.door ?? 0
    return {
      note: `${fullDay(survey.ends_at)}截止，已录入纸质 ${count(papers)} 份`,
      warnings: papers ? [] : ['还没有录入纸质问卷。确实没有的，请勾选'],
      isDoubtful: !papers,
      run: () => send(() => api.POST('/api/v1/staff/surveys/{id}/close', path)),
    }
  },
}
