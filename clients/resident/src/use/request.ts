// A request for a home that had to wait: what was typed, and the way back to what she came for.
import { call, type Schema } from '../api/call'
import { readStored, writeStored } from '../platform/store'
import { loadHome } from './home'
import { useQuery } from './query'
import { forgetPlace, type AfterBinding } from './scanned'

export type Binding = Schema['ResidentTieBody']
type Typed = { name: string; digits: string; paused: boolean }

const OFFERED_FOR = 30 * 86_400_000 // milliseconds after the decision
const NEW_FOR = 3_600_000 // milliseconds; later she may have applied on another phone

/** typedRequests has what was sent, by binding id. It stays in memory, because the digits are never stored. */
export const typedRequests = new Map<string, Typed>()

export const useRequests = (options?: { followsWrites: boolean }) =>
  useQuery(
    () => 'bindings',
    async () => (await call('get', '/api/v1/me/bindings', {})).items,
    options,
  )

/** isNewAccount reports whether this phone has just created the account and sent no request, so none needs loading. */
export const isNewAccount = (): boolean => Date.now() - (readStored<number>('newAccountAt') ?? 0) < NEW_FOR

/** isOnlyToAnswer reports whether nobody waits for anybody: she only answers polls and surveys. */
export const isOnlyToAnswer = (b: Binding): boolean =>
  b.status === 'pending' && !!b.to_answer && !b.verify_for && !b.needs_name && !b.in_review && !b.paper_votes

export function formatCameFor({ motion, scene }: AfterBinding): string | undefined {
  if (motion) return 'motion:' + motion
  return scene ? 'scene:' + scene : undefined
}

export function parseCameFor(cameFor = ''): AfterBinding {
  const match = /^(motion|scene):(.+)$/.exec(cameFor)
  return match ? { [match[1]]: match[2] } : {}
}

/** resume opens what a verified resident came for. The home screen then stops offering it. */
export function resume(binding: Binding, open: (page: string, params: Record<string, string>) => void): void {
  writeStored('resumed.' + binding.id, true)
  forgetPlace()
  const { motion, scene } = parseCameFor(binding.came_for)
  if (motion) open('motion/detail', { id: motion })
  else if (scene) open('door/index', { scene })
}

const isRecent = (binding: Binding) => Date.now() - Date.parse(binding.decided_at ?? '') < OFFERED_FOR

/** findLatest returns the newest request for the same home; the server lists the oldest first. */
export const findLatest = (all: Binding[], binding: Binding): Binding | undefined =>
  all.filter((other) => other.property_id === binding.property_id).pop()

/** listOpenRequests returns those that wait, then those that were lately refused and not made again. */
export const listOpenRequests = (all: Binding[]): Binding[] => [
  ...all.filter((b) => b.status === 'pending'),
  ...all.filter((b) => b.status === 'rejected' && isRecent(b) && findLatest(all, b) === b),
]

/** listResumable returns the lately passed requests whose destination still runs and is not listed anyway. */
export function listResumable(home: Schema['ResidentHomeBody']): Binding[] {
  const isListed = (cameFor = '') =>
    [...home.waiting, ...home.running, ...(home.upcoming ?? [])].some(({ id }) => cameFor.endsWith(':' + id))
  return home.homes
    .filter((b) => b.came_for_runs && isRecent(b) && !readStored('resumed.' + b.id))
    .filter((b) => !isListed(b.came_for))
}

/** dropFinishedTarget returns a passed request without its `came_for` if that is over. */
export async function dropFinishedTarget(binding?: Binding): Promise<Binding | undefined> {
  if (binding?.status !== 'verified' || !binding.came_for) return binding
  const { homes } = await loadHome()
  return homes.some((b) => b.id === binding.id && b.came_for_runs) ? binding : { ...binding, came_for: undefined }
}
