import { setTimeout as sleep } from 'node:timers/promises'

/** Fetches, and waits out the demo's rate limit, which a fast machine exceeds while it sets a large scene. */
export async function fetchWithinLimit(url, options) {
  for (;;) {
    const answer = await fetch(url, options)
    if (answer.status !== 429 || (await answer.clone().json()).code !== 'rate_limited') return answer
    await sleep(1000 * Number(answer.headers.get('Retry-After')))
  }
}
