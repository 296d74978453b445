// The steps that need no screen. Each uses the functions and routes that the residents' pages use.
import { watch } from 'vue'
import { call, Refused, sendFile, type Schema } from '../../api/call'
import { copyText } from '../../platform/clipboard'
import { inWechatBrowser } from '../../platform/login'
import { record, shrinking, takePictures } from '../../platform/media'
import { askForMoreNews, readNews } from '../../platform/news'
import { request } from '../../platform/request'
import { readStored, removeStored, writeStored } from '../../platform/store'
import { readSigned } from '../../receipts/verify'
import { failed, notTried, passed, type Finding } from './findings'

const earlierToken = 'check.token'
const recordingLength = 3000 // milliseconds
const mostConsents = 20 // the server counts no further

/** setTokenAside makes the next request log in: yesterday's log-in proves nothing. */
export function setTokenAside(): void {
  const token = readStored<string>('token')
  if (token) writeStored(earlierToken, token)
  removeStored('token')
}

/** tryLogin leaves the phone with one session: the new one, or else the one that it had. */
export async function tryLogin(hasReturned: boolean): Promise<Finding> {
  const earlier = readStored<string>(earlierToken)
  try {
    if (hasReturned && !readStored('token')) return failed('not_returned')
    await call('get', '/api/v1/me', {})
    const header = { Authorization: 'Bearer ' + earlier }
    if (earlier) await request({ method: 'DELETE', url: '/api/v1/auth/session', header })
    return await tryMethodOverride()
  } finally {
    if (earlier && !readStored('token')) writeStored('token', earlier)
    removeStored(earlierToken)
  }
}

/** tryMethodOverride ends a session that does not exist. The request travels as a ballot does, with `_method`. */
async function tryMethodOverride(): Promise<Finding> {
  const refusal = await call('delete', '/api/v1/me/sessions/{id}', { path: { id: 'none' } }).catch((e: unknown) => e)
  return refusal instanceof Refused && refusal.code === 'not_found' ? passed : failed('firewall')
}

/** trySignature must accept the office's signature, and refuse it on another text. */
export function trySignature(sample?: Schema['SignedSample']): Finding {
  if (!sample) return notTried('needs_server')
  const accepts = (result: string) => !!readSigned({ ...sample, result, leaf: null, path: [] }, sample.key)
  return accepts(sample.result) && !accepts(sample.result + ' ') ? passed : failed('signature')
}

async function tryFile(path: string, type: string): Promise<Finding> {
  return (await sendFile(path)).media_type.startsWith(type) ? passed : failed('format')
}

export async function tryUpload(): Promise<Finding> {
  let wasChosen = false
  const [path] = await takePictures(1).finally(watch(shrinking, () => (wasChosen = true), { flush: 'sync' }))
  if (path) return tryFile(path, 'image/')
  return wasChosen ? failed('not_shrunk') : notTried('no_picture')
}

export async function tryRecording(): Promise<Finding> {
  const recorder = await record()
  await new Promise((done) => setTimeout(done, recordingLength))
  return tryFile(await recorder.stop(), 'audio/')
}

export const tryCopy = (): Promise<Finding> =>
  new Promise((done, fail) => copyText('手机自检', () => done(passed), fail))

let templates: Schema['MessagesConsent'][] = []

/** prepareConsent loads the templates before the tap, in which there is no time. */
export async function prepareConsent(): Promise<Finding> {
  if (inWechatBrowser) return notTried('no_messages')
  templates = (await readNews()).items
  return notTried(templates.length ? undefined : 'no_templates')
}

/** tryConsent passes when the server holds one more consent than before. */
export async function tryConsent(): Promise<Finding> {
  const before = templates
  if (!before.length) return prepareConsent()
  const wasAsked = await askForMoreNews()
  await prepareConsent()
  if (templates.some((now) => before.some((t) => t.kind === now.kind && t.allowed < now.allowed))) return passed
  return wasAsked && before.every((t) => t.allowed < mostConsents) ? failed('declined') : notTried('consented')
}
