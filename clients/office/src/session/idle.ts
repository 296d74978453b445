import { watch } from 'vue'
import { attention } from '../api/attention'
import { api } from '../api/client'
import { dropToken, session } from '../api/session'

const INPUTS = ['pointerdown', 'pointermove', 'keydown', 'wheel', 'input']

// A tab that was opened from another has its token. Work in either keeps both open.
const tabs = 'BroadcastChannel' in window ? new BroadcastChannel('gongdi.input') : undefined
let reportedAt = Date.now()

/** In milliseconds. A grid worker's page has none: without signal she could not log in again. */
function idleLimit(): number {
  const { member, ended } = session
  return member && !ended && member.role !== 'grid' ? member.idle_seconds * 1000 : 0
}

function logOutIfIdle(): void {
  if (!idleLimit() || Date.now() - attention.lastInput < idleLimit()) return
  const headers = { Authorization: `Bearer ${session.token}` }
  dropToken()
  api.DELETE('/api/v1/staff/session', { headers }).catch(console.warn) // without a connection the token ends by itself
}

/** Typing a long text sends no request, so the server is told that its session is in use. */
async function reportUse(): Promise<void> {
  const { token } = session
  reportedAt = Date.now()
  tabs?.postMessage(token)
  const { response } = await api.GET('/api/v1/staff/session')
  if (response.status === 401 && token === session.token) dropToken()
}

function noteInput(): void {
  logOutIfIdle() // a computer that wakes up may deliver an input before any timer
  attention.lastInput = Date.now()
  if (idleLimit() && Date.now() - reportedAt > idleLimit() / 20) reportUse().catch(console.warn)
}

/** Ends the session of a console that nobody has touched for the server's limit. */
export function watchIdleness(): void {
  for (const input of INPUTS) addEventListener(input, noteInput, { capture: true, passive: true })
  tabs?.addEventListener('message', ({ data }) => {
    if (data === session.token) attention.lastInput = Date.now()
  })
  watch(
    () => session.token,
    () => (reportedAt = Date.now()),
  )
  document.addEventListener('visibilitychange', logOutIfIdle)
  setInterval(logOutIfIdle, 1000)
}
