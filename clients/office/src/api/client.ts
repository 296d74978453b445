import createClient from 'openapi-fetch'
import { ref } from 'vue'
import { overrideMethod } from '../../../resident/src/platform/firewall'
import { traceAnswer, traceReads, Unversioned } from '../drafts/origins'
import { sendVersioned } from '../drafts/versions'
import { isUnattended } from './attention'
import { fetchFromServer } from './firewall'
import type { components, paths } from './schema'
import { sendForAllPages } from './pages'
import { Refusal, refusalOf, type Problem } from './refusal'
import { session, waitForLogIn } from './session'

export type Schema = components['schemas']

/** A PUT or PATCH of anything but a draft goes through useEdit or writeTo, which send the record's version. */
export const api = createClient<paths>({
  baseUrl: location.origin,
  fetch: traceReads((request) => sendVersioned(request, send)),
})

/** Reads a list whole, for a picker or a table without a PageTurner. */
export const allPages: Pick<typeof api, 'GET'> = createClient<paths>({
  baseUrl: location.origin,
  fetch: traceReads((request) => sendForAllPages(request, send)),
})

/** Counts the writes that succeeded. A query that reads it loads again after each. */
export const writeCount = ref(0)

const LOG_IN = '/api/v1/staff/session'
const READ_BY_POST = /\/(preview|suggest|notice-checks|search|reveal)$/ // these change nothing that a page shows

/** Sends a call; when the session is over, it waits for the log-in and sends the same call again. */
export async function send(request: Request): Promise<Response> {
  const write = await nameWrite(request)
  if (write) request.headers.set('Idempotency-Key', keyOf(write))
  if (isUnattended()) request.headers.set('X-Unattended', 'true')
  const again = request.clone()
  let answer = await fetchFromServer(withToken(request))
  const { pathname } = new URL(request.url)
  if (pathname !== LOG_IN && (await needsLogIn(answer))) {
    await waitForLogIn()
    answer = await fetchFromServer(withToken(again))
  }
  if (answer.status < 500) unanswered.delete(write)
  const isLogOut = pathname === LOG_IN && request.method === 'DELETE' // nothing can be read after it
  if (write && answer.ok && !isLogOut && !READ_BY_POST.test(pathname)) writeCount.value++
  return answer
}

/** Outside the staff networks an ended session is refused like a stranger; a grid worker logs in again. */
async function needsLogIn(answer: Response): Promise<boolean> {
  return answer.status === 401 || (answer.status === 403 && (await answer.clone().text()).includes('"network_not_allowed"'))
}

function withToken(request: Request): Request {
  if (session.token) request.headers.set('Authorization', 'Bearer ' + session.token)
  return request
}

/** Deletes something while the page is closing. Nobody is left to read the answer. */
export function deleteOnLeaving(path: string): void {
  const { method, url } = overrideMethod('DELETE', path)
  void fetch(withToken(new Request(url, { method, keepalive: true })))
}

// A write that got no answer may have been done all the same. Sent once more it
// carries the same key, so that the server does it only once.
const unanswered = new Map<string, string>()

async function nameWrite(request: Request): Promise<string> {
  const isFile = request.headers.get('Content-Type')?.startsWith('multipart/')
  if (request.method === 'GET' || isFile) return ''
  return [request.method, request.url, request.headers.get('If-Match'), await request.clone().text()].join(' ')
}

function keyOf(write: string): string {
  const key = unanswered.get(write) ?? Array.from(crypto.getRandomValues(new Uint32Array(4)), String).join('-')
  unanswered.set(write, key)
  return key
}

type Answer<T> = Promise<{ data?: T; error?: unknown; response: Response }>

/** The data of an answer; anything else is thrown as a Refusal with the server's own words. */
export async function want<T>(call: Answer<T>): Promise<T> {
  const { data, error, response } = await call.catch((failure: unknown) => {
    if (failure instanceof Refusal) throw failure
    if (failure instanceof Unversioned) throw failure
    throw new Refusal(0, 'not_reached', '网络连接失败。您填写的内容还在，请再试一次。')
  })
  if (!response.ok) throw refusalOf(response, error as Problem | undefined)
  traceAnswer(data, response)
  return data as T
}
