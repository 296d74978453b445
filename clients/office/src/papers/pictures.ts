import { bareCode } from './choices'
import { readPage, releasePages, type Page } from './pages'

/** The pages of one paper on its way to being entered. */
export interface Picture {
  code: string // what its QR code says; empty where none could be read
  pages: Page[]
}

/** What was made of the chosen files. */
export interface Pile {
  pictures: Picture[]
  blank: number // pages of a PDF that were left out
  unreadable: string[] // files that are no picture or no sound PDF, and pages that could not be decoded
}

export interface PileProgress {
  label: string
  done: number
  total: number
}

export const MOST_PAGES = 20 // of one paper, as the server takes them
export const SCAN_SIDE = 2000 // pixels: A4 at 170 dpi

/** Makes a paper of one page, with the code that can be read on it. */
export async function takePicture(picture: Blob, source = ''): Promise<Picture> {
  const page = await readPage(picture, source)
  return { code: page.code, pages: [page] }
}

/** Adds a page to the paper with its code. One without a code stays by itself: only the clerk can say whose it is. */
async function sortIn(pictures: Picture[], picture: Blob, source: string) {
  const { code, pages } = await takePicture(picture, source)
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
    const source = [file.name, file.size, file.lastModified].join('/')
    if (file.type.startsWith('image/')) {
      await sortIn(pile.pictures, file, source)
      continue
    }
    try {
      const { renderPages } = await import('../parts/pdfPages')
      for await (const { picture, number, total, blank, undecoded } of renderPages(file, SCAN_SIDE)) {
        if (stopped()) break
        report({ label: `正在识别 ${file.name} 第 ${number} 页，共 ${total} 页`, done: number, total })
        if (undecoded) pile.unreadable.push(`${file.name} 第 ${number} 页`)
        else if (blank) pile.blank++
        else await sortIn(pile.pictures, picture, `${source}/${number}`)
      }
    } catch {
      pile.unreadable.push(file.name) // the screen names it
    }
  }
  return pile
}

export function releasePictures(pictures: Picture[]) {
  releasePages(pictures.flatMap((picture) => picture.pages))
}

/** Uploads the pages of a paper in turn, since the server lists them by their arrival, and returns their ids. */
export async function storePicture(picture: Picture) {
  const ids: string[] = []
  for (const page of picture.pages) ids.push(await page.store())
  return ids
}
