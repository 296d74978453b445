import { ParseSpeeds, PDFDocument } from '@cantoo/pdf-lib'

export interface Part {
  file: Blob
  copies: number
}

/** Puts the pages of some PDF files into one, unchanged. The library is large, so import this file on demand. */
export async function joinPdfs(parts: Part[], title: string): Promise<Blob> {
  const joined = await PDFDocument.create({ updateMetadata: false })
  joined.setTitle(title)
  for (const { file, copies } of parts) {
    const part = await PDFDocument.load(await file.arrayBuffer(), {
      parseSpeed: ParseSpeeds.Fastest,
      throwOnInvalidObject: true,
    })
    const pages = Array.from({ length: copies }, () => part.getPageIndices()).flat() // copies share their font
    for (const page of await joined.copyPages(part, pages)) joined.addPage(page)
  }
  // The library would pause by timers, which a tab in the background gets only once a second.
  const bytes = await joined.save({ useObjectStreams: false, objectsPerTick: Infinity })
  return new Blob([bytes as BlobPart], { type: 'application/pdf' })
}
