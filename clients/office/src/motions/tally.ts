import { api, want, type Schema } from '../api/client'
import { CODES } from '../words'

export type Count = Schema['Count']
export type Tally = Schema['Tally'] & { motions?: Schema['Tally'][] } // those of an assembly

/** Loads a motion with its count; an assembly with the count of each question. */
export async function loadCounted(id: string) {
  const params = { path: { id } }
  const loadMotion = () => want(api.GET('/api/v1/staff/motions/{id}', { params }))
  const first = await loadMotion()
  const tally: Tally = first.method === 'assembly'
    ? await want(api.GET('/api/v1/staff/assemblies/{id}/tally', { params }))
    : await want(api.GET('/api/v1/staff/motions/{id}/tally', { params }))
  const motion = first.status === tally.status ? first : await loadMotion() // reading the tally may have put it on hold
  return { motion, tally }
}

/** The agreement as a share of the base that the rule names. */
export const findAgreeRate = ({ rule, rates }: Tally): Schema['Rate'] | undefined =>
  rule.agree_base === 'roll' ? rates.agree_of_roll : rates.agree

/** Says that the turnout misses the quorum, if it does. Invalid ballots can leave the verdict open, so it names none. */
export function describeMissedQuorum({ shortfall }: Tally): string {
  const measures = [shortfall?.quorum_heads && '人数', shortfall?.quorum_area_m2 && '面积'].filter(Boolean)
  return measures.length ? `参与${measures.join('和')}未达到规定比例，按现有票数不能通过。` : ''
}

/** A verdict after its caveat: 已撤销（原为通过）. */
export const withCaveat = (tally: Tally, verdict: string): string =>
  tally.caveat ? `${CODES.caveat[tally.caveat]}（原为${verdict}）` : verdict

/** The count of each question of an assembly; a single motion has its own. */
export const talliesOf = (tally: Tally): Tally[] => tally.motions ?? [tally]
