import { api, want, type Schema } from '../api/client'
import { asRefusal, Refusal } from '../api/refusal'
import { loadRows, type BoardItem } from '../board/board'

// A batch makes the requests of one estate after those of another. So each estate has its own transaction and its own
// outcome, and a resident's ballot never waits for more than one.

export type Estate = { estate_id: string; name: string }
export type EstatePage = Schema['StaffEstatePage']

/** What a batch would do in one estate. Without `run` there is nothing to do, and `note` says why. */
export interface Plan {
  note: string
  warnings?: string[]
  isDoubtful?: boolean // the clerk must tick it herself
  run?: () => Promise<unknown>
}

/** One estate's paper, to be read over before the act. */
export interface Sample {
  label: string
  file: Blob
}

export interface Batch {
  /** Decides from what is stored now, so that a second try doubles nothing. */
  plan: (estate: Estate) => Promise<Plan>
  loadSample?: () => Promise<Sample | undefined>
  finish?: () => Promise<void>
  cleanUp?: () => Promise<void>
  abandon?: () => void // in place of cleanUp, when the page is closing
}

export interface Line extends Estate {
  state: 'waiting' | 'ready' | 'skipped' | 'done' | 'failed'
  isTicked: boolean
  plan?: Plan
  error?: string
}

export const byId = (id: string) => ({ params: { path: { id } } })

const MOST_WAITS = 5

/** Sends a request, and again after the server has asked for a pause. */
export async function send<T>(request: () => Parameters<typeof want<T>>[0]): Promise<T> {
  return retry(() => want(request()))
}

export async function retry<T>(work: () => Promise<T>): Promise<T> {
  for (let waits = 0; ; waits++) {
    try {
      return await work()
    } catch (error) {
      const { status, retryAfter } = asRefusal(error)
      if (status !== 429 || waits === MOST_WAITS) throw error
      await new Promise((resolve) => setTimeout(resolve, 1000 * (retryAfter || 1)))
    }
  }
}

function fail(line: Line, error: unknown): void {
  const { message, problem } = asRefusal(error)
  const causes = problem.errors ?? (problem as { missing?: { message: string }[] }).missing
  line.state = 'failed'
  line.error = causes?.map((cause) => cause.message).join('；') || message
}

/** Makes a batch's plan of one that decides from the estate's page. */
export function planByPage(plan: (page: EstatePage) => Promise<Plan>): Batch['plan'] {
  return async ({ estate_id }) => plan(await send(() => api.GET('/api/v1/staff/estates/{id}/page', byId(estate_id))))
}

/** Loads an estate's row of the board as it is now. */
export async function loadRow(estateId: string): Promise<BoardItem> {
  const [row] = await retry(() => loadRows([estateId]))
  if (!row) throw new Refusal(404, 'not_found', '这个小区已不在您的进展表上')
  return row
}

export async function planLine(line: Line, batch: Batch): Promise<void> {
  try {
    line.plan = await batch.plan(line)
    line.state = line.plan.run ? 'ready' : 'skipped'
    line.isTicked = !line.plan.isDoubtful
  } catch (error) {
    fail(line, error)
  }
}

export async function runLine(line: Line): Promise<void> {
  try {
    await line.plan!.run!()
    line.state = 'done'
  } catch (error) {
    fail(line, error)
  }
}

export type Motion = EstatePage['motions'][number]

/** A stairwell's votes are handled with its lift. */
export const listVotes = (page: EstatePage): Motion[] => page.motions.filter(({ scope }) => scope.type !== 'unit')

/** Returns the latest sealed vote of the estate and of each of its buildings, and any that is next to be posted. */
export function listLatestResults(page: EstatePage): Motion[] {
  const sealed = listVotes(page).filter((m) => m.sealed_at && m.status !== 'cancelled')
  sealed.sort((a, b) => Date.parse(b.sealed_at!) - Date.parse(a.sealed_at!))
  const nextId = page.way.next?.code === 'post_result' && page.way.next.target_id
  return sealed.filter((m) => m.id === nextId || m === sealed.find((other) => other.scope.id === m.scope.id))
}

export const joinTitles = (all: { title: string }[]): string => all.map(({ title }) => `“${title}”`).join('、')

/** What a clerk writes where each estate's own name is to stand. */
export const ESTATE_NAME = '【小区】'
export const fillName = (text: string, page: EstatePage): string => text.split(ESTATE_NAME).join(page.estate.name)
