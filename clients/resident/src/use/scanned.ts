// The place that the last scanned code named. Every way into the binding starts there, and so does a report.
import type { Schema } from '../api/call'
import { go } from '../platform/navigate'
import { readStored, removeStored, writeStored } from '../platform/store'

type Place = Schema['RegistryPlace']

/**
 * AfterBinding is where a successful binding leads: to a vote, back to a code, or else to the home screen.
 * `answer` is 'now' or 'later' if she came for a poll or survey that she can answer without being verified.
 */
export type AfterBinding = { motion?: string; scene?: string; answer?: string }

export const readAfter = ({ motion, scene, answer }: AfterBinding): AfterBinding => ({ motion, scene, answer })

const LIFE = 86_400_000 // milliseconds

/** rememberPlace ignores the code of a whole community or street, which says nothing about a home. */
export function rememberPlace(place: Place): void {
  if (place.estate_id) writeStored('scanned', { place, until: Date.now() + LIFE })
}

export const forgetPlace = (): void => removeStored('scanned')

/** readScan returns the place scanned within the last day, and how many milliseconds ago that was. */
export function readScan(): { place: Place; age: number } | undefined {
  const scanned = readStored<{ place: Place; until: number }>('scanned')
  if (!scanned || scanned.until < Date.now()) return undefined
  return { place: scanned.place, age: Date.now() + LIFE - scanned.until }
}

/** findHome opens the first step of the binding that the code has not answered. */
export function findHome(after: AfterBinding = {}): void {
  const scanned = readScan()
  if (!scanned) return go('bind/stair', after)
  const { estate_id: estate, estate: name, building, unit, unit_id } = scanned.place
  go(unit_id ? 'bind/door' : 'bind/stair', { estate, name, building, unit, ...after }) // a stairwell may have no name
}
