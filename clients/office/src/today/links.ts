import type { Schema } from '../api/client'
import { linkToUnserved } from '../service/service'
import { fullDay } from '../words'

/** A row for each task about money, a committee, a manager or service, because each is done on its own page. */
export function splitTasks(item: Schema['ReportingJob']): Schema['ReportingJob'][] {
  if (item.places[0]?.lift_plan_id) return item.places.map((place) => ({ ...item, count: 1, places: [{ ...place, estate: place.title }] }))
  if (!['collection_refunds', 'foundings', 'committee_members', 'committee_terms', 'managers', 'unserved'].includes(item.code)) return [item]
  return item.places.map((place) => {
    const words = `${place.estate}：${place.title}${place.due_on ? '，期限 ' + fullDay(place.due_on) : ''}`
    return { ...item, count: 1, overdue: place.overdue, places: [{ ...place, estate: words }] }
  })
}

/** The page on which something that waits is done; none while the console has none. */
export function linkOf(item: Schema['ReportingJob']): string | undefined {
  const motion = item.places?.[0]?.motion_id
  switch (item.code) {
    case 'bindings':
    case 'wrong_tries':
      return '/bindings'
    case 'representations':
    case 'grants':
      return '/representations'
    case 'endings':
    case 'ending_tasks':
      return '/endings'
    case 'data_requests':
      return '/data-requests'
    case 'vouchers':
    case 'pay_accounts':
      return '/funds'
    case 'collection_refunds':
      return '/funds/collections/' + item.places[0]?.collection_id
    case 'lift_withdrawals':
    case 'lifts_unsettled':
    case 'lift_settlements':
      return '/funds/lift/' + item.places[0]?.lift_plan_id
    case 'lift_campaigns':
    case 'lift_revisions':
    case 'lift_papers':
      return '/lifts'
    case 'holds':
    case 'roll_corrections':
    case 'evidence_requests':
      return motion && `/motions/${motion}`
    case 'unserved':
      return motion && linkToUnserved(motion)
    case 'papers':
      return motion && `/motions/${motion}/checks`
    case 'papers_unlogged':
      return motion && `/motions/${motion}/receipts`
    case 'papers_unentered':
    case 'paper_readings':
      return motion && `/motions/${motion}/papers`
    case 'conflicts':
    case 'disputes':
      return motion && `/motions/${motion}/conflicts`
    case 'roll_reports':
      return motion && `/motions/${motion}/draft`
    case 'objections':
    case 'revisions':
      return '/notices'
    case 'foundings':
    case 'committee_members':
    case 'committee_terms':
      return `/estates/${item.places[0]?.estate_id}/committee`
    case 'managers':
      return `/estates/${item.places[0]?.estate_id}`
    case 'content_checks':
      return '/content-checks'
    case 'cases':
      return '/complaints'
    case 'cases_due':
      return '/complaints?list=due_today'
    case 'cases_overdue':
      return '/complaints?list=overdue'
    default:
      return undefined
  }
}
