import type { Schema } from '../api/client'
import { GRID_DOORS, session } from '../api/session'

// What a grid worker's phone keeps for a stairwell without signal: doors with
// their numbers and visits not yet sent. No names; an address that was typed at
// a door only until it is sent. Gone at log-out, and after a day.

export type Result = Schema['StaffVisitedBody']['result']
export type Doors = Schema['DoorsPlan']
export interface Contacts {
  occupancy?: Schema['StaffHomeBody']['occupancy']
  address: string
}

export interface Visit {
  motion: string
  voter: string
  property: string
  label?: string
  result?: Result // or else contacts
  contacts?: Contacts
  at: string
}
interface Kept {
  at: number
  titles: { id: string; title: string; estate: string; isPoll: boolean }[]
  doors: Record<string, Doors> // by motion
  unsent: Visit[]
}

const DAY = 86_400_000

export function readKept(): Kept {
  const kept = JSON.parse(localStorage.getItem(GRID_DOORS) ?? 'null') as Kept | null
  if (kept && Date.now() - kept.at < DAY) return kept
  localStorage.removeItem(GRID_DOORS)
  return { at: Date.now(), titles: [], doors: {}, unsent: [] }
}
export const isKept = () => readKept().titles.length > 0
export function writeKept(kept: Kept) {
  if (session.token) localStorage.setItem(GRID_DOORS, JSON.stringify(kept))
}
