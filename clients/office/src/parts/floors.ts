/** A home with its floor in the registry, or else the one that the server proposes from its door. */
export interface Placed {
  floor: number | null
  proposed_floor?: number | null
}

function nameFloor({ floor, proposed_floor: proposed }: Placed): string {
  if (floor !== null) return `${floor} 层`
  return proposed ? `${proposed} 层？` : '楼层未填'
}

/** Groups homes by floor, the top one first. A proposed floor has a question mark; homes without any come last. */
export function groupByFloor<Home extends Placed>(homes: Home[]): { name: string; homes: Home[] }[] {
  const heightOf = (home: Placed): number => home.floor ?? home.proposed_floor ?? Number.MIN_SAFE_INTEGER
  const names = new Set([...homes].sort((a, b) => heightOf(b) - heightOf(a)).map(nameFloor))
  return [...names].map((name) => ({ name, homes: homes.filter((home) => nameFloor(home) === name) }))
}
