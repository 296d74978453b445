import { uploadFile } from '../api/files'
import { bareCode } from './choices'
import { readCode } from './readCode'

/** A photographed or scanned page. */
export interface Page {
  url: string // of this browser, until it is released
  store: () => Promise<string> // uploads it once and returns its id; what did not arrive is sent again
}

/** The pages of one paper on its way to being entered. */
export interface Picture {
  code: string // what its QR code says; empty where none could be read
  pages: Page[]
}

/** What was made of the chosen files. */
export interface Pile {
  pictures: Picture[]
  blank: number // pages of a PDF that were left out
  unreadable: string[] // names of files that are no picture or no sound PDF
}

export interface PileProgress {
  label: string
  done: number
  total: number
}

export const MOST_PAGES = 20 // of one paper, as the server takes them
const SCAN_SIDE = 2000 // pixels: A4 at 170 dpi

function pageOf(picture: Blob): Page {
  let stored: Promise<string> | undefined
  const upload = () => uploadFile(picture)
  return { url: URL.createObjectURL(picture), store: () => (stored = stored ? stored.catch(upload) : upload()) }
}

/** Makes a paper of one page, with the code that can be read on it. */
export async function takePicture(picture: Blob): Promise<Picture> {
  return { code: await readCode(picture), pages: [pageOf(picture)] }
}

/** Adds a page to the paper with its code. One without a code stays by itself: only the clerk can say whose it is. */
async function sortIn(pictures: Picture[], picture: Blob) {
  const { code, pages } = await takePicture(picture)
  const same = code && pictures.find((p) => bareCode(p.code) === bareCode(code) && p.pages.length < MOST_PAGES)
  if (same) same.pages.push(...pages)
  else pictures.push({ code, pages })
}

/** Splits PDFs into pages and groups all pages by their codes. It ends early once `stopped` says so. */
export async function sortPile(files: File[], report: (p: PileProgress) => void, stopped: () => boolean) {
  const pile: Pile = { pictures: [], blank: 0, unreadable: [] }
  for (const [i, file] of files.entries()) {
    if (stopped()) break
    report({ label: `正在识别第 ${i + 1} 个文件，共 ${files.length} 个`, done: i, total: files.length })
    if (file.type.startsWith('image/')) {
      await sortIn(pile.pictures, file)
      continue
    }
    try {
      const { renderPages } = await import('../parts/pdfPages')
      for await (const { picture, number, total, blank } of renderPages(file, SCAN_SIDE)) {
        if (stopped()) break
        report({ label: `正在识别 ${file.name} 第 ${number} 页，共 ${total} 页`, done: number, total })
        if (blank) pile.blank++
        else await sortIn(pile.pictures, picture)
      }
    } catch {
      pile.unreadable.push(file.name) // the screen names it
    }
  }
  return pile
}

export function releasePictures(pictures: Picture[]) {
  pictures.flatMap((picture) => picture.pages).forEach((page) => URL.revokeObjectURL(page.url))
}

/** Uploads the pages of a paper and returns their ids. */
export const storePicture = (picture: Picture) => Promise.all(picture.pages.map((page) => page.store()))
