import { api, type Schema } from '../api/client'
import { hasPassed } from '../motions/hold'
import { describeOwnPapers } from '../polls/poll'
import { fullDayAndTime } from '../words'
import { byId, loadRow, send, type Batch, type Estate, type Plan } from './batch'

export type Poll = Schema['ReportingBoardPoll']
export type PollAction = Exclude<Poll['actions'][number], 'post'>

export interface PollForm {
  reason: string
  until: string // of an extension
}

const describeWait = (matters: string): string => `还不能出结果：${matters}。请到它的页面办完`

const describeTurnout = (poll: Poll): string =>
  poll.lacking_heads ? `还差 ${poll.lacking_heads} 户` : '已达到参与比例'

function planExtension(poll: Poll, form: PollForm): Plan {
  if (Date.parse(poll.closes_at) >= Date.parse(form.until))
    return { note: `已经是${fullDayAndTime(poll.closes_at)}截止` }
  const params = { path: { id: poll.motion_id } }
  const body = { closes_at: form.until, reason: form.reason.trim() }
  return {
    note: `${describeTurnout(poll)}，延长到${fullDayAndTime(form.until)}`,
    run: () => send(() => api.POST('/api/v1/staff/motions/{id}/extend', { params, body })),
  }
}

/** A result is final, so one that would fail for its turnout needs a tick of its own. */
async function checkResult(poll: Poll): Promise<Omit<Plan, 'run'>> {
  const found = await send(() => api.GET('/api/v1/staff/motions/{id}/seal-preflight', byId(poll.motion_id)))
  const warnings = found.warnings.map(({ message }) => message)
  if (poll.lacking_heads) warnings.unshift('参与不足，结果将是未通过。出结果后不能再延长')
  const own = found.own_papers ? '。' + describeOwnPapers(found.own_papers) : ''
  return {
    note: `${fullDayAndTime(poll.closes_at)}截止，${describeTurnout(poll)}${own}`,
    warnings,
    isDoubtful: poll.lacking_heads > 0,
  }
}

async function planResult(poll: Poll): Promise<Plan> {
  return {
    ...(await checkResult(poll)),
    run: () => send(() => api.POST('/api/v1/staff/motions/{id}/close', { ...byId(poll.motion_id), body: {} })),
  }
}

function planWithdrawal(poll: Poll, form: PollForm): Plan {
  const body = { reason: form.reason.trim(), only_without_ballots: true }
  return {
    note: '还没有人参与',
    run: () => send(() => api.POST('/api/v1/staff/motions/{id}/cancel', { ...byId(poll.motion_id), body })),
  }
}

async function planResumption(poll: Poll, form: PollForm): Promise<Plan> {
  const body = { reason: form.reason.trim() }
  const plan = {
    note: `${fullDayAndTime(poll.closes_at)}截止，${describeTurnout(poll)}`,
    run: () => send(() => api.POST('/api/v1/staff/motions/{id}/resume', { ...byId(poll.motion_id), body })),
  }
  if (!hasPassed(poll.count_until)) return plan
  if (poll.open_matters) return { ...plan, warnings: [describeWait(poll.open_matters)] }
  const { warnings = [], isDoubtful } = await checkResult(poll)
  return {
    ...plan,
    warnings: ['录入期限已过，结束暂缓后立即出结果', ...warnings],
    isDoubtful,
  }
}

interface Action {
  words: string
  skipped: string // why it does not apply any more
  plan: (poll: Poll, form: PollForm) => Plan | Promise<Plan>
}

export const POLL_ACTIONS: Record<PollAction, Action> = {
  extend: { words: '延长', skipped: '现在不能延长', plan: planExtension },
  close: { words: '出结果', skipped: '已经出结果、延长或暂缓', plan: planResult },
  withdraw: { words: '撤回', skipped: '已经有人参与，或者已经撤回', plan: planWithdrawal },
  resume: { words: '结束暂缓', skipped: '已经不再因服务中断而暂缓', plan: planResumption },
}

/** Does one thing with each estate's poll, where its row on the board still offers that. */
export function newPollBatch(action: PollAction, form: PollForm): Batch {
  async function plan({ estate_id }: Estate): Promise<Plan> {
    const row = await loadRow(estate_id)
    if (action === 'close' && row.poll?.open_matters) return { note: describeWait(row.poll.open_matters) }
    if (!row.poll?.actions.includes(action)) return { note: POLL_ACTIONS[action].skipped }
    return POLL_ACTIONS[action].plan(row.poll, form)
  }
  return { plan }
}
