// One run of the self-check. It is stored on the phone, because a browser leaves the page to log in or to show a file.
import { reactive, ref, watch } from 'vue'
import { call, Refused, Unanswered, type Schema } from '../../api/call'
import { readDevice } from '../../platform/device'
import { readStored, writeStored } from '../../platform/store'
import type { Finding, Step } from './findings'

const newRun = (code: string) => ({
  code,
  id: Date.now().toString(36) + Math.random().toString(36).slice(2),
  revision: 0,
  findings: {} as Partial<Record<Step, Finding>>,
  asksOfFile: false,
})

export function useReport() {
  const run = reactive(newRun(''))
  const state = ref<'sending' | 'sent' | 'unsent'>('sending')
  const refusal = ref('')
  const sample = ref<Schema['SignedSample']>()
  watch(run, () => writeStored('check.run', run), { flush: 'sync' })

  /** resume continues this phone's run of a code, or begins one. */
  function resume(code: string) {
    const stored = readStored<typeof run>('check.run')
    Object.assign(run, stored?.code === code ? stored : newRun(code))
    refusal.value = ''
  }

  /** post reports all findings, so that any later request makes up for a lost one. The server tries a phone code. */
  function post(phone_code?: string): Promise<Schema['SignedSample']> {
    const steps = Object.entries(run.findings).map(([step, finding]) => ({ step: step as Step, ...finding }))
    const body = { code: run.code, run: run.id, revision: run.revision, device: readDevice(), steps, phone_code }
    return call('post', '/api/v1/public/phone-checks', { body })
  }

  async function send() {
    const revision = ++run.revision
    state.value = 'sending'
    try {
      sample.value = await post()
      if (revision === run.revision) state.value = 'sent'
    } catch (e) {
      if (!(e instanceof Refused || e instanceof Unanswered)) throw e
      if (revision === run.revision) state.value = 'unsent'
      if (e instanceof Refused) refusal.value = e.message
    }
  }
  return { run, state, refusal, sample, resume, post, send }
}
