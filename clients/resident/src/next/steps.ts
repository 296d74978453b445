// Where each of the server's next steps is done. What a pending request can answer follows them.
import { idOf, listMatters, type OwnMatter } from '../answers/matters'
import type { Schema } from '../api/call'
import type { IconName } from '../parts/icons'
import { readStored } from '../platform/store'
import { wasOpened } from '../use/visits'
import { dated, daysAhead, until } from '../words/dates'

export type Step = Schema['ResidentNextStep'] & { request?: string } // the pending request through which she answers

const places: Record<string, { page: string; icon: IconName }> = {
  read_urgent: { page: 'notice/detail', icon: 'megaphone' },
  check_entry: { page: 'doubts/entered', icon: 'fileSearch' },
  settle_conflict: { page: 'motion/conflict', icon: 'vote' },
  vote: { page: 'motion/detail', icon: 'vote' },
  help_vote: { page: 'motion/detail', icon: 'vote' },
  answer_share: { page: 'lift/wish', icon: 'arrowUpDown' },
  answer_compensation: { page: 'lift/consent', icon: 'arrowUpDown' },
  read_plan: { page: 'lift/share', icon: 'arrowUpDown' },
  consent: { page: 'lift/consent', icon: 'arrowUpDown' },
  sign: { page: 'lift/sign', icon: 'arrowUpDown' },
  pay: { page: 'lift/pay', icon: 'wallet' },
  answer_top_up: { page: 'lift/pay', icon: 'wallet' }, // she reads the settlement before she answers
  collect_refund: { page: 'lift/pay', icon: 'wallet' },
  pledge: { page: 'renewal/collection', icon: 'wallet' },
  settle_dispute: { page: 'motion/dispute', icon: 'vote' },
  check_papers: { page: 'scrutiny/papers', icon: 'fileSearch' },
  check_roll: { page: 'me/roll', icon: 'fileSearch' },
  read_notice: { page: 'notice/detail', icon: 'megaphone' },
  answer_survey: { page: 'survey/fill', icon: 'clipboardList' },
  answer_case: { page: 'report/case', icon: 'messageSquareWarning' },
  answer_binding: { page: 'me/household', icon: 'house' },
  rate_case: { page: 'report/case', icon: 'messageSquareWarning' },
}

/** findPlace returns a step's page and icon. A step of a newer server leads to the message about it. */
export const findPlace = (step: Step): { page: string; icon: IconName } =>
  places[step.code] ?? { page: 'inbox/index', icon: 'bell' }

export const listParams = (step: Step): Record<string, string | undefined> => ({
  id: step.target_id,
  home: step.property_id,
  request: step.request,
  about: step.code === 'answer_compensation' ? 'compensation' : undefined,
})

const toStep = ({ request, matter }: OwnMatter): Step => ({
  ...(matter.motion_id
    ? { code: 'vote', topic: '意愿征询', button: '去投票' }
    : { code: 'answer_survey', topic: '问卷', button: '去填问卷' }),
  title: matter.question || matter.title,
  ends_at: matter.closes_at,
  target_id: idOf(matter),
  property_id: request.property_id,
  request: request.id,
})

/** isDone reports what only this phone knows yet: that she found a roll right, or has opened a plan. */
function isDone({ code, target_id: id }: Step, home: Schema['ResidentHomeBody']): boolean {
  if (code === 'read_plan') return !!home.unread_messages?.some((m) => m.about.id === id && wasOpened(m))
  return code === 'check_roll' && !!readStored('checked.' + id)
}

/** listSteps leaves out what is done. An old stored answer has no steps. */
export function listSteps(home?: Schema['ResidentHomeBody']): Step[] {
  const own = home?.next?.filter((step) => !isDone(step, home)) ?? []
  const named = home?.homes.filter((request) => !request.needs_name) ?? []
  return [...own, ...listMatters(named, 'unanswered').map(toStep)]
}

export function sayDue({ ends_at: end }: Step): string {
  if (!end) return ''
  return daysAhead(end) < 0 ? `${dated(end)}已经到期` : until(end)
}
