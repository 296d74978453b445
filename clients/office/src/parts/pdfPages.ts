import { getDocument, PDFWorker, type PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { Refusal } from '../api/refusal'
import PdfWorker from './pdfWorker?worker'

/** One page of a PDF as a picture. */
export interface PdfPage {
  picture: Blob
  number: number // from 1
  total: number
  blank: boolean
  undecoded: boolean // some or all of it is missing from the picture
}

const INK_SAMPLE = 600 // pixels of the longer side at which a page is searched for ink
const LEAST_INK = 20 // dark pixels there; a tick or a signature has more

/** Renders a PDF page by page as JPEGs whose longer side has so many pixels. The library is large: import it late. */
export async function* renderPages(file: Blob, side: number): AsyncGenerator<PdfPage> {
  const port = new PdfWorker()
  const failed = new Promise<never>((_, reject) => port.addEventListener('error', reject))
  let failures = 0
  port.addEventListener('message', (message) => (failures += Number(reportsFailure(message.data))))
  const data = await file.arrayBuffer()
  const task = getDocument({ data, worker: PDFWorker.fromPort({ port }), isEvalSupported: false, stopAtErrors: true })
  try {
    const pdf = await Promise.race([task.promise, failed])
    for (let number = 1; number <= pdf.numPages; number++) {
      const page = await pdf.getPage(number)
      const before = failures
      const canvas = await drawPage(page, side)
      page.cleanup()
      const undecoded = failures > before
      const blank = !undecoded && isBlank(canvas)
      yield { picture: await toJpeg(canvas), number, total: pdf.numPages, blank, undecoded }
    }
  } finally {
    void task.destroy().finally(() => port.terminate())
  }
}

/** All pages of a PDF, one under the other, as one JPEG. */
export async function renderStrip(file: Blob): Promise<Blob> {
  const SIDE = 1754 // A4 at 150 dpi
  const MOST_PAGES = 9 // a canvas ends at 16,384 pixels in some browsers
  let strip: HTMLCanvasElement | undefined
  for await (const { picture, number, total } of renderPages(file, SIDE)) {
    if (total > MOST_PAGES)
      throw new Refusal(0, 'too_long', `共 ${total} 页，一张图片最多 ${MOST_PAGES} 页，请改发 PDF。`)
    const page = await createImageBitmap(picture)
    strip ??= newCanvas(page.width, page.height * total)
    strip.getContext('2d')!.drawImage(page, 0, page.height * (number - 1))
  }
  return toJpeg(strip!)
}

const STREAM_ERROR = 5 // of pdf.js's StreamKind

/** pdf.js renders a page without what it cannot decode, and reports success. Only its worker's messages tell. */
function reportsFailure({ stream, data }: { stream?: number; data?: unknown }): boolean {
  return stream === STREAM_ERROR || (Array.isArray(data) && data.at(-2) === 'Image' && data.at(-1) === null)
}

function newCanvas(width: number, height: number): HTMLCanvasElement {
  return Object.assign(document.createElement('canvas'), { width: Math.ceil(width), height: Math.ceil(height) })
}

async function drawPage(page: PDFPageProxy, side: number): Promise<HTMLCanvasElement> {
  const { width, height } = page.getViewport({ scale: 1 })
  const viewport = page.getViewport({ scale: side / Math.max(width, height) })
  const canvas = newCanvas(viewport.width, viewport.height)
  // For display it would wait for animation frames, which a tab in the background does not get.
  await page.render({ canvasContext: canvas.getContext('2d')!, viewport, intent: 'print' }).promise
  return canvas
}

function toJpeg(canvas: HTMLCanvasElement): Promise<Blob> {
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no picture of the page'))), 'image/jpeg', 0.85),
  )
}

function isBlank(page: HTMLCanvasElement): boolean {
  const scale = INK_SAMPLE / Math.max(page.width, page.height)
  const small = newCanvas(Math.floor(page.width * scale) || 1, Math.floor(page.height * scale) || 1)
  const context = small.getContext('2d')!
  context.drawImage(page, 0, 0, small.width, small.height)
  const { data } = context.getImageData(0, 0, small.width, small.height)
  let ink = 0
  for (let green = 1; green < data.length; green += 4) if (data[green]! < 190) ink++
  return ink < LEAST_INK
}
