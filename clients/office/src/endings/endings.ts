import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'

export type Ending = Schema['StaffEndingBody']

/** What a dry run answers. */
export type Preview = { consequences?: string[]; needs_second?: boolean }

/** The fields that every ending's form has. */
export type EndingFields = { reason: string; on?: string; file_ids?: string[] }

/** Raise it after recording an ending: every list of endings and doubts then loads again. */
export const endingsVersion = ref(0)

export function confirmEnding(id: string, { reason }: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id }, query: { dry_run } }
  return want(api.POST('/api/v1/staff/endings/{id}/confirm', { params, body: { reason } }))
}

export async function declineEnding(id: string, reason: string): Promise<void> {
  await want(api.POST('/api/v1/staff/endings/{id}/decline', { params: { path: { id } }, body: { reason } }))
  endingsVersion.value++
}

const PAGES: Record<string, string> = { property: 'homes', estate: 'estates', motion: 'motions', project: 'projects' }

export const pageOf = (ending: Ending): string =>
  PAGES[ending.page_type] ? `/${PAGES[ending.page_type]}/${ending.page_id}` : '/accounts'
