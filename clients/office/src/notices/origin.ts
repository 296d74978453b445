import type { LocationQuery } from 'vue-router'
import { loadAudience, loadEstateAudience } from './audience'
import type { NoticeDraft } from './kinds'
import { liftNotice } from './liftNotice'
import { schemeNotice } from './schemeNotice'

/** What a new notice is filled with: the scheme, lift plan, building or estate that its address names. Stores nothing. */
export async function loadOrigin({ scheme, lift, estate, building }: LocationQuery): Promise<Partial<NoticeDraft>> {
  if (scheme) return schemeNotice(String(scheme))
  if (lift) return liftNotice(String(lift))
  if (building) return { audience: await loadAudience('building', String(building)) }
  return estate ? { audience: await loadEstateAudience(String(estate)) } : {}
}
