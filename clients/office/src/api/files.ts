import { api, want } from './client'

type Download = Promise<{ data?: unknown; error?: unknown; response: Response }>

/** Saves a file that the server makes, under the name that the server gives it. */
export async function saveFile(call: Download, name: string) {
  saveBlob((await want(call)) as Blob, name)
}

export function saveBlob(blob: Blob, name: string) {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(blob)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}

/** Uploads a picture or a PDF and gives its id, to be named in another call. */
export async function uploadFile(file: Blob): Promise<string> {
  const body = new FormData()
  body.append('file', file)
  const stored = await want(api.POST('/api/v1/staff/files', { body: body as never }))
  return stored.id
}

export const uploadFiles = (files: File[]): Promise<string[]> => Promise.all(files.map(uploadFile))

/** linkTo is the address of a file that needs no log-in for some minutes; `path` is that of the call that answers it. */
export async function linkTo(path: string): Promise<string> {
  const { items } = await want(api.POST('/api/v1/staff/file-links', { body: { paths: [path] } }))
  return items[0]!.url
}

/** Opens a picture or document of the office in a tab of its own. */
export const openFile = async (path: string) => void window.open(await linkTo(path), '_blank', 'noopener')
