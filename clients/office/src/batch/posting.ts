import type { BoardItem } from '../board/board'
import { tick } from '../checklist/checklist'
import { loadRow, retry, type Batch, type Estate, type Plan } from './batch'

/** Returns the ids of an estate's poll and survey whose notice is not marked as posted. */
export const listUnposted = ({ poll, survey }: BoardItem): string[] => [
  ...(poll?.actions.includes('post') ? [poll.motion_id] : []),
  ...(survey?.can_post ? [survey.survey_id] : []),
]

async function plan({ estate_id }: Estate): Promise<Plan> {
  const ids = listUnposted(await loadRow(estate_id))
  if (!ids.length) return { note: '已经登记过，或者已经截止' }
  return {
    note: '公告已张贴',
    warnings: ids.length > 1 ? ['意愿征询和满意度调查的两张公告，会一起登记'] : [],
    run: () => Promise.all(ids.map((id) => retry(() => tick(id, 'post_notice')))),
  }
}

export const postingBatch: Batch = { plan }
