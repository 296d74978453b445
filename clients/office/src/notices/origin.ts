import type { LocationQuery } from 'vue-router'
import { loadAudience, loadEstateAudience } from './audience'
import type { NoticeDraft } from './kinds'
import { liftNotice } from './liftNotice'
import { resultNotice } from './resultNotice'
import { schemeNotice } from './schemeNotice'

/** What a new notice is filled with: the vote, scheme, lift plan, building or estate that its address names. Stores nothing. */
export async function loadOrigin({
  motion,
  scheme,
  lift,
  estate,
  building,
}: LocationQuery): Promise<Partial<NoticeDraft>> {
  if (motion) return resultNotice(String(motion))
  if (scheme) return schemeNotice(String(scheme))
  if (lift) return liftNotice(String(lift))
  if (building) return { audience: await loadAudience('building', String(building)) }
  return estate ? { audience: await loadEstateAudience(String(estate)) } : {}
}
