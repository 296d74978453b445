// What a screen asks the server for.

/** tooManyCalls says what fills a screen in more than so many calls, or once per row; nothing when all is well. */
export function tooManyCalls(calls, most = 3) {
  const asked = calls.filter((c) => c.startsWith('GET /api/')).map((c) => c.replace(/\?.*/, '').replace(/[0-9a-z]{26}/g, '{id}'))
  const perRow = asked.some((c) => asked.filter((o) => o === c).length > 2)
  return asked.length > most || perRow ? [`${asked.length} calls: ${asked.join(', ')}`] : []
}

/** OURS marks a made-up response as the server's; the clients take any other for a firewall's page. */
export const OURS = { headers: { 'X-Gongdi': '1' } }

/** Returns the method that a browser's request stands for: the clients send PUT, PATCH and DELETE as POST. */
export const methodOf = (request) => new URL(request.url()).searchParams.get('_method') ?? request.method()
