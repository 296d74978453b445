// The rows of the home screen that inform and ask for nothing.
import type { Schema } from '../api/call'
import { yuan } from './amounts'
import { dayOfWeek, endDay, until } from './dates'
import { sayResult } from './motion'
import { shortTitle } from './plain'
import { sayBalance, sayExpectedRefund } from './settlement'

type Overview = Schema['ResidentHomeBody']
type Home = Overview['homes'][number]

/** Way is a row of the home screen, and the page to which it leads. */
export interface Way {
  key: string
  head: string
  line: string
  page: string
  params: Record<string, string>
}

/** listRunning leads to the votes and publicity periods in which one has done one's part. */
export const listRunning = ({ running, next }: Overview): Way[] =>
  // A paper that she has not looked at is nothing that she has done.
  running.filter((t) => !next?.some(({ entry }) => entry?.act === 'ballot' && entry.motion_id === t.id)).map((t) => {
    const way = { key: t.id, head: t.question || t.title, params: { id: t.id } }
    if (t.type === 'motion') return { ...way, line: t.note ?? `已经投好了，${until(t.ends_at!)}`, page: 'motion/detail' }
    return { ...way, line: t.ends_at ? `有意见，${endDay(t.ends_at)}前提` : '', page: 'notice/detail' }
  })

/** listLiftWays leads, for each stairwell, to its lift's progress or, without a plan, to saying that one wants one. */
export function listLiftWays(homes: Home[]): Way[] {
  const stairwells = homes.filter((h, i) => h.unit_id && homes.findIndex((o) => o.unit_id === h.unit_id) === i)
  return stairwells.map((h) => {
    const plan = h.lift_plans.find((p) => p.leading) ?? h.lift_plans.slice(0, 1)[0]
    const where = stairwells.length > 1 ? `${h.building}${h.unit}，` : ''
    const way = { key: h.unit_id, params: { id: plan?.id ?? h.unit_id } }
    return plan
      ? { ...way, head: '我们单元的电梯', line: where + '办到哪一步了', page: 'lift/steps' }
      : { ...way, head: '想装电梯吗？', line: where + '说说您家的想法', page: 'lift/wish' }
  })
}

function collectionWay(c: Overview['collections'][number]): Way {
  const asked = c.paused ? '小区筹资暂停了，先不用交' : `小区筹资，您家应出${yuan(c.asked_fen)}`
  return {
    key: c.collection_id + c.property_id, head: c.refund_claim_fen ? `小区筹资，该退给您家${yuan(c.refund_claim_fen)}` : asked, line: `${c.label}，${c.title}`,
    page: 'renewal/collection', params: { id: c.collection_id, home: c.property_id },
  }
}

function balanceWay(b: NonNullable<Overview['balances']>[number]): Way {
  const head = b.outdated ? sayExpectedRefund(-b.balance_fen) : sayBalance(b.balance_fen)
  return { key: b.pledge_id, head, line: b.label, page: 'lift/pay', params: { id: b.pledge_id } }
}

/** listMoney leads to the open sums that are no next step. An answer stored by an older program lacks lists. */
export function listMoney({ balances = [], collections = [], next = [] }: Overview): Way[] {
  const open = collections.filter((c) => c.refund_claim_fen || (c.status === 'open' && c.asked_fen && (c.paused || !c.answered)))
  const isStep = ({ params }: Way) => next.some((s) => s.target_id === params.id && (!params.home || s.property_id === params.home))
  return [...balances.map(balanceWay), ...open.map(collectionWay)].filter((way) => !isStep(way))
}

export const listUpcoming = ({ upcoming = [] }: Overview): Way[] =>
  upcoming.map((v) => ({
    key: v.id, head: v.question || v.title, line: `${dayOfWeek(v.opens_at)}开始投票，先看看内容`,
    page: 'motion/detail', params: { id: v.id },
  }))

/** hasUnlistedNotices reports whether more notices are current than the answer names. */
export function hasUnlistedNotices({ notices, waiting, running }: Overview): boolean {
  const tasks = [...waiting, ...running].filter((t) => t.type === 'notice')
  return !!notices && notices.total > notices.items.length + tasks.length
}

/** listResults leads to the votes that have just ended. */
export const listResults = ({ results = [] }: Overview): Way[] =>
  results.map((v) => ({
    key: v.id, head: shortTitle(v.title), line: v.cancelled ? '这次投票取消了' : sayResult(v),
    page: 'motion/result', params: { id: v.id },
  }))
