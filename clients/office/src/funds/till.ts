import { api, want, type Schema } from '../api/client'
import { yuan } from '../words'
import type { Source } from './purpose'
import type { Voucher } from './twins'

/** What homes pay for: a collection, or a lift's plan. */
export interface Till {
  of: 'collection' | 'lift'
  id: string
}

/** What a home can pay into a till. A home may have several for a lift: its share, and gifts. */
export interface Due {
  propertyId: string
  pledgeId: string
  label: string
  isCertain: boolean // the typed door names this home and no other
  isGift?: boolean
  asked: number
  open: { source: Source; amount_fen: number }[] // less receipts that wait for their check
}

interface Receipt {
  amount_fen: number
  received_on: string
  source: Source
  reference: string
  note: string
  file_ids: string[]
  replaces_id?: string
  above_share?: boolean
}

/** Up to this excess over a lift share, a payment counts as rounded up and needs no confirmation. */
export const MOST_ROUNDED_UP = 100_00
const COLLECTED: Source[] = ['cash', 'hpf', 'maintenance_fund', 'in_kind']

/** A sum without the decimals of whole yuan. */
export const shortYuan = (fen: number): string => yuan(fen).replace(/\.00$/, '')

export const isOpen = (due: Due): boolean => due.open.some((part) => part.amount_fen > 0)

/** Lists the dues of the homes that a door fits, the best fit first. A receipt that is being corrected is left out. */
export async function findDues(till: Till, q: string, corrected?: Voucher): Promise<Due[]> {
  const freed = (pledgeId?: string): number =>
    corrected && corrected.pledge_id === pledgeId ? corrected.amount_fen : 0
  if (till.of === 'collection') {
    const params = { path: { id: till.id }, query: { q } }
    const { items } = await want(api.GET('/api/v1/staff/collections/{id}/homes', { params }))
    return items.map((home) => {
      const leftOut = freed(home.pledge_id) + (home.reversing_fen ?? 0)
      const open = Math.max(home.open_fen - home.overpaid_fen - home.arriving_fen + leftOut, 0)
      return {
        propertyId: home.property_id,
        pledgeId: home.pledge_id!,
        label: home.label,
        isCertain: !!home.certain,
        asked: home.asked_fen,
        open: COLLECTED.map((source) => ({ source, amount_fen: open })),
      }
    })
  }
  const query = { purpose_type: 'lift', purpose_id: till.id, q } as const
  const { items } = await want(api.GET('/api/v1/staff/pledges', { params: { query } }))
  return items.map((pledge) => ({
    propertyId: pledge.contributor.property_id!,
    pledgeId: pledge.id,
    label: pledge.contributor.label!,
    isCertain: !!pledge.certain,
    isGift: pledge.gift,
    asked: pledge.amount_fen,
    open: listRoom(pledge, corrected?.source, freed(pledge.id)),
  }))
}

/** What a lift's pledge can still take, once a receipt that is being corrected has freed its sum. */
function listRoom(pledge: Schema['StaffListedPledge'], freedSource: Source | undefined, freed: number): Due['open'] {
  const excess = Math.max((pledge.arriving_fen ?? 0) - pledge.to_come_fen, 0) // It frees no room.
  return (pledge.open ?? []).map(({ source, amount_fen }) => {
    if (source !== freedSource) return { source, amount_fen }
    return { source, amount_fen: amount_fen ? amount_fen + freed : Math.max(freed - excess, 0) }
  })
}

/** Narrows what a door fits to what the clerk must choose from. A pledge with nothing open stands for its home only. */
export function listChoices(dues: Due[]): Due[] {
  const named = dues[0]?.isCertain ? dues.filter((due) => due.isCertain) : dues
  return named.filter((due) => {
    const ofHome = named.filter((other) => other.propertyId === due.propertyId)
    return ofHome.some(isOpen) ? isOpen(due) : due === ofHome[0]
  })
}

/** Cash, unless the home has only other sources left. */
export function proposeSource(due: Due): Source {
  const left = due.open.filter((part) => part.amount_fen > 0).map((part) => part.source)
  return left.includes('cash') ? 'cash' : (left[0] ?? 'cash')
}

export function enterReceipt(till: Till, due: Due, body: Receipt): Promise<Voucher> {
  if (till.of === 'lift') {
    return want(api.POST('/api/v1/staff/pledges/{id}/receipts', { params: { path: { id: due.pledgeId } }, body }))
  }
  const path = { id: till.id, property_id: due.propertyId }
  return want(api.POST('/api/v1/staff/collections/{id}/homes/{property_id}/receipts', { params: { path }, body }))
}
