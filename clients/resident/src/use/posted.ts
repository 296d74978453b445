// The open votes that anybody sees at a stairwell's code, for somebody whose request there has not been passed.
import { call, Refused, type Schema } from '../api/call'
import { listOpenRequests, type Binding } from './request'

export type PostedVote = Schema['PublicCodeBody']['motions'][number]

const sceneOf = (home: Binding): string => (home.unit_id ? 'u:' + home.unit_id : 'b:' + home.building_id)

/** listScenes leaves out a stairwell in which she has a verified home too. */
function listScenes(homes: Binding[]): string[] {
  const verified = homes.filter((home) => home.status === 'verified').map(sceneOf)
  const requests = listOpenRequests(homes).filter((request) => !request.sold)
  return [...new Set(requests.map(sceneOf))].filter((scene) => !verified.includes(scene))
}

async function loadScene(scene: string): Promise<PostedVote[]> {
  try {
    return (await call('get', '/api/v1/public/codes/{scene}', { path: { scene } })).motions
  } catch (e) {
    if (e instanceof Refused && e.code === 'not_found') return [] // the place was taken off the list
    throw e
  }
}

const dropRepeated = <T extends { id: string }>(items: T[]): T[] =>
  items.filter((item, i) => items.findIndex((other) => other.id === item.id) === i)

/** loadPostedVotes sends no request for somebody whose homes are all verified. */
export async function loadPostedVotes(homes: Binding[]): Promise<PostedVote[]> {
  return dropRepeated((await Promise.all(listScenes(homes).map(loadScene))).flatMap((votes) => votes))
}
