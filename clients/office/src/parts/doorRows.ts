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

const hasFloor = (home: Door): boolean => typeof home.floor === 'number'

/** Adds empty rows on top, up to the given number of rows. */
function padRows<Home>(rows: DoorRow<Home>[], count: number): DoorRow<Home>[] {
  const empty = Array.from({ length: Math.max(count - rows.length, 0) }, () => ({ floor: null, homes: [] }))
  return [...empty, ...rows]
}

/** Returns a stairwell's rows from the first floor up, and the rows below: basements, then doors of no known floor. */
function arrangeStairwell<Home extends Door>(homes: Home[], floors: number[]) {
  const listLoose = (loose: Home[]): DoorRow<Home>[] => splitByRoom(loose).map((row) => ({ floor: null, homes: row }))
  if (!homes.some(hasFloor)) return { above: listLoose(homes), basements: [], loose: [] }
  const levelOf = (home: Home): number => home.floor ?? (leadingNumber(home.room) || NaN)
  const listFloors = (some: number[]): DoorRow<Home>[] =>
    some.map((floor) => ({ floor, homes: homes.filter((home) => levelOf(home) === floor) }))
  return {
    above: listFloors(floors.filter((floor) => floor > 0)),
    basements: listFloors(floors.filter((floor) => floor <= 0)),
    loose: listLoose(homes.filter((home) => !floors.includes(levelOf(home)))),
  }
}

/**
 * Arranges the homes of each stairwell in rows, the top floor first. All stand level, also where the registry has
 * the floors of only some stairwells or homes.
 */
export function arrangeDoors<Home extends Door>(stairwells: Home[][]): DoorRow<Home>[][] {
  const floors = [...new Set(stairwells.flat().flatMap((home) => home.floor ?? []))].sort(descending)
  const arranged = stairwells.map((homes) => arrangeStairwell(homes, floors))
  return arranged.map((stairwell) =>
    (['above', 'basements', 'loose'] as const).flatMap((part) =>
      padRows<Home>(stairwell[part], Math.max(...arranged.map((each) => each[part].length))),
    ),
  )
}

/** Lists the doors of a vote's stairwell, each with its floor and its room: 502 of 1栋1单元502. */
export function listDoors<Home extends { label: string }>(
  building: string,
  unit: PlanUnit<Home>,
): (Door & { home: Home })[] {
  const roomOf = (label: string): string => label.replace(building, '').replace(unit.unit, '') || label
  return unit.floors.flatMap(({ floor, homes }) => homes.map((home) => ({ floor, room: roomOf(home.label), home })))
}
