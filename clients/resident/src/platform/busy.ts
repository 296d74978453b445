// A busy server turns requests away before it acts on them. They are sent again after a pause, unseen.

/** Retry says for how long a request is sent again, and lets its sender follow. */
export interface Retry {
  patience: number // milliseconds
  /** isWanted is false once the request has been replaced, so that it cannot overtake its successor. */
  isWanted?: () => boolean
  /** paused is called at the start of each pause, with the function that ends it early. */
  paused?: (resume: () => void) => void
}

/** usualPause is the first pause, in milliseconds, where the server's Retry-After header cannot be read. */
export const usualPause = 3000
const longestPause = 10_000

/**
 * retryWhileBusy repeats an attempt for which `findPause` returns milliseconds, and returns the last result.
 * The pauses grow, and are partly random so that phones that were refused together do not return together.
 */
export async function retryWhileBusy<T>(
  attempt: () => Promise<T>,
  findPause: (result: T) => number | undefined,
  { patience, isWanted = () => true, paused }: Retry,
): Promise<T> {
  const deadline = Date.now() + patience
  for (let factor = 1; ; factor *= 2) {
    const result = await attempt()
    const asked = findPause(result)
    if (asked === undefined) return result
    const pause = Math.max(asked, Math.min(asked * factor, longestPause)) * (1 + Math.random())
    if (Date.now() + pause > deadline) return result
    await new Promise<void>((resume) => {
      setTimeout(resume, pause)
      paused?.(resume)
    })
    if (!isWanted()) return result
  }
}

/** retryDownload is retryWhileBusy for a file, of whose refusal only the status is read. */
export function retryDownload<T>(attempt: () => Promise<T>, statusOf: (result: T) => number): Promise<T> {
  const findPause = (result: T) => ([429, 503].includes(statusOf(result)) ? usualPause : undefined)
  return retryWhileBusy(attempt, findPause, { patience: 45_000 }) // well within the life of the file's link
}
