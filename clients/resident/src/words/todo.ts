// The rows of the home screen that inform and ask for nothing.
import type { Schema } from '../api/call'
import { isAsked, nameMatter, sayWaiting, type Bill } from '../paying/bill'
import { yuan } from './amounts'
import { dayOfWeek } from './dates'
import { sayAdvance, sayReason } from './liftsteps'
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
  place?: string // the id of its estate, home or vote
  page: string
  params: Record<string, string>
}

/** listDoubted leads to the running votes in which one's ballot is denied or struck. */
export const listDoubted = ({ running }: Overview): Way[] =>
  running.flatMap((t) => (t.note ? { key: t.id, head: t.question || t.title, line: t.note, place: t.id, page: 'motion/detail', params: { id: t.id } } : []))

export const findLeadingPlan = ({ lift_plans: plans }: Home): Home['lift_plans'][number] | undefined =>
  plans.find((p) => p.leading) ?? plans[0]

function listWithdrawnLift({ withdrawn_lift: plan, lift_plans: open, property_id: home }: Home, where: string): Way[] {
  if (!plan) return []
  const head = open.length ? '另一个电梯方案撤回了' : '电梯方案撤回了'
  return [{ key: plan.id, head, line: where + (sayReason(plan.reason) || '看看详情'), page: 'lift/steps', params: { id: plan.id, home } }]
}

/** findWishWay leads an owner to a stairwell without a plan. It asks only for the wish of a home that has given none. */
function findWishWay(owned: Home[], where: string): Way {
  const unasked = owned.find((h) => !h.lift_wish_given)
  const { unit_id: id, property_id: home, lift_deferred: isDeferred } = unasked ?? owned[0]
  const way = { key: id, page: 'lift/wish', params: { id, home } }
  if (isDeferred) return { ...way, head: '装电梯暂不办理', line: where + '看看社区说的原因' }
  if (unasked) return { ...way, head: '想装电梯吗？', line: where + '说说您家的想法' }
  return { ...way, head: '我们单元的电梯', line: where + '您家的想法记下了' }
}

/** listLiftWays leads, for each stairwell, to its open or just withdrawn lift, or else an owner to the question. */
export function listLiftWays(all: Home[]): Way[] {
  const homes = all.filter((h) => h.lift_plans.length || h.withdrawn_lift || h.relation === 'owner')
  const stairwells = homes.filter((h, i) => h.unit_id && homes.findIndex((o) => o.unit_id === h.unit_id) === i)
  return stairwells.flatMap((h) => {
    const plan = findLeadingPlan(h)
    const where = stairwells.length > 1 ? `${h.building}${h.unit}，` : ''
    const way = { key: h.unit_id, params: { id: plan?.id ?? h.unit_id, home: h.property_id } }
    const withdrawn = listWithdrawnLift(h, where)
    if (plan) return [{ ...way, head: '我们单元的电梯', line: where + (sayAdvance(plan) || '办到哪一步了'), page: 'lift/steps' }, ...withdrawn]
    const owned = all.filter((o) => o.unit_id === h.unit_id && o.relation === 'owner')
    const leadsToWish = !withdrawn.length || owned.some((o) => o.lift_deferred)
    return leadsToWish ? [findWishWay(owned, where), ...withdrawn] : withdrawn
  })
}

/** listLedLifts leads an organiser to his page. */
export const listLedLifts = (homes: Home[]): Way[] =>
  homes
    .filter((h) => h.leads_lift)
    .map((h) => ({
      key: 'led.' + h.unit_id, head: '我牵头的电梯', line: `${h.building}${h.unit}，看下一步做什么`, place: h.property_id,
      page: 'lift/organiser', params: { id: h.unit_id, home: h.property_id },
    }))

/** listOfferWays leads to the offers in each estate that has no page of its renewal yet. */
export function listOfferWays({ homes, renewals = [] }: Overview): Way[] {
  const verified = homes.filter((h) => h.status === 'verified')
  const estates = verified.filter((h, i) => verified.findIndex((o) => o.estate_id === h.estate_id) === i)
  return estates
    .filter((h) => !renewals.some((r) => r.estate_id === h.estate_id))
    .map((h) => ({
      key: h.estate_id, head: '自愿出一份', line: '出钱、出力、出东西', place: h.estate_id,
      page: 'renewal/pledge', params: { id: h.estate_id },
    }))
}

function collectionWay(c: Overview['collections'][number]): Way {
  const question = c.read_only ? `小区筹资，请房主出${yuan(c.asked_fen)}` : `小区筹资，您家愿意出${yuan(c.asked_fen)}吗？`
  let asked = c.paused ? '小区筹资暂停了，先不用交' : question
  if (c.said_paid_on) asked = '您家说交了，社区还没登记'
  return {
    key: c.collection_id + c.property_id, head: c.refund_claim_fen ? `小区筹资，该退给您家${yuan(c.refund_claim_fen)}` : asked, line: `${c.label}，${c.title}`,
    place: c.property_id, page: 'renewal/collection', params: { id: c.collection_id, home: c.property_id },
  }
}

function balanceWay(b: NonNullable<Overview['balances']>[number]): Way {
  const head = b.outdated ? sayExpectedRefund(-b.balance_fen) : sayBalance(b.balance_fen)
  return { key: b.pledge_id, head, line: b.label, place: b.property_id, page: 'lift/pay', params: { id: b.pledge_id } }
}

const billWay = (b: Bill): Way => ({ key: b.pledge_id, head: sayWaiting(b), line: `${b.label}，${nameMatter(b)}`, place: b.property_id, page: 'lift/pay', params: { id: b.pledge_id } })

/** listMoney leads to the open sums that are no next step. */
export function listMoney({ balances = [], collections, other_bills: bills = [], next }: Overview): Way[] {
  const open = collections.filter((c) => c.refund_claim_fen || c.said_paid_on || (c.status === 'open' && c.asked_fen && !c.declined && (c.paused || !c.answered)))
  const isStep = ({ params }: Way) => next.some((s) => s.target_id === params.id && (!params.home || s.property_id === params.home))
  return [...bills.filter((b) => !isAsked(b)).map(billWay), ...balances.map(balanceWay), ...open.map(collectionWay)].filter((way) => !isStep(way))
}

export const listUpcoming = ({ upcoming = [] }: Overview): Way[] =>
  upcoming.map((v) => ({
    key: v.id, head: v.question || v.title, line: `${dayOfWeek(v.opens_at)}开始投票，先看看内容`,
    place: v.id, page: 'motion/detail', params: { id: v.id },
  }))

/** hasUnlistedNotices reports whether more notices are current than the home screen lists. */
export function hasUnlistedNotices({ notices, waiting }: Overview): boolean {
  const tasks = waiting.filter((t) => t.type === 'notice')
  return !!notices && notices.total > notices.items.length + tasks.length
}

/** listResults leads to the votes that have just ended. */
export const listResults = ({ results = [] }: Overview): Way[] =>
  results.map((v) => ({
    key: v.id, head: shortTitle(v.title), line: v.cancelled ? '这次投票取消了' : sayResult(v),
    place: v.id, page: 'motion/result', params: { id: v.id },
  }))
