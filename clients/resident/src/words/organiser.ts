// A trial's sums and a stairwell's organiser, in words.
import { readSum, type NumberReading } from '../../../shared/numbers'
import type { Schema } from '../api/call'
import { yuan } from './amounts'

export type Lead = Schema['ResidentOrganiserBody']
type Door = NonNullable<Lead['doors']>[number]

const HUNDRED_YUAN = 10_000
const WAN = 1_000_000
const MOST_WAN = 1000

export const ORGANISER_SEES = '哪几户还没投票、签字、交钱'
export const ORGANISER_DOES_NOT_SEE = '别人想不想装、选了什么、说的理由，也看不到别人的电话'
export const ESTIMATE_CAVEAT = '只是估一估，还没有定'

/** roundEstimate rounds to 100 yuan, but never down to nothing. */
export const roundEstimate = (fen: number): number => fen && Math.max(Math.round(fen / HUNDRED_YUAN), 1) * HUNDRED_YUAN

export const introduce = ({ name, room }: NonNullable<Lead['organiser']>): string => `${name}，住${room}`

/** listEstimateWords is the organiser's card, to be read aloud. */
export function listEstimateWords(lead?: Lead): string[] {
  const each = lead?.estimate?.each_fen
  const sum = each ? `大约出${yuan(roundEstimate(each))}` : '不用出钱'
  const estimate = each === undefined ? [] : [`按牵头人的试算，您家${sum}`, ESTIMATE_CAVEAT]
  return lead?.organiser ? [...estimate, `牵头人${introduce(lead.organiser)}`] : []
}

/** readWan reads a field whose unit is 万元 as fen. */
export function readWan(typed: string): NumberReading {
  const number = typed.replace(/[万元\s]+$/, '')
  if (!number) return {}
  const { value } = readSum(number + '万')
  const isPlausible = value !== undefined && value <= MOST_WAN * WAN
  return isPlausible ? { value } : { problem: '请按万元填，比如58万就填58' }
}

export const writeWan = (fen: number): string => String(fen / WAN)

const DEEDS = {
  voted: { done: '投了', open: '还没投', free: '不用投' },
  signed: { done: '签了', open: '还没签', free: '不用签' },
  paid: { done: '交齐了', open: '没交齐', free: '不用交' },
}
type Deed = keyof typeof DEEDS
const ASKED: Record<string, Deed | undefined> = { ask_votes: 'voted', ask_signatures: 'signed', ask_payments: 'paid' }

export interface DoorTile {
  room: string
  state: 'done' | 'open' | 'free'
  words: string
}

function makeTile(door: Door, deed: Deed): DoorTile {
  const known = door[deed] ? 'done' : 'open'
  const state = door[deed] === null ? 'free' : known
  return { room: door.room, state, words: DEEDS[deed][state] }
}

/** listLandings returns the doors by floor, the top floor first, for what is asked now or was asked last. */
export function listLandings({ doors = [], next }: Lead): DoorTile[][] {
  const asked = ASKED[next?.code ?? '']
  const candidates: Deed[] = asked ? [asked] : ['voted', 'paid', 'signed']
  const deed = candidates.find((name) => doors.some((door) => door[name] !== null))
  if (!deed) return []
  const floors = [...new Set(doors.map((door) => door.floor ?? 0))].sort((a, b) => b - a)
  return floors.map((floor) => doors.filter((door) => (door.floor ?? 0) === floor).map((door) => makeTile(door, deed)))
}
