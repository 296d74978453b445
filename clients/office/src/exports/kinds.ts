import type { Schema } from '../api/client'

export type Kind = Schema['StaffExportBody']['kind']

/** What can be exported: whose right it takes, and what it is of. */
export const KINDS: Record<Kind, { right: string; of?: 'estate' | 'motion' | 'survey' }> = {
  roster: { right: 'registry.read', of: 'estate' },
  estate_file: { right: 'dossier.export', of: 'estate' },
  voters: { right: 'voters.read', of: 'motion' },
  complaints: { right: 'complaints.conduct' },
  ledger: { right: 'funds.read' },
  survey: { right: 'surveys.export', of: 'survey' },
}
