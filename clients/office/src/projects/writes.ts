import { api, want, type Schema } from '../api/client'
import { CODES } from '../words'
import type { ProjectEdit } from './edit'
import { termsOf, type Terms } from './terms'

// The requests of which a project's forms are made. All but addPaper can be repeated, so a form sends that one last.

export type Project = Schema['StaffProjectBody']
type Paper = Schema['Post-staff-projects-id-papersRequest']
export type PaperKind = Paper['kind']

export type Deed = NonNullable<Project['allowed']>[number]

export const toParams = (project: Project) => ({ path: { id: project.id } })

export const allows = (project: Project, deed: Deed): boolean => !!project.allowed?.includes(deed)

export const loadProject = (id: string): Promise<Project> =>
  want(api.GET('/api/v1/staff/projects/{id}', { params: { path: { id } } }))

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

/** Sets days that are named as in a form, such as `actual_started`. An empty one is cleared. */
export async function setDates(edit: ProjectEdit, days: Record<string, string>): Promise<void> {
  const dates: Record<string, Record<string, string>> = {}
  for (const [field, day] of Object.entries(days)) {
    const [, kind, milestone] = /^(planned|actual)_(.+)$/.exec(field)!
    dates[milestone!] = { ...dates[milestone!], [kind!]: day }
  }
  const request = { params: toParams(edit.record), body: { dates } }
  edit.advance(await want(edit.PUT('/api/v1/staff/projects/{id}/dates', request)))
}

/** Stores a progress report, which sets the project's progress and, if it is given, its share paid. */
export async function addReport(
  edit: ProjectEdit,
  body: Schema['Post-staff-projects-id-reportsRequest'],
): Promise<void> {
  await want(edit.POST('/api/v1/staff/projects/{id}/reports', { params: toParams(edit.record), body }))
  const paid = body.paid_bp === undefined ? {} : { paid_bp: body.paid_bp, paid_given: true }
  edit.advance({ ...edit.record, works_done_bp: body.works_done_bp, ...paid })
}

/** Stores a paper; without a title it is named after its kind. */
export async function addPaper(project: Project, paper: Omit<Paper, 'title'> & { title?: string }): Promise<void> {
  const body = { ...paper, title: paper.title || CODES.project_paper[paper.kind]! }
  await want(api.POST('/api/v1/staff/projects/{id}/papers', { params: toParams(project), body }))
}
