// Pictures that go up while somebody speaks or types.
import { computed, ref } from 'vue'
import { call, Refused, sendFile, Unanswered } from '../api/call'
import { showFailure } from '../platform/failure'
import { openDocument, takePictures } from '../platform/media'

export interface Picture {
  path: string
  id?: string // once it is up
  failed?: boolean
}

/** sendUp sends a picture or a recording, and marks it when nobody answered: a tap sends it again. */
export async function sendUp(p: Picture): Promise<void> {
  p.failed = false
  try {
    p.id = (await sendFile(p.path)).id
  } catch (e) {
    if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    p.failed = true
    if (e instanceof Refused) showFailure('没有传上去', e.message)
  }
}

/** usePictures shows each picture at once and says when it has gone up. */
export function usePictures(most: number) {
  const pictures = ref<Picture[]>([])
  const ids = computed(() => pictures.value.flatMap((p) => p.id ?? []))
  const pending = computed(() => pictures.value.some((p) => !p.id && !p.failed))
  const failed = computed(() => pictures.value.some((p) => p.failed))
  const send = (i: number) => sendUp(pictures.value[i])
  async function take() {
    const from = pictures.value.length
    const paths = await takePictures(most - from)
    pictures.value.push(...paths.map((path) => ({ path })))
    await Promise.all(paths.map((_, i) => send(from + i)))
  }
  return { pictures, ids, pending, failed, take, send }
}

/** openPaper shows a document of the API, such as an agreement. */
export async function openPaper(path: string): Promise<void> {
  try {
    const { items } = await call('post', '/api/v1/file-links', { body: { paths: [path] } })
    openDocument(items[0].url)
  } catch (e) {
    if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    showFailure('文件没有下载下来', `${e.message}。请过一会儿再点一次。`)
  }
}
