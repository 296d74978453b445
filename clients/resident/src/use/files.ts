// Pictures that go up while somebody speaks or types.
import { computed, ref } from 'vue'
import { call, Refused, sendFile, Unanswered } from '../api/call'
import { showDialog, withdrawDialog } from '../platform/dialog'
import { showFailure } from '../platform/failure'
import { openDocument, shrinking, takePictures } from '../platform/media'
import { noteTap, shieldFromSecondTap } from '../platform/taps'

export interface Picture {
  path: string
  id?: string // once it is up
  failed?: boolean
  percent?: number // none while it waits for its turn
  dropped?: boolean
  refused?: boolean // by the server, so that another try is useless
  late?: boolean // its report has gone ahead, so that it outlasts the form
}

// One upload at a time: when the line breaks, the earlier files have arrived whole.
let queue: Promise<unknown> = Promise.resolve()
const aborts = new WeakMap<Picture, () => void>()

/** sendUp sends a picture or a recording, and marks it when nobody answered: a tap sends it again. */
export function sendUp(p: Picture): Promise<void> {
  Object.assign(p, { failed: false, refused: false, percent: undefined })
  const send = () => sendNow(p)
  return (queue = queue.then(send, send))
}

async function sendNow(p: Picture): Promise<void> {
  if (p.id || p.dropped) return
  p.percent = 0
  try {
    const sent = await sendFile(p.path, {
      progressed: (percent) => (p.percent = percent),
      started: (abort) => (p.dropped ? abort() : aborts.set(p, abort)),
      paused: (resume) => {
        p.percent = undefined
        aborts.set(p, resume) // the next try ends as it starts, and makes way for the other pictures
      },
    })
    p.id = sent.id
  } catch (e) {
    p.failed = true
    if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    p.refused = e instanceof Refused
    if (p.refused && !p.late) showFailure('没有传上去', e.message)
  } finally {
    aborts.delete(p)
  }
}

/** dropUpload ends an upload that is no longer wanted. The server sweeps files that nothing names. */
export function dropUpload(p: Picture): void {
  if (p.late) return
  p.dropped = true
  aborts.get(p)?.()
}

export const sayUpload = (p: Picture): string =>
  p.id ? '传好了' : p.percent === undefined ? '等着传' : `正在传 ${Math.min(p.percent, 99)}%`

/** usePictures shows each picture at once and says when it has gone up. */
export function usePictures(most: number) {
  const pictures = ref<Picture[]>([])
  const ids = computed(() => pictures.value.flatMap((p) => p.id ?? []))
  const pending = computed(() => shrinking.value || pictures.value.some((p) => !p.id && !p.failed))
  const failed = computed(() => pictures.value.some((p) => p.failed))
  const room = () => most - pictures.value.length
  const shield = () => (noteTap(), shieldFromSecondTap()) // another button moves under the finger
  const send = (i: number) => (shield(), sendUp(pictures.value[i]))
  const remove = (i: number) => (shield(), pictures.value.splice(i, 1).forEach(dropUpload))
  const clear = () => pictures.value.splice(0).forEach(dropUpload)
  /** take returns before the pictures have gone up. */
  async function take() {
    if (shrinking.value) return
    if (!room()) return showFailure(`最多${most}张照片`, '要换一张，先点“不要这张”。')
    const paths = await takePictures(room())
    const from = pictures.value.length
    pictures.value.push(...paths.slice(0, room()).map((path) => ({ path })))
    pictures.value.slice(from).forEach(sendUp)
  }
  return { pictures, ids, pending, failed, take, send, remove, clear }
}

const opening = new Set<string>()
const slowNote = { title: '正在下载文件', content: '网有点慢，请等一等。不用再点。', confirm: '知道了' }

/** openPaper shows a document of the API, such as an attachment. */
export async function openPaper(path: string): Promise<void> {
  if (opening.has(path)) return showDialog(slowNote)
  opening.add(path)
  const slow = setTimeout(() => showDialog(slowNote), 5000)
  try {
    const { items } = await call('post', '/api/v1/file-links', { body: { paths: [path] } })
    await openDocument(items[0].url)
  } catch (e) {
    if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    showFailure('文件没有下载下来', `${e.message}。请过一会儿再点一次。`)
  } finally {
    opening.delete(path)
    clearTimeout(slow)
    withdrawDialog(slowNote)
  }
}
