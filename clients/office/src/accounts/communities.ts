import type { Area } from '../api/areas'

/** The code after the highest one of a street's communities. */
export function nextCommunityCode(street: string, areas: Area[]): string {
  const communities = areas.filter((area) => area.type === 'community' && area.code.startsWith(street))
  const last = Math.max(0, ...communities.map((area) => Number(area.code.slice(-3))))
  return street + (last < 999 ? String(last + 1).padStart(3, '0') : '')
}

const GROUPS = ['ABCDEFGHJKLMNPQRSTUVWXYZ', 'abcdefghjkmnpqrstuvwxyz', '23456789'] // none is read as another

/** A first password such as KXRT-mnqa-4729. */
export function newPassword(): string {
  const draw = (signs: string): string =>
    Array.from(crypto.getRandomValues(new Uint32Array(4)), (n) => signs[n % signs.length]).join('')
  return GROUPS.map(draw).join('-')
}
