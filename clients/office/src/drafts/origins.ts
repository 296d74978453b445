import { shallowRef, toRaw } from 'vue'
import { isFields } from './edits'

// Where each object of an answer came from: the version of its record, and how to read it again.

export type Send = (request: Request) => Promise<Response>
interface Source {
  url: string
  send: Send
}
export interface Origin {
  tag: string
  source?: Source // the answer to a write has none
  path: string[] // within the answer
}

/** A mistake of this program: nothing is written without a version. */
export class Unversioned extends Error {}

const sources = new WeakMap<Response, Source>()
const origins = new WeakMap<object, Origin>()
const WRAPPERS = 3 // how deep a query's data may hold the objects of an answer

/** The read that a refused write has last shown to be outdated. */
export const outdated = shallowRef<Source>()

/** Wraps a sender so that its reads can be repeated. */
export function traceReads(send: Send): Send {
  return async (request) => {
    const answer = await send(request)
    if (request.method === 'GET') sources.set(answer, { url: request.url, send })
    return answer
  }
}

function listParts(value: object): [string, unknown][] {
  if (!Array.isArray(value)) return Object.entries(value)
  return value.map((row: unknown, i) => {
    const key = isFields(row) && (row.id ?? row.code ?? row.property_id ?? row.step ?? row.subject)
    return [String(key || i), row]
  })
}

function trace(value: unknown, origin: Origin): void {
  if (typeof value !== 'object' || !value) return
  const tag = isFields(value) && typeof value.etag === 'string' ? value.etag : origin.tag
  if (tag) origins.set(value, { ...origin, tag })
  for (const [key, part] of listParts(value)) {
    if (typeof part === 'object') trace(part, { source: origin.source, tag, path: [...origin.path, key] })
  }
}

/** Notes the origin of an answer's objects. Each has the `etag` of the nearest row around it, or the answer's ETag. */
export function traceAnswer(data: unknown, answer: Response): void {
  trace(data, { tag: answer.headers.get('ETag') ?? '', source: sources.get(answer), path: [] })
}

export function originOf(record: object): Origin {
  const origin = origins.get(toRaw(record))
  if (!origin) throw new Unversioned('The record has no version: it must be an object of an answer, not a copy.')
  return origin
}

/** Makes the page load again what it shows of a record. */
export function markOutdated({ source }: Origin): void {
  if (source) outdated.value = { ...source }
}

export function holdsOutdated(data: unknown, depth = WRAPPERS): boolean {
  if (typeof data !== 'object' || !data) return false
  const origin = origins.get(toRaw(data))
  if (origin) return origin.source?.url === outdated.value?.url
  return depth > 0 && Object.values(data).some((part) => holdsOutdated(part, depth - 1))
}

/** Reads a record as it is now. Returns undefined if it is no longer where it was found. */
export async function readAgain({ source, path }: Origin): Promise<object | undefined> {
  const answer = await source?.send(new Request(source.url, { cache: 'reload' }))
  if (!answer?.ok) return undefined
  sources.set(answer, source!)
  let found: unknown = await answer.json()
  traceAnswer(found, answer)
  for (const key of path) found = found && listParts(found).find(([name]) => name === key)?.[1]
  return found || undefined
}
