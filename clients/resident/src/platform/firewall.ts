// What both clients do to get through a firewall, and to notice when one responds in the server's place.

/** OWN_HEADER is on every response of our server. */
export const OWN_HEADER = 'x-gongdi'

/** overrideMethod turns a PUT, PATCH or DELETE into a POST, because many firewalls pass only GET and POST. */
export function overrideMethod(method: string, url: string): { method: 'GET' | 'POST'; url: string } {
  if (method === 'GET' || method === 'POST') return { method, url }
  return { method: 'POST', url: `${url}${url.includes('?') ? '&' : '?'}_method=${method}` }
}

/** isProblem reports whether a body is a refusal by our server, or by our nginx, which does not send OWN_HEADER. */
export function isProblem(body: unknown): boolean {
  const { code, detail } = (body ?? {}) as Record<string, unknown>
  return typeof code === 'string' && /^[a-z][a-z0-9_]*$/.test(code) && typeof detail === 'string'
}
