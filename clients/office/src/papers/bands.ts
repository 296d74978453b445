import type { Schema } from '../api/client'
import type { Page } from './pages'

/** A strip of a scan. Lengths are in points of the printed page. */
export interface Strip {
  image: { href: string; x: number; y: number; width: number; height: number }
  viewBox: string
  top: number
  height: number
  page: number // from 0
}

const A4 = { width: 595, height: 842 }
const near = (a: number, b: number, share: number) => Math.abs(a / b - 1) < share

/** Finds a band of the printed layout on the scans, by where their codes are. Pages must be in printed order. */
export function findStrips(layout: Schema['BallotPage'][], pages: Page[], name: string): Strip[] {
  return layout.flatMap((printed, page) => {
    const { url, place } = pages[page]!
    const { x, y, span, width, height } = place!
    // A scanner's page gives the exact scale; on a photograph only the small code does, so more is shown around.
    const byCode = printed.code_span / span
    const scanned = near(width * byCode, A4.width, 0.04) && near(height * byCode, A4.height, 0.04)
    const scale = scanned ? A4.height / height : byCode
    const image = {
      href: url,
      x: printed.code_x - x * scale,
      y: printed.code_y - y * scale,
      width: width * scale,
      height: height * scale,
    }
    // Home and owner are the first two lines beside the code; a poll's form has its home there in larger type.
    const codeTop = printed.code_y - printed.code_span * 0.75
    return [{ name: 'owner', top: codeTop - 5, bottom: codeTop + 52 }, ...printed.bands]
      .filter((band) => band.name === name)
      .map(({ top, bottom }) => {
        const margin = Math.abs(bottom - printed.code_y) * (scanned ? 0.02 : 0.09)
        const viewBox = [25, top - margin, A4.width - 50, bottom - top + 2 * margin].join(' ')
        return { image, viewBox, top, height: bottom - top, page }
      })
  })
}
