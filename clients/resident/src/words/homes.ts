// The homes of an estate as one walks to them: building, stairwell, floor, door.
import type { Schema } from '../api/call'

export type Door = Schema['ResidentDoorBody']
export interface Floor {
  floor: string
  doors: Door[]
}

// 2栋 comes before 10栋 also where WeChat has no Intl, and localeCompare ignores its options.
const padded = (label: string) => label.replace(/\d+/g, (n) => n.padStart(8, '0'))
const byNumber = (a: string, b: string) => padded(a).localeCompare(padded(b), 'zh-CN')

/** stairsOf are the stairwells with dwellings, under their buildings. */
export function stairsOf(units: { building: string; unit: string; homes: number }[]): { building: string; units: string[] }[] {
  const found = new Map<string, string[]>()
  for (const u of units) if (u.homes) found.set(u.building, [...(found.get(u.building) ?? []), u.unit])
  return [...found]
    .sort(([a], [b]) => byNumber(a, b))
    .map(([building, inside]) => ({ building, units: inside.sort(byNumber) }))
}

/** floorsOf are the doors of a stairwell, the top floor first. */
export function floorsOf(doors: Door[]): Floor[] {
  const found = new Map<string, Door[]>()
  for (const d of doors) {
    const floor = d.floor == null ? '' : `${d.floor}楼`
    found.set(floor, [...(found.get(floor) ?? []), d])
  }
  return [...found]
    .map(([floor, at]) => ({ floor, doors: at.sort((a, b) => byNumber(a.room, b.room)) }))
    .sort((a, b) => (b.doors[0].floor ?? -99) - (a.doors[0].floor ?? -99))
}

/** sayHomes names the first few homes and counts them all. */
export function sayHomes(homes: { label: string }[], most = 3): string {
  const named = homes.slice(0, most).map((h) => h.label).join('、')
  return homes.length > most ? `${named}等${homes.length}户` : named
}

/** sayAddress names a home with its estate. The label of a building or stairwell ends as the home's begins. */
export function sayAddress(place: { type: string; label?: string }, home: string): string {
  const label = place.label ?? ''
  let shared = place.type === 'building' || place.type === 'unit' ? home.length : 0
  while (!label.endsWith(home.slice(0, shared))) shared--
  return `${label.slice(0, label.length - shared)} ${home}`.trim()
}

/** withPlace puts the estate before a headline that does not name it. */
export const withPlace = (place = '', headline = ''): string =>
  headline.includes(place) ? headline : `${place}：${headline}`
