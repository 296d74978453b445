import { api, want, type Schema } from '../api/client'

export type Line = Schema['ChecklistLineBody']

/** What a checklist belongs to; an assembly is among the motions. */
export type Owner = 'motions' | 'surveys'

type Tickable = Exclude<Line['code'], 'serve_homes' | 'resolve_doubts'>

export async function tick(
  id: string,
  code: Line['code'],
  body: { done: boolean; places?: number; file_ids?: string[] } = { done: true },
): Promise<void> {
  const params = { path: { id, code: code as Tickable } }
  await want(api.PUT('/api/v1/staff/checklists/{id}/{code}', { params, body }))
}

/** Returns the form that a link opens (?do=), or undefined if it leads to a page. */
export const formOf = (link: string): string | undefined => /\?do=(\w+)$/.exec(link)?.[1]
