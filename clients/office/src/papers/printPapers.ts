import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'

export interface PrintScope {
  building?: string
  unit?: string
  voter_id?: string
}

const PROGRESS = /%papers (\d+)\/\d+\n/g // a comment that the server writes after each part of the PDF
const OVERLAP = 32 // characters, for a comment that is split between two chunks
const cut = () => new Refusal(0, 'not_reached', '文件没有下载完整，请重新打印。')

/** Downloads the ballot papers of a motion, and reports how many are ready meanwhile. */
export async function downloadPapers(motionId: string, scope: PrintScope, report: (done: number) => void) {
  const body = { motion_ids: [motionId], ...scope }
  return readPapers(await want(api.POST('/api/v1/staff/sheets/print', { body, parseAs: 'stream' })), report)
}

/** Downloads the papers that go by post, each with its address sheet. */
export async function downloadLetters(id: string, body: Schema['DoorsLetterPrinting'], report: (done: number) => void) {
  const call = api.POST('/api/v1/staff/motions/{id}/mailing.pdf', { params: { path: { id } }, body, parseAs: 'stream' })
  return readPapers(await want(call), report)
}

async function readPapers(stream: Response['body'], report: (done: number) => void) {
  const reader = stream!.getReader()
  const decoder = new TextDecoder('latin1')
  const chunks: BlobPart[] = []
  let tail = ''
  for (;;) {
    const { done, value } = await reader.read().catch(() => Promise.reject(cut()))
    if (done) break
    chunks.push(value)
    const text = tail + decoder.decode(value)
    for (const [, papers] of text.matchAll(PROGRESS)) report(Number(papers))
    tail = text.slice(-OVERLAP)
  }
  if (!tail.endsWith('%%EOF\n')) throw cut()
  return new Blob(chunks, { type: 'application/pdf' })
}
