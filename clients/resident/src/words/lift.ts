// What each home pays for a lift, floor by floor.
import type { Schema } from '../api/call'
import { sumToPay } from './advance'

export type Plan = Schema['LiftPlanBody']
export interface Line {
  name: string
  fen: number
  width: number // per cent of the dearest
  mine: boolean
}

/** linesOf are the floors, the top one first; where homes of one floor pay differently or have no floor, its doors. */
export function linesOf(plan: Plan, mine: string): Line[] {
  const joined = plan.shares.filter((s) => s.joins)
  const most = Math.max(...joined.map((s) => s.share_fen), 1)
  const floors = [...new Set(joined.map((s) => s.floor))].sort((a, b) => b - a)
  return floors.flatMap((floor) => {
    const homes = joined.filter((s) => s.floor === floor)
    const alike = homes.every((s) => s.share_fen === homes[0].share_fen)
    const line = (name: string, fen: number, own: boolean) => ({ name, fen, width: (100 * fen) / most, mine: own })
    if (alike && floor) return line(`${floor}楼`, homes[0].share_fen, homes.some((s) => s.property_id === mine))
    return homes.map((s) => line(s.label.replace(/^.*(单元|栋)/, ''), s.share_fen, s.property_id === mine))
  })
}

/** homesIn counts the homes that pay; the server judges conditions and signatures by them. */
export const homesIn = (plan: Plan): number => plan.shares.filter((s) => sumToPay(s) > 0).length
