import type { LocationQuery } from 'vue-router'
import { allPages, api, want, type Schema } from '../api/client'
import type { Draft } from './draft'

/** The scheme that a new vote decides, with the words that the server proposes for it. */
export interface VotedScheme {
  id: string
  scope: Draft['scope']
  words: Pick<Draft, 'title' | 'question' | 'summary' | 'text'>
}

/** What the address of a new vote names. */
export interface Origin {
  estate: string
  scope: Draft['scope']
  place: string
  scheme?: VotedScheme
  /** The scheme's vote that exists already, and is opened instead. */
  motionId?: string
}

type Scheme = Pick<Schema['SchemeListBody'], 'id' | 'scope' | 'verdict'> & { suspended?: boolean }

const needsVote = (scheme: Scheme): boolean => !['pending', 'passed'].includes(scheme.verdict) && !scheme.suspended

export async function loadEstateName(id: string): Promise<string> {
  if (!id) return ''
  return (await want(api.GET('/api/v1/staff/estates/{id}/page', { params: { path: { id } } }))).estate.name
}

/** Returns the published scheme of a scope that waits for its vote, if there is exactly one. */
async function findWaitingScheme(estate_id: string, scope: Draft['scope']): Promise<Scheme | undefined> {
  const { items } = await want(allPages.GET('/api/v1/staff/schemes', { params: { query: { estate_id } } }))
  const shown = items.filter((s) => s.scope.id === scope.id && s.status !== 'withdrawn' && s.published_at)
  const waiting = shown.filter((s) => needsVote(s) && !s.motion_id)
  return waiting.length === 1 ? waiting[0] : undefined
}

async function loadWording(scheme: Scheme): Promise<VotedScheme> {
  const { id, scope } = scheme
  const words = await want(api.GET('/api/v1/staff/schemes/{id}/motion-wording', { params: { path: { id } } }))
  return { id, scope: { type: scope.type, id: scope.id }, words }
}

async function loadSchemeOrigin(id: string): Promise<Origin> {
  const scheme = await want(api.GET('/api/v1/staff/schemes/{id}', { params: { path: { id } } }))
  const origin = { estate: scheme.estate_id, scope: { type: scheme.scope.type, id: scheme.scope.id }, place: '' }
  if (scheme.motion_id) {
    const params = { path: { id: scheme.motion_id } }
    const isDraft = async (): Promise<boolean> =>
      (await want(api.GET('/api/v1/staff/motions/{id}', { params }))).status === 'draft'
    if (!needsVote(scheme) || (await isDraft())) return { ...origin, motionId: scheme.motion_id }
  }
  return { ...origin, scheme: await loadWording(scheme) }
}

async function loadPlaceName(estate: string, scope: Draft['scope']): Promise<string> {
  const name = await loadEstateName(estate)
  if (scope.type === 'estate') return name
  const params = { path: { id: estate } }
  const { items } = await want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params }))
  return name + (items.find((building) => building.id === scope.id)?.building ?? '')
}

/** Reads `estate`, `building`, `kind` and `scheme` of the address. It stores nothing. */
export async function loadOrigin(query: LocationQuery): Promise<Origin> {
  if (query.scheme) return loadSchemeOrigin(String(query.scheme))
  const estate = String(query.estate ?? '')
  const building = estate && String(query.building ?? '')
  const scope: Draft['scope'] = building ? { type: 'building', id: building } : { type: 'estate', id: estate }
  const [place, scheme] = await Promise.all([
    loadPlaceName(estate, scope),
    estate && !query.kind ? findWaitingScheme(estate, scope) : undefined,
  ])
  return { estate, scope, place, scheme: scheme && (await loadWording(scheme)) }
}
