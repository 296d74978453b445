import type { FinderPoints } from 'qr/decode.js'

// Longest sides in pixels: the first is enough for a code of a tenth of the sheet, and
// quick on an old computer; the others are for a grainy picture, and one taken from afar.
const SIDES = [1600, 1000, 3200]

/** Where a code is on the upright picture, in pixels of a picture of this width and height. */
export interface CodePlace {
  x: number // its centre
  y: number
  span: number // between two neighbouring finder patterns
  width: number
  height: number
}

/** Returns the clockwise quarter turns that set a picture upright, and where its code is then. */
function placeCode({ tl, tr, bl }: FinderPoints, { width, height }: ImageData) {
  const turns = (4 - Math.round(Math.atan2(tr.y - tl.y, tr.x - tl.x) / (Math.PI / 2))) % 4
  const span = Math.hypot(tr.x - bl.x, tr.y - bl.y) / Math.SQRT2
  let place = { x: (tr.x + bl.x) / 2, y: (tr.y + bl.y) / 2, span, width, height }
  for (let i = 0; i < turns; i++) place = { x: place.height - place.y, y: place.x, span, width: place.height, height: place.width }
  return { turns, place }
}

/** Decodes the paper's own code. The one for voting by phone holds an address: it is painted over and passed by. */
async function findPaperCode(pixels: ImageData) {
  const { default: decodeQR } = await import('qr/decode.js')
  for (let tries = 0; tries < 2; tries++) {
    let points: FinderPoints | undefined
    const code = decodeQR(pixels, { effort: Infinity, timeLimit: 1000, pointsOnDetect: (found) => (points = found) })
    if (!code.includes(':')) return { code, ...placeCode(points!, pixels) }
    paintWhite(pixels, points!.boundingBox)
  }
  throw new Error('no code of a paper')
}

function paintWhite({ data, width }: ImageData, box: FinderPoints['boundingBox']) {
  const [from, to] = [Math.max(0, Math.floor(box.x)), Math.min(width, Math.ceil(box.x + box.width))]
  for (let y = Math.max(0, Math.floor(box.y)); y < box.y + box.height; y++)
    data.fill(255, 4 * (y * width + from), 4 * (y * width + to))
}

/** Reads the paper's own QR code on a picture; empty when there is none to be read. */
export async function readCode(picture: Blob): Promise<{ code: string; turns?: number; place?: CodePlace }> {
  for (const side of SIDES) {
    try {
      return await findPaperCode(await readPixels(picture, side))
    } catch {
      // the next size
    }
  }
  return { code: '' } // the clerk types it
}

async function readPixels(picture: Blob, side: number): Promise<ImageData> {
  const image = await createImageBitmap(picture)
  const scale = Math.min(1, side / Math.max(image.width, image.height))
  const width = Math.round(image.width * scale)
  const height = Math.round(image.height * scale)
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d')!
  context.drawImage(image, 0, 0, width, height)
  image.close()
  return context.getImageData(0, 0, width, height)
}
