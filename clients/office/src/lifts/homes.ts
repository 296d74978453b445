// The rows of a lift's table of homes, and the words in them.
import type { Schema } from '../api/client'
import { shortYuan } from '../funds/till'
import { indexOfStage, LIFT_STAGES } from '../way/stages'
import { CODES, fullDay } from '../words'
import type { HomeState, Signature } from './signatures'
import type { Page, Share } from './terms'

export type Home = Schema['StaffLiftHomeBody']
/**
 * bill: the home's share with the subsidy that it advances. due: that or, after a settlement, its part.
 * state is missing where the plan lacks the home.
 */
export type Row = Home & { state?: HomeState; bill: number; due: number }

export const billOf = (share?: Pick<Share, 'share_fen' | 'back_fen'>): number =>
  (share?.share_fen ?? 0) + (share?.back_fen ?? 0)
export const hasReached = (page: Page, stage: string): boolean =>
  indexOfStage(LIFT_STAGES, page.way.stage) >= indexOfStage(LIFT_STAGES, stage)
export const isAboutPayments = (page: Page): boolean =>
  hasReached(page, 'payment') || page.homes.some((home) => home.received_fen || home.paid_fen)
export const isSettled = (page: Page): boolean => page.homes.some((home) => home.part_fen !== undefined)

export function describePaidHomes(page: Page): string {
  const asked = page.homes.filter((home) => home.asked_fen)
  return asked.length ? `${asked.filter((home) => !home.open_fen).length}/${asked.length} 户交齐` : ''
}

const NO_MONEY = {
  asked_fen: 0,
  received_fen: 0,
  refunded_fen: 0,
  surplus_refunded_fen: 0,
  overpaid_fen: 0,
  in_kind_fen: 0,
  open_fen: 0,
  paid_fen: 0,
  owed_fen: 0,
  refund_claim_fen: 0,
}

/** Lists the stairwell's homes, and those of the plan that have left the registry since. */
export function listRows({ homes, agreement }: Page): Row[] {
  const states = agreement.homes
  const gone = states
    .filter((state) => !homes.some((home) => home.property_id === state.property_id))
    .map(({ property_id, label, floor }): Home => {
      return { property_id, label, room: label, floor: floor || null, answer: 'none', ...NO_MONEY }
    })
  return [...homes, ...gone]
    .map((home) => {
      const state = states.find((each) => each.property_id === home.property_id)
      const bill = billOf(state)
      const answer = bill ? home.answer : 'none' // a wish for a lift is no answer on paying
      return { ...home, state, answer, bill, due: home.part_fen ?? bill }
    })
    .filter(({ accessory, state }) => !accessory || state?.joins || state?.occupied || state?.compensation_fen)
}

/** The conditions of a home's answer, and what else it has said. */
export function describeAnswer(row: Row): string {
  const { answer, intent, share_answer: share, state } = row
  const most = share ? share.max_fen : intent?.max_fen
  const parts = [
    share?.decline_noted_at && `${row.decline_noted_staff?.name}于${fullDay(share.decline_noted_at)}代记`,
    share?.pledge_noted_at && `${row.pledge_noted_staff?.name}于${fullDay(share.pledge_noted_at)}代记`,
    answer === 'none' && intent && `曾说${CODES.stance[intent.stance]}`,
    !state && answer !== 'unwilling' && intent?.will_pay === 'no' && '不愿意出钱',
    share?.min_homes && `至少 ${share.min_homes} 户出资`,
    typeof most === 'number' && `最多出 ${shortYuan(most)} 元`,
    intent?.concerns.length && '担心' + intent.concerns.map((concern) => CODES.lift_concern[concern]).join('、'),
  ]
  return parts.filter(Boolean).join('，')
}

/** Where a home stands on a paper, and since which day. */
export function describePaper(home: HomeState, kind: Signature['kind']): { words: string; day?: string } {
  if (home.paper?.kind === kind) return { words: '待复核' }
  const signature = home[kind]
  if (signature?.accept) return { words: signature.outside ? '已签纸质协议' : '已签', day: signature.signed_on }
  const refusal = kind === 'consent' ? signature : home.refused && (signature ?? home.lapsed)
  if (refusal) return { words: '表示不签', day: refusal.signed_on }
  if (kind === 'consent') return { words: home.occupied ? '未签' : '' }
  if (home.joins && home.lapsed?.accept) return { words: '所签已失效', day: home.lapsed.signed_on }
  return { words: billOf(home) ? '未签' : '不用签' }
}
