// For somebody with homes in several estates, every card and row says which estate it is about.
import type { Schema } from '../api/call'
import { readSeenHome } from './home'

type Home = Pick<Schema['ResidentTieBody'], 'estate' | 'estate_id' | 'building_id' | 'unit_id' | 'property_id'>

/**
 * nameEstate names the estate of a place, which is the id of one of her estates, buildings, stairwells or homes.
 * It returns nothing for a wider place, and for somebody with one estate.
 */
export function nameEstate(place: string | undefined, homes: Home[] = readSeenHome()?.homes ?? []): string {
  if (!place || homes.every((h) => h.estate_id === homes[0].estate_id)) return ''
  return homes.find((h) => [h.estate_id, h.building_id, h.unit_id, h.property_id].includes(place))?.estate ?? ''
}

/** inEstate puts nameEstate before a row's line that does not have it. */
export function inEstate(place: string | undefined, line: string, homes?: Home[]): string {
  const estate = nameEstate(place, homes)
  return line.includes(estate) ? line : [estate, line].filter(Boolean).join('，')
}
