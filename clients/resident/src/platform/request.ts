// The way to the office's server. The only place that knows its address.
import { isProblem, overrideMethod, OWN_HEADER } from './firewall'
import { transfer, type Watcher } from './transfer'

export interface Sent {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE'
  url: string
  body?: object
  header: Record<string, string>
}
export interface Answer {
  status: number
  body: unknown
  isOurs: boolean // false for a firewall's page, and for a body that was cut off
  retryAfter?: number // milliseconds
}

// In the browser the pages come from the server itself; the mini-program is built for one address.
const server = (import.meta.env.VITE_GONGDI_URL as string | undefined) ?? ''
const patience = 20_000 // milliseconds

/** request answers with whatever the server says, and throws WeChat's failure when it says nothing. */
export function request(sent: Sent): Promise<Answer> {
  return new Promise((done, fail) =>
    uni.request({
      ...overrideMethod(sent.method, server + sent.url),
      data: sent.body,
      header: sent.header,
      timeout: patience,
      success: (r) =>
        done({ ...readAnswer(r.statusCode, r.data, hasOwnHeader(r.header)), retryAfter: readRetryAfter(r.header) }),
      fail,
    }),
  )
}

/** upload sends one picture or recording. */
export async function upload(url: string, path: string, header: Record<string, string>, watcher?: Watcher): Promise<Answer> {
  const answer = await transfer<UniApp.UploadFileSuccessCallbackResult>(
    (options) => uni.uploadFile({ url: server + url, filePath: path, name: 'file', header, ...options }),
    watcher,
  )
  const body = parse(answer.data) as { media_type?: string } | undefined
  return readAnswer(answer.statusCode, body, !!body?.media_type) // an upload's headers are not passed on
}

/** hasOwnHeader reports whether our server made the response that has these headers. */
export function hasOwnHeader(header: object = {}): boolean {
  return Object.keys(header).some((name) => name.toLowerCase() === OWN_HEADER)
}

function readRetryAfter(header: object = {}): number | undefined {
  const seconds = Object.entries(header).find(([name]) => name.toLowerCase() === 'retry-after')?.[1]
  return Number(seconds) > 0 ? Number(seconds) * 1000 : undefined
}

function readAnswer(status: number, body: unknown, isMarked: boolean): Answer {
  const isWhole = status === 204 || typeof body === 'object'
  return { status, body, isOurs: status < 300 ? isMarked && isWhole : isProblem(body) }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
