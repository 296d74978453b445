// Photos and recordings that were not uploaded yet when their report was sent. They follow it as additions.
import { computed, ref, watch } from 'vue'
import { Refused, Unanswered } from '../api/call'
import { answers, findWaiting, noteLost, write } from '../api/write'
import { readStored, removeStored, storedNames, writeStored } from '../platform/store'
import { sendUp, type Picture } from '../use/files'
import { ownCaseOf, type FilingAnswer } from '../words/complaint'

/** lateTexts are the texts of the additions that bring a report's files after it. The server recognises them. */
const lateTexts = { photos: '（补传的照片）', voice: '（补传的录音）' }
type Kind = keyof typeof lateTexts

const folder = 'late.' // one marker for each batch, because the files themselves do not outlast the app
const pauses = [0, 5_000, 20_000, 60_000, 120_000] // milliseconds before each try
const batches = ref(0)

/** lateFilesNote is empty unless files are still to follow. */
export const lateFilesNote = computed(() => (batches.value ? '照片或录音还在传，先别关掉' : ''))

/** areLateFilesLost is set when files of the latest report could not follow it. */
export const areLateFilesLost = ref(false)

/** onlyLateFiles is the text of a report that has neither words nor an uploaded file. */
export const onlyLateFiles = '（照片或录音随后补传）'

function noteLoss(marker: string, why = '请在“我反映的”里点“补充情况”，再拍一次，或者写几句。') {
  areLateFilesLost.value = true
  noteLost({ name: marker, words: '有照片或录音', why })
  removeStored(marker)
}

/** noteInterruptedFiles tells the resident of the files that were lost when the app was closed. */
export function noteInterruptedFiles(): void {
  for (const marker of storedNames(folder)) noteLoss(marker)
}

/** waitForCase resolves when a waiting write ends: with its case, or with nothing after a refusal. */
function waitForCase(name: string): Promise<{ id: string } | undefined> {
  return new Promise((done) => {
    const stop = watch(
      () => !findWaiting(name),
      () => {
        stop()
        done(answers.has(name) ? ownCaseOf(answers.get(name) as FilingAnswer) : undefined)
      },
    )
  })
}

async function attach(id: string, marker: string, kind: Kind, files: Picture[]) {
  const isWanted = () => !!readStored(marker) // logging out wipes it
  const listMissing = () => files.filter((file) => !file.id && !file.refused)
  for (const pause of pauses) {
    if (!listMissing().length) break
    await new Promise((done) => setTimeout(done, pause))
    for (const file of listMissing()) if (isWanted()) await sendUp(file)
  }
  if (!isWanted()) return
  const body = { text: lateTexts[kind], file_ids: files.flatMap((file) => file.id ?? []) }
  if (body.file_ids.length < files.length) noteLoss(marker)
  if (!body.file_ids.length) return
  removeStored(marker) // the stored write takes over
  try {
    const about = { name: marker + '.addition', words: '照片或录音', page: 'report/add' }
    await write(about, 'post', '/api/v1/complaints/{id}/messages', { path: { id }, body })
  } catch (e) {
    if (e instanceof Refused) noteLoss(marker, e.message)
    else if (!(e instanceof Unanswered)) throw e
  }
}

/** sendLateFiles adds the files that the write of this name went without to its case. Call it after submitting. */
export async function sendLateFiles(name: string, kind: Kind, all: Picture[]): Promise<void> {
  const files = all.filter((file) => !file.id && !file.refused)
  areLateFilesLost.value = false
  if (!files.length) return
  const marker = `${folder}${kind}.${Date.now()}`
  writeStored(marker, true)
  for (const file of files) file.late = true
  batches.value++
  const filed = await waitForCase(name)
  if (filed) await attach(filed.id, marker, kind, files)
  batches.value--
  for (const file of files) file.late = false
  removeStored(marker)
}
