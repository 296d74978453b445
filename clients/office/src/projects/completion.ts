import { api, want, type Schema } from '../api/client'

export type Completion = Schema['ProjectsCompletion']

/** Completes a step; the server refuses it if anything is missing. */
export async function completeStep(id: string, step: Completion['step'], passReason?: string): Promise<void> {
  const params = { path: { id, step } }
  await want(
    api.POST('/api/v1/staff/projects/{id}/steps/{step}/complete', { params, body: { pass_reason: passReason } }),
  )
}

/** What the caller could complete in the project that an estate's way follows. */
export async function loadCompletion(estateId: string): Promise<Completion | undefined> {
  const way = await want(api.GET('/api/v1/staff/estates/{id}/way', { params: { path: { id: estateId } } }))
  if (!way.project_id) return undefined
  return (await want(api.GET('/api/v1/staff/projects/{id}', { params: { path: { id: way.project_id } } }))).completion
}
