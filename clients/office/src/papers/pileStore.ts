import type { CodePlace } from './readCode'

// The scans that a clerk has yet to enter stay in this browser, so that a reload does not drop them.

/** A photographed or scanned page, upright where its code could be read. */
export interface Scan {
  blob: Blob
  code: string // what its QR code says; empty where none could be read
  place?: CodePlace
  source: string // the file and page that it came from
}

/** One paper of a pile. Once it is entered, only where it came from and whose it was remain. */
export interface StoredPaper {
  key: string
  staffId: string
  motionId: string
  storedAt: number
  position: number
  scans: Scan[]
  sources: string[]
  voterId?: string
}

const LIFETIME = 3 * 86_400_000

function transact<T>(work: (papers: IDBObjectStore) => T): Promise<T> {
  return new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open('gongdi.piles')
    opening.onupgradeneeded = () => opening.result.createObjectStore('papers', { keyPath: 'key' })
    opening.onsuccess = () => resolve(opening.result)
    opening.onerror = () => reject(opening.error)
  }).then(
    (db) =>
      new Promise((resolve, reject) => {
        const transaction = db.transaction('papers', 'readwrite')
        const result = work(transaction.objectStore('papers'))
        transaction.oncomplete = () => resolve(result)
        transaction.onabort = () => reject(transaction.error)
        db.close() // once the transaction ends
      }),
  )
}

export const writePapers = (put: StoredPaper[], removeKeys: string[] = []) =>
  transact((papers) => {
    removeKeys.forEach((key) => papers.delete(key))
    put.forEach((paper) => papers.put(paper))
  })

/** Deletes expired papers and those of anybody but one member of staff, and returns the rest in order. */
export async function prunePapers(staffId = ''): Promise<StoredPaper[]> {
  const all: StoredPaper[] = (await transact((papers) => papers.getAll())).result
  const stays = (paper: StoredPaper) => paper.staffId === staffId && paper.storedAt > Date.now() - LIFETIME
  await writePapers(
    [],
    all.filter((paper) => !stays(paper)).map((paper) => paper.key),
  )
  return all.filter(stays).sort((a, b) => a.position - b.position)
}
