import { ref, shallowRef } from 'vue'
import type { Fields } from './edits'
import type { Send } from './origins'

// Each save, publication and review of a draft carries the ETag of what the clerk has on the screen.

const KINDS = 'motions|assemblies|notices|surveys|schemes|lift-plans|collections'
const DRAFT_PATH = new RegExp(`^/api/v1/staff/(${KINDS})(?:/(\\w+)(?:/(files|publish|review|revise))?)?$`)
const ID_SEGMENT = 5 // of /api/v1/staff/kind/id

type Body = Fields & { id: string; motions?: Body[] }
export interface SeenDraft {
  kind: string
  tag: string
  body: Body
  writing?: Promise<unknown>
}

const seen = new Map<string, SeenDraft>() // by its id, and by those of its questions

/** The drafts in open forms. Reading one again does not refill its form, and so does not count as seeing it. */
export const editedDrafts = new Set<() => string | undefined>()
/** The drafts in open forms that ask about a conflict. They are not saved or published until it is answered. */
export const conflictedDrafts = new Set<() => string | undefined>()
export const CONFLICT_OPEN = '有两份不同的内容，请先选择保留哪一份。'
/** The draft whose write was just refused. */
export const staleDraft = shallowRef<SeenDraft>()
/** Raised to load the page again. */
export const pageTurn = ref(0)

const refused = new WeakSet<SeenDraft>()
export const isStale = (id: string) => seen.has(id) && refused.has(seen.get(id)!)
export const versionOf = (id: string) => seen.get(id)?.tag
/** The draft as the server stores it under that version. */
export const seenBody = <T>(id: string) => seen.get(id)?.body as T | undefined

/** Keeps a draft's version in step with a write below it that the clerk has made from that same version. */
export function advanceDraft(path: string, from: string, to: string): void {
  const draft = seen.get(path.split('/')[ID_SEGMENT] ?? '')
  if (draft?.tag === from) draft.tag = to
}

function remember(draft: SeenDraft) {
  for (const { id } of [draft.body, ...(draft.body.motions ?? [])]) seen.set(id, draft)
}

/** Saving a vote leaves its attachments and questionnaire as they are, and does not answer with them. */
function replaceBody(draft: SeenDraft, saved: Body) {
  const before = [draft.body, ...(draft.body.motions ?? [])]
  draft.body = saved
  if (draft.kind !== 'motions' && draft.kind !== 'assemblies') return
  for (const part of [saved, ...(saved.motions ?? [])]) {
    const known = before.find(({ id }) => id === part.id)
    Object.assign(part, { file_ids: known?.file_ids, survey_id: known?.survey_id })
  }
}

/** Sends any request. A GET with `cache: 'reload'` only looks at a draft, and leaves its version as it was seen. */
export async function sendVersioned(request: Request, send: Send): Promise<Response> {
  const [, kind, id = '', verb] = DRAFT_PATH.exec(new URL(request.url).pathname) ?? []
  const isSubmitted = ['PUT', 'POST'].includes(request.method) && verb !== 'files'
  if (id && isSubmitted && Array.from(conflictedDrafts).some((conflicted) => conflicted() === id)) {
    return new Response(JSON.stringify({ detail: CONFLICT_OPEN }), { status: 409 })
  }
  const draft = seen.get(id)
  if (draft && request.method !== 'GET') {
    const next = () => write(draft, request, send, verb === 'files' ? id : '')
    const answer = Promise.resolve(draft.writing).then(next, next) // one's own writes must not overtake each other
    draft.writing = answer
    return answer
  }
  const answer = await send(request)
  const tag = answer.headers.get('ETag')
  if (!kind || verb || !tag || request.cache === 'reload') return answer
  const body = (await answer.clone().json()) as Body
  const isEdited = Array.from(editedDrafts).some((edited) => edited() === body.id)
  if (!isEdited && !body.assembly_id) remember({ kind, tag, body })
  return answer
}

async function write(draft: SeenDraft, request: Request, send: Send, filesOf: string): Promise<Response> {
  const files: unknown = filesOf && (await request.clone().json())
  request.headers.set('If-Match', draft.tag)
  const answer = await send(request)
  if (answer.status === 412) refused.add((staleDraft.value = draft))
  const tag = answer.headers.get('ETag')
  if (!tag) return answer
  draft.tag = tag
  refused.delete(draft)
  if (filesOf) Object.assign(draft.body.motions?.find((q) => q.id === filesOf) ?? draft.body, files)
  else if (request.method === 'PUT') replaceBody(draft, (await answer.clone().json()) as Body)
  if (seen.get(draft.body.id) === draft) remember(draft)
  return answer
}
