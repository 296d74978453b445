// The office's API without a browser, to set a scene.
import { BASE } from '../browser.mjs'
import { fetchWithinLimit } from '../fetch.mjs'

/** Logs in as the demo's account of a role and gives the token. */
export async function logIn(role) {
  const { staff } = await (await fetch(BASE + '/_demo/logins')).json()
  const { username, password } = staff.find((account) => account.role === role)
  return (await call('', 'POST', '/session', { username, password })).token
}

/** Calls the API: the answer's JSON, or the bytes of a file. */
export async function call(token, method, path, body) {
  const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: 'Bearer ' + token }) }
  const request = { method, headers, body: body && JSON.stringify(body) }
  const answer = await fetchWithinLimit(BASE + '/api/v1/staff' + path, request)
  if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`)
  return answer.headers.get('Content-Type')?.includes('json') ? answer.json() : answer.arrayBuffer()
}

/** Tries to bind a home with a wrong document number, as somebody else's phone. */
export async function guess(person, property_id, times) {
  const ask = async (method, path, body, token) => {
    const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: 'Bearer ' + token }) }
    const answer = await fetch(BASE + path, { method, headers, body: body && JSON.stringify(body) })
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`)
    return answer.json()
  }
  const { code } = await ask('POST', '/_standin/codes', { openid: person })
  const { token } = await ask('POST', '/api/v1/auth/wechat', { code })
  const { version } = await ask('GET', '/api/v1/public/privacy')
  const body = { property_id, name: '测试人', id_last6: '00000X', relation: 'owner', privacy_version: version }
  for (let n = 0; n < times; n++) await ask('POST', '/api/v1/me/bindings', body, token)
}

/** Has the county show the assessment's ranks and points, which the demo hides. */
export async function showRanks() {
  const admin = await logIn('admin')
  const { policy_title, policy_number, built_until } = await call(admin, 'GET', '/county')
  await call(admin, 'PUT', '/county', { policy_title, policy_number, built_until, hide_ranks: false })
}
