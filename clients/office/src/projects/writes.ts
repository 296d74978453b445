import { api, want, type Schema } from '../api/client'
import { CODES } from '../words'
import type { ProjectEdit } from './edit'
import { termsOf, type Terms } from './terms'

// The writes of which a step's form is made. All but addPaper can be repeated, so a form sends that one last.

export type Project = Schema['StaffProjectBody']
type Paper = Schema['Post-staff-projects-id-papersRequest']
export type PaperKind = Paper['kind']

const toParams = (project: Project) => ({ path: { id: project.id } })

export const hasGap = (project: Project, code: string): boolean =>
  !!project.steps?.some((step) => [...step.missing, ...(step.optional ?? [])].some((gap) => gap.code === code))

/** Changes some terms, and leaves the others as the edit's version has them. */
export async function changeTerms(edit: ProjectEdit, changes: Partial<Terms>): Promise<void> {
  const body = { ...termsOf(edit.record), ...changes }
  edit.advance(await want(edit.PUT('/api/v1/staff/projects/{id}', { params: toParams(edit.record), body })))
}

/** What is planned of a line of works. Its quantity done is needed only if one was planned. */
export const describePlan = (work: Project['works'][number]): string =>
  work.quantity_hundredths ? `计划 ${work.quantity_hundredths / 100} ${work.unit}` : `${work.unit || '数量'}，选填`

/** A typed percentage in hundredths; undefined for an empty field. */
export const toBasisPoints = (percent: number | ''): number | undefined =>
  percent === '' ? undefined : Math.round(percent * 100)

export async function setActualDay(edit: ProjectEdit, milestone: string, day: string): Promise<void> {
  const body = { dates: { [milestone]: { actual: day } } }
  edit.advance(await want(edit.PUT('/api/v1/staff/projects/{id}/dates', { params: toParams(edit.record), body })))
}

/** Stores a paper; without a title it is named after its kind. */
export async function addPaper(project: Project, paper: Omit<Paper, 'title'> & { title?: string }): Promise<void> {
  const body = { ...paper, title: paper.title || CODES.project_paper[paper.kind]! }
  await want(api.POST('/api/v1/staff/projects/{id}/papers', { params: toParams(project), body }))
}
