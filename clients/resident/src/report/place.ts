// Where a report is about: the places that the phone knows of, and the one that it proposes.
import type { Schema } from '../api/call'
import { readScan } from '../use/scanned'

/** Place is an estate or a street. With neither, the server picks the street. */
export interface Place {
  name: string
  estate_id?: string
  street_code?: string
  stairwell: string // with its building; may be empty
  source?: string // how the phone knows of it
}
type Home = Pick<Schema['ResidentPlacedHome'], 'estate' | 'estate_id' | 'building' | 'unit' | 'status'>

export const unknownPlace: Place = { name: '说不清在哪里', stairwell: '' }
const stillThere = 3_600_000 // milliseconds after a scan in which the person is taken to stand at the code

function toPlace(at: Omit<Home, 'status'>, source: string): Place {
  return { name: at.estate, estate_id: at.estate_id, stairwell: at.building + at.unit, source }
}

function listHomes(bindings: Home[]): Place[] {
  return bindings.filter((b) => ['verified', 'pending'].includes(b.status)).map((b) => toPlace(b, '您家'))
}

/** listPlaces returns the person's stairwells and the scanned place, each once. */
export function listPlaces(bindings: Home[]): Place[] {
  const all = listHomes(bindings)
  const scan = readScan()
  if (scan) all.push(toPlace(scan.place, '您扫的码'))
  return all.filter((a, i) => all.findIndex((b) => a.estate_id === b.estate_id && a.stairwell === b.stairwell) === i)
}

/** proposePlace returns nothing where it would have to guess between estates. */
export function proposePlace(bindings: Home[]): Place | undefined {
  let homes = listHomes(bindings)
  const scan = readScan()
  if (scan && (!homes.length || scan.age < stillThere)) {
    const scanned = toPlace(scan.place, '您扫的码')
    homes = homes.filter((home) => home.estate_id === scanned.estate_id && home.stairwell.startsWith(scanned.stairwell))
    if (!homes.length) return scanned
  }
  const [first] = homes
  if (!first || homes.some((home) => home.estate_id !== first.estate_id)) return undefined
  return homes.every((home) => home.stairwell === first.stairwell) ? first : { ...first, stairwell: '' }
}
