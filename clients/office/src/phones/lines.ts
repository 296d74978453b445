// The typed lines of 上门登记电话. Each is stored in its turn and asks its own questions, so that the clerk can type on.
import { reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import { asRefusal, Refusal } from '../api/refusal'
import { findHomes, type FoundHomes } from '../registry/findHomes'

type HomePage = Schema['StaffHomePage']

export interface Line {
  key: number
  door: string
  phone: string
  state: 'saving' | 'open' | 'stored' | 'verified' | 'undone' // an open line has a question or a refusal
  home?: HomePage
  ownerId?: string
  doors?: FoundHomes // of a door that names no single home
  refused?: Refusal
  warnings: string[]
  unbound: string[] // what followed from ending the binding that its number had made
  corrects?: Line
}

const linesByEstate = new Map<string, Line[]>() // in memory only: the numbers are personal data
let lastKey = 0
let queue: Promise<void> = Promise.resolve()

/** Returns an estate's lines, the newest first. They outlast a look at another page. */
export function linesOf(estateId: string): Line[] {
  if (!linesByEstate.has(estateId)) linesByEstate.set(estateId, reactive([]))
  return linesByEstate.get(estateId)!
}

export const isStored = (line: Line): boolean => line.state === 'stored' || line.state === 'verified'

const readHome = (id: string): Promise<HomePage> =>
  want(api.GET('/api/v1/staff/properties/{id}/page', { params: { path: { id } } }))

/** Returns the home that a door names, or else the homes that it may mean. */
export async function findDoor(estateId: string, door: string): Promise<Pick<Line, 'home' | 'doors'>> {
  if (/\d{8}/.test(door)) throw new Refusal(422, '', '门牌一栏填的像是电话。') // which must not get into an address
  const doors = await findHomes(door, estateId)
  return doors.certainId ? { home: await readHome(doors.certainId) } : { doors }
}

function send(line: Line, more: { replace?: boolean; take_back?: boolean }): Promise<Schema['RegistryNumberOutcome']> {
  const params = { path: { id: line.home!.home.id } }
  const body = { phone: line.phone, owner_id: line.ownerId, ...more }
  return want(api.POST('/api/v1/staff/properties/{id}/owner-phone', { params, body }))
}

function markUndone(line: Line, unbound: string[]): void {
  line.state = 'undone'
  line.warnings = []
  line.unbound = unbound
}

async function undo(line: Line): Promise<void> {
  try {
    const { unbound } = await send(line, { take_back: true })
    line.refused = undefined
    markUndone(line, unbound)
  } catch (error) {
    line.refused = asRefusal(error)
  }
}

/** Stores a line whose home and owner are known. A number at the wrong door goes first, or it would block this one. */
async function store(line: Line, replace: boolean): Promise<void> {
  const wrong = line.corrects && isStored(line.corrects) ? line.corrects : undefined
  const isSameOwner = !!wrong && wrong.ownerId === line.ownerId
  if (wrong && !isSameOwner) await undo(wrong)
  const outcome = await send(line, { replace: replace || isSameOwner })
  line.state = outcome.verified ? 'verified' : 'stored'
  line.warnings = outcome.warnings.map(({ message }) => message)
  if (isSameOwner) markUndone(wrong, outcome.unbound)
  else line.unbound = outcome.unbound
}

/** Takes a line as far as it gets without a question. An answer names the home, or allows replacing a number. */
export function saveLine(estateId: string, line: Line, answer: { homeId?: string; replace?: boolean } = {}): void {
  if (line.state !== 'open') return // a second click
  line.state = 'saving'
  line.refused = undefined
  line.doors = undefined
  queue = queue.then(async () => {
    try {
      if (answer.homeId) line.home = await readHome(answer.homeId)
      if (!line.home) Object.assign(line, await findDoor(estateId, line.door))
      const owners = line.home?.contacts ?? []
      if (owners.length === 1) line.ownerId = owners[0]!.owner_id
      const lacksOwner = owners.length > 1 && !line.ownerId
      if (line.home && !lacksOwner) await store(line, !!answer.replace)
    } catch (error) {
      line.refused = asRefusal(error)
    }
    if (line.state === 'saving') line.state = 'open'
  })
}

/** Adds a line and stores it. It takes the place of a corrected line. */
export function addLine(estateId: string, door: string, phone: string, corrected?: Line): void {
  const lines = linesOf(estateId)
  const isUnchanged = corrected?.door === door && corrected.phone === phone && corrected.home?.contacts.length === 1
  if (isUnchanged && isStored(corrected)) return
  const isReplaced = corrected?.state === 'open'
  if (isReplaced) lines.splice(lines.indexOf(corrected), 1)
  const corrects = isReplaced ? corrected.corrects : corrected
  lines.unshift({ key: ++lastKey, door, phone, state: 'open', warnings: [], unbound: [], corrects })
  saveLine(estateId, lines[0]!)
}

/** Puts a line first, so that what follows from correcting it shows beside the form. */
export function raiseLine(estateId: string, line: Line): void {
  const lines = linesOf(estateId)
  lines.unshift(...lines.splice(lines.indexOf(line), 1))
}

/** Takes a stored number back, or drops a line that was never stored. */
export function removeLine(estateId: string, line: Line): void {
  const lines = linesOf(estateId)
  if (line.state === 'open') lines.splice(lines.indexOf(line), 1)
  else queue = queue.then(() => undo(line))
}
