import type { Schema } from '../api/client'

/** What a door plan needs of a home. */
export type PlanHome = Pick<Schema['DoorsHome'], 'property_id' | 'label' | 'state'>

export interface PlanUnit<Home> {
  unit: string
  floors: DoorRow<Home>[]
}

/** A row of doors in a stairwell. */
export interface DoorRow<Home> {
  /** Null for homes whose floor the registry does not know. */
  floor: number | null
  homes: Home[]
}

/** A home as far as its place matters. */
interface Door {
  floor?: number | null
  room: string
}

const MOST_IN_ROW = 6
const descending = (a: number, b: number): number => b - a

/** Returns the 5 of 502, 5-2 and 5楼东, or 0. It arranges doors, and is never shown as a floor. */
const leadingNumber = (room: string): number =>
  Number(/^(\d+)(?:\d\d(?!\d)|-|[层楼东南西北左中右])/.exec(room)?.[1] ?? 0)

/** Divides homes without a floor into short rows by their room numbers, the highest first. */
function splitByRoom<Home extends Door>(homes: Home[]): Home[][] {
  const rows: Home[][] = []
  for (const number of [...new Set(homes.map((home) => leadingNumber(home.room)))].sort(descending)) {
    const alike = homes.filter((home) => leadingNumber(home.room) === number)
    while (alike.length) rows.push(alike.splice(0, MOST_IN_ROW))
  }
  return rows
}

/** Arranges the homes of each stairwell in rows, the top floor first. All get the same rows, so that they stand level. */
export function arrangeDoors<Home extends Door>(stairwells: Home[][]): DoorRow<Home>[][] {
  const floors = [...new Set(stairwells.flat().flatMap((home) => home.floor ?? []))].sort(descending)
  const loose = stairwells.map((homes) => splitByRoom(homes.filter((home) => typeof home.floor !== 'number')))
  const looseRows = Math.max(0, ...loose.map((rows) => rows.length))
  return stairwells.map((homes, i) => {
    const rows = loose[i]!
    while (rows.length < looseRows) rows.unshift([])
    return [
      ...floors.map((floor) => ({ floor, homes: homes.filter((home) => home.floor === floor) })),
      ...rows.map((row) => ({ floor: null, homes: row })),
    ]
  })
}

/** Lists the doors of a vote's stairwell, each with its floor and its room: 502 of 1栋1单元502. */
export function listDoors<Home extends { label: string }>(
  building: string,
  unit: PlanUnit<Home>,
): (Door & { home: Home })[] {
  const roomOf = (label: string): string => label.replace(building, '').replace(unit.unit, '') || label
  return unit.floors.flatMap(({ floor, homes }) => homes.map((home) => ({ floor, room: roomOf(home.label), home })))
}
