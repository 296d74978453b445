// Finds homes by a typed door. The server reads the door, and says whether a home may be chosen without asking.
import { api, want } from '../api/client'

export interface FoundHomes {
  choices: { id: string; words: string }[]
  certainId?: string
  note: string // why no home is chosen
}

const MOST = 50

function explain(found: number, hasMore: boolean, list: string): string {
  if (!found) return `${list}中没有这个门牌。请核对，可写作 1-1-101 或 1栋1单元101。`
  if (hasMore) return `只列出前 ${MOST} 户，请写完整的门牌。`
  return found > 1 ? `有 ${found} 户可能相符，请选择。` : '门牌不完全相符，请核对后选择。'
}

/** Searches the owners' list; the ids are those of homes. */
export async function findHomes(q: string, estateId?: string): Promise<FoundHomes> {
  const query = { q, kind: 'home' as const, estate_id: estateId, page_size: MOST }
  const { items, more } = await want(api.GET('/api/v1/staff/search', { params: { query } }))
  return {
    choices: items.map((hit) => ({ id: hit.id, words: `${hit.detail} ${hit.label}` })),
    certainId: items.find((hit) => hit.certain)?.id,
    note: explain(items.length, more, '名册'),
  }
}

/** Searches the roll of a vote; the ids are those of voters. */
export async function findVoters(q: string, motionId: string): Promise<FoundHomes> {
  const params = { path: { id: motionId }, query: { q, page_size: MOST } }
  const { items, total } = await want(api.GET('/api/v1/staff/motions/{id}/voters', { params }))
  return {
    choices: items.map(({ voter_id, match, owners_masked }) => ({
      id: voter_id,
      words: `${match!.label}${match!.current_label ? `（现为 ${match!.current_label}）` : ''} ${owners_masked}`,
    })),
    certainId: items.find((voter) => voter.match!.certain)?.voter_id,
    note: explain(items.length, total > items.length, '本次的名册'),
  }
}
