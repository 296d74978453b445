import type { Schema } from '../api/client'

export type Finding = Schema['WorkbookFinding']

/** Every kind of file that the server reads as a table. */
export const TABLE_FILES = '.xlsx,.xlsm,.xls,.et,.csv,.tsv,.txt,.htm,.html,.xml'

/** The body of a request that uploads a table. */
export function formOf(file: File) {
  const body = new FormData()
  body.append('file', file)
  return body as never
}

/** A copy in memory, so that what is stored is what was previewed, even if the file is saved again. */
export const snapshotOf = async (file: File) => new File([await file.arrayBuffer()], file.name)
