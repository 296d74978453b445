import { api, deleteOnLeaving } from '../api/client'
import { asRefusal, Refusal } from '../api/refusal'
import { wordingOf, type Draft } from '../motions/draft'
import { describeUnverifiable } from '../registry/unverifiable'
import { attachWishes } from '../surveys/wishes'
import { fullDay } from '../words'
import {
  byId,
  fillName,
  planByPage,
  retry,
  send,
  type Batch,
  type EstatePage,
  type Motion,
  type Plan,
  type Sample,
} from './batch'

export interface WillingnessForm {
  draft: Draft
  modelId: string // a vote to copy in place of the draft; empty for none
  hasQuestionnaire: boolean
}

export const asksWillingness = (m: Motion): boolean =>
  m.kind === 'willingness' && m.scope.type === 'estate' && !m.other_matter && !m.sealed_at && m.status !== 'cancelled'

/** Reading a draft also notes its version, which publishing then expects. */
const readDraft = (id: string): Promise<Motion> => send(() => api.GET('/api/v1/staff/motions/{id}', byId(id)))

function listDoubts({ way }: EstatePage): string[] {
  const said = way.willingness_agreement
  if (said?.outcome === 'passed') return [`${said.headline}，一般不用再征询`]
  if (way.ruled_out) return [way.ruled_out]
  return ['works', 'acceptance', 'evaluation', 'done'].includes(way.stage) ? ['这个小区的改造已经开工或完成'] : []
}

/** Drafts a willingness vote in each estate, so that the server can check it, and then publishes it. */
export function newWillingnessBatch(form: WillingnessForm): Batch {
  const ownDrafts = new Set<string>()
  const withQuestionnaire = new Set<string>()
  const unpublished = new Map<string, Motion>() // that passed the check

  async function createDraft(page: EstatePage): Promise<Motion> {
    if (form.modelId) {
      const body = { estate_ids: [page.estate.id] }
      const { items } = await send(() => api.POST('/api/v1/staff/motions/{id}/copies', { ...byId(form.modelId), body }))
      return readDraft(items[0]!.motion_id)
    }
    const { title, question = '', summary = '' } = form.draft
    const words = { title: fillName(title, page), question: fillName(question, page), summary: fillName(summary, page) }
    const body: Draft = {
      ...form.draft,
      ...words,
      text: wordingOf(words),
      scope: { type: 'estate', id: page.estate.id },
    }
    return send(() => api.POST('/api/v1/staff/motions', { body }))
  }

  async function publish(m: Motion): Promise<void> {
    if (form.hasQuestionnaire && ownDrafts.has(m.id) && !withQuestionnaire.has(m.id)) {
      await retry(() => attachWishes(m.id, { ...m, scope: { type: 'estate', id: m.scope.id } }))
      withQuestionnaire.add(m.id)
      await readDraft(m.id)
    }
    const params = { path: { id: m.id } }
    await send(() => api.POST('/api/v1/staff/motions/{id}/publish', { params }))
    ownDrafts.delete(m.id)
    unpublished.delete(m.id)
  }

  async function plan(page: EstatePage): Promise<Plan> {
    const earlier = page.motions.find(asksWillingness) // running ones come first
    if (earlier && earlier.status !== 'draft') return { note: `“${earlier.title}”已经发布，不重复发起` }
    const m = await (earlier ? readDraft(earlier.id) : createDraft(page))
    if (!earlier) ownDrafts.add(m.id)
    const found = await send(() => api.GET('/api/v1/staff/motions/{id}/preflight', byId(m.id)))
    if (found.missing.length) throw new Refusal(409, '', found.missing.map(({ message }) => message).join('；'))

    unpublished.set(m.id, m)
    const doubts = listDoubts(page)
    const warnings = [...doubts, ...found.warnings.map(({ message }) => message)]
    if (found.unverifiable_homes) warnings.push(describeUnverifiable(found.unverifiable_homes))
    if (!ownDrafts.has(m.id) && m.id !== form.modelId)
      warnings.unshift(`已有草稿“${m.title}”，按那份草稿的内容和日期发布`)
    const note = `${found.roll.heads} 户，${fullDay(m.closes_at)}截止，到${m.ballot_box}交表`
    return { note, warnings, isDoubtful: doubts.length > 0, run: () => publish(m) }
  }

  /** An earlier draft has its own words, so it is shown only where no estate gets the batch's. */
  async function loadSample(): Promise<Sample | undefined> {
    const drafts = [...unpublished.values()]
    const m = drafts.find(({ id }) => ownDrafts.has(id)) ?? drafts[0]
    if (!m) return undefined
    const params = { path: { id: m.id }, query: { notice: true } }
    const file = await send(() => api.GET('/api/v1/staff/motions/{id}/specimen.pdf', { params, parseAs: 'blob' }))
    return { label: m.scope.label + '的公告', file }
  }

  function abandon(): void {
    for (const id of ownDrafts) deleteOnLeaving('/api/v1/staff/motions/' + id)
  }

  async function cleanUp(): Promise<void> {
    unpublished.clear()
    for (const id of ownDrafts) {
      try {
        await send(() => api.DELETE('/api/v1/staff/motions/{id}', byId(id)))
      } catch (error) {
        if (![404, 409].includes(asRefusal(error).status)) throw error // else it was deleted or published meanwhile
      }
      ownDrafts.delete(id)
    }
  }

  return { plan: planByPage(plan), loadSample, cleanUp, abandon }
}
