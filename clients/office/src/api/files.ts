import { withoutRepeats } from '../titles'
import { shrinkBlob } from '../../../resident/src/platform/shrink'
import { api, want } from './client'
import { Refusal } from './refusal'

type Download = Promise<{ data?: unknown; error?: unknown; response: Response }>

/** Saves a file that the server makes, under the name that the server gives it. */
export async function saveFile(call: Download, name: string) {
  saveBlob((await want(call)) as Blob, name)
}

export function saveBlob(blob: Blob, name: string) {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(blob)
  link.download = withoutRepeats(name)
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}

/** Uploads a picture or a PDF and gives its id, to be named in another call. */
export async function uploadFile(file: Blob): Promise<string> {
  const body = new FormData()
  // A phone shrinks its photos; a PC's scans go up whole. For what cannot be decoded, the server names the cause.
  const isPhoto = file.type.startsWith('image/') && matchMedia('(pointer: coarse)').matches
  body.append('file', isPhoto ? await shrinkBlob(file).catch(() => file) : file)
  const stored = await want(api.POST('/api/v1/staff/files', { body: body as never }))
  return stored.id
}

const arrived = new WeakMap<File, string>()

/** Uploads files in turn. After a failure, the next try sends only those that are missing. */
export async function uploadFiles(files: File[]): Promise<string[]> {
  const ids: string[] = []
  for (const file of files) {
    const id = arrived.get(file) ?? (await uploadFile(file))
    arrived.set(file, id)
    ids.push(id)
  }
  for (const file of files) arrived.delete(file) // an id can be attached only once
  return ids
}

/** linkTo is the address of a file that needs no log-in for some minutes; `path` is that of the call that answers it. */
export async function linkTo(path: string): Promise<string> {
  const { items } = await want(api.POST('/api/v1/staff/file-links', { body: { paths: [path] } }))
  return items[0]!.url
}

/** Opens a picture or document of the office in a tab of its own. */
export async function openFile(path: string) {
  const tab = window.open() // before the request: iOS opens a window only inside the tap
  if (!tab) throw new Refusal(0, 'window_blocked', '浏览器拦截了新窗口，请允许本站弹出窗口后重试。')
  tab.opener = null
  try {
    tab.location.replace(new URL(await linkTo(path), location.href))
  } catch (error) {
    tab.close()
    throw error
  }
}
