// Requests for a home that have to wait.
import { ask, login, makePerson, office } from './world.mjs'

/** Returns a new WeChat user with a pending request for a home, and with the number that WeChat confirms. */
export async function applyFor(home, fields = {}, phone = '') {
  const openid = makePerson()
  const token = await login(openid)
  const { version } = await ask('GET', '/public/privacy')
  const body = { property_id: home, name: '周测试', relation: 'tenant', privacy_version: version, ...fields }
  if (phone) body.phone_code = (await ask('POST', '/_standin/phone-codes', { openid, phone })).code
  const { id } = await ask('POST', '/me/bindings', body, token)
  return { openid, token, id }
}

export const refuseRequest = async (id, reason) =>
  ask('POST', `/staff/bindings/${id}/reject`, { reason }, await office())
