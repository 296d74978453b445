import type { Schema } from '../api/client'

type Correction = Schema['RegistryOwnerCorrection']

export const TRANSFER_CAUSES = { sale: '买卖', inheritance: '继承', gift: '赠与' }

/** One owner in a form. What is stored is only known masked, so an empty field leaves it as it is. */
export interface OwnerRow {
  id: string
  label: string // the stored name, masked
  name: string
  document: string
  document_kind: string
  phone: string
  share: string
  removed: boolean
}

export const blankOwner = (): OwnerRow => ({
  id: '',
  label: '',
  name: '',
  document: '',
  document_kind: '',
  phone: '',
  share: '',
  removed: false,
})

export const rowsOf = (home: Schema['StaffSheetBody']): OwnerRow[] =>
  home.owners.map((o) => ({ ...blankOwner(), id: o.id, label: o.name_masked, share: o.share }))

/** The owners as the server takes them. An emptied share is removed. */
export const ownersOf = (rows: OwnerRow[]): Correction[] =>
  rows
    .filter((row) => !row.removed)
    .map((row) => ({
      id: row.id || undefined,
      name: row.name.trim() || undefined,
      document: row.document.trim() || undefined,
      document_kind: (row.document_kind || undefined) as Correction['document_kind'],
      phone: row.phone.trim() || undefined,
      share: row.share.trim(),
    }))
