// The rows of a plan's form that say what each floor pays.
import { groupByFloor } from '../parts/floors'
import { findHousehold, usesCoefficients, usesFloors, type Door, type Share, type Terms } from './terms'

/** The homes of one floor that pay the same, or one home that pays nothing. */
export interface ShareRow {
  doors: Door[]
  weight: string // the coefficient or percentage, if the sharing has one
  share?: Share // missing until the shares are computed
  isFree: boolean
}

export const pays = (share: Share): boolean => share.share_fen + share.back_fen > 0

function describeWeight(door: Door, { sharing, households }: Terms): string {
  if (!usesFloors(sharing)) return ''
  const own = findHousehold(households ?? [], door).coefficient
  if (own === 0 || (own && usesCoefficients(sharing))) return String(own / 100)
  const isPercent = sharing.mode === 'percent_by_floor'
  const table = ((isPercent ? sharing.percent_bp : sharing.coefficients) ?? {}) as Record<string, number>
  const value = table[String(door.floor ?? door.proposed_floor)]
  return value === undefined ? '' : `${value / 100}${isPercent ? '%' : ''}`
}

function isAlike(a: ShareRow, b: ShareRow): boolean {
  const amounts = ['share_fen', 'back_fen', 'compensation_fen'] as const
  return !a.isFree && !b.isFree && a.weight === b.weight && amounts.every((name) => a.share?.[name] === b.share?.[name])
}

/** Lists a stairwell's floors, the top one first. Parking spaces and storerooms without own terms are left out. */
export function listFloorShares(doors: Door[], terms: Terms, shares: Share[] = []) {
  const hasOwnTerms = (door: Door) => terms.households?.some((h) => h.property_id === door.property_id)
  return groupByFloor(doors.filter((door) => !door.accessory || hasOwnTerms(door))).map(({ name, homes }) => {
    const rows: ShareRow[] = []
    for (const door of homes) {
      const share = shares.find((each) => each.property_id === door.property_id)
      const row = { doors: [door], weight: describeWeight(door, terms), share, isFree: !!share && !pays(share) }
      const alike = rows.find((other) => isAlike(other, row))
      if (alike) alike.doors.push(door)
      else rows.push(row)
    }
    return { name, rows }
  })
}
