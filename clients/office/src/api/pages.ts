type Send = (request: Request) => Promise<Response>
interface List {
  items: unknown[]
  total: number
}

const PAGE_SIZE = 200 // the most that the server returns

/** Requests every page of a list and answers as if they were one. A page that fails is the answer. */
export async function sendForAllPages(request: Request, send: Send): Promise<Response> {
  const url = new URL(request.url)
  url.searchParams.set('page_size', String(PAGE_SIZE))
  const items: unknown[] = []
  let tag: string | undefined // of the first page, which is the oldest
  for (let page = 1; ; page++) {
    url.searchParams.set('page', String(page))
    const answer = await send(new Request(url, { headers: request.headers }))
    if (!answer.ok) return answer
    const list = (await answer.json()) as List
    tag ??= answer.headers.get('ETag') ?? ''
    items.push(...list.items)
    if (list.items.length && items.length < list.total) continue
    return new Response(JSON.stringify({ ...list, items }), { headers: { ETag: tag } })
  }
}
