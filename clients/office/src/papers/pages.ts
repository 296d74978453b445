import { uploadFile } from '../api/files'
import type { Scan } from './pileStore'
import { readCode } from './readCode'

/** A scan on the screen. */
export interface Page extends Scan {
  url: string // of this browser, until it is released
  store: () => Promise<string> // uploads it once and returns its id; what did not arrive is sent again
}

export function pageOf(scan: Scan): Page {
  let stored: Promise<string> | undefined
  const upload = () => uploadFile(scan.blob)
  const store = () => (stored = stored ? stored.catch(upload) : upload())
  return { ...scan, url: URL.createObjectURL(scan.blob), store }
}

export const releasePages = (pages: Page[] = []) => pages.forEach((page) => URL.revokeObjectURL(page.url))

/** Turns a picture clockwise by quarters. */
async function rotate(picture: Blob, turns: number): Promise<Blob> {
  const image = await createImageBitmap(picture)
  const [width, height] = turns % 2 ? [image.height, image.width] : [image.width, image.height]
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d')!
  context.fillStyle = '#fff'
  context.fillRect(0, 0, width, height)
  context.translate(width / 2, height / 2)
  context.rotate((turns * Math.PI) / 2)
  context.drawImage(image, -image.width / 2, -image.height / 2)
  image.close()
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('cannot turn the page'))), 'image/jpeg', 0.92),
  )
}

/** Reads a picture's code, and turns the picture upright by it. */
export async function readPage(picture: Blob, source = ''): Promise<Page> {
  const { code, place, turns } = await readCode(picture)
  return pageOf({ blob: turns ? await rotate(picture, turns) : picture, code, place, source })
}

/** Turns by a quarter the pages whose code could not be read; the others are upright. */
export const turnPages = (pages: Page[]) =>
  Promise.all(
    pages.map(async (page) => {
      if (page.place) return page
      const turned = pageOf({ ...page, blob: await rotate(page.blob, 1) })
      releasePages([page])
      return turned
    }),
  )
