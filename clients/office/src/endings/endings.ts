import { ref } from 'vue'
import type { Schema } from '../api/client'

export type Ending = Schema['StaffEndingBody']

/** What a dry run answers. */
export type Preview = { consequences?: string[]; needs_second?: boolean }

/** The fields that every ending's form has. */
export type EndingFields = { reason: string; on?: string; file_ids?: string[] }

/** Raise it after recording an ending: every list of endings then loads again. */
export const endingsVersion = ref(0)

const PAGES: Record<string, string> = { property: 'homes', estate: 'estates', motion: 'motions', project: 'projects' }

export const pageOf = (ending: Ending): string =>
  PAGES[ending.page_type] ? `/${PAGES[ending.page_type]}/${ending.page_id}` : '/accounts'
