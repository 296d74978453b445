import { api } from '../api/client'
import { session } from '../api/session'
import { site } from '../system/site'

/** Whether the console offers to collect numbers. Without a mini-program WeChat confirms none. */
export const mayCollectNumbers = (): boolean =>
  !!session.member?.rights.includes('registry.edit') && !!site.value && !site.value.mini_program_unreleased

/** Requests the sheet for the doors. A building or a stairwell, given by its id, narrows it. */
export const loadPhoneSheet = (estateId: string, query: { building?: string; unit?: string } = {}) =>
  api.GET('/api/v1/staff/estates/{id}/phone-sheet.pdf', { params: { path: { id: estateId }, query }, parseAs: 'blob' })
