export interface Problem {
  code?: string
  detail?: string
  errors?: { location: string; message: string }[] | null
}

/** The code of a save that a colleague has overtaken. The form's ConflictNote explains it. */
export const MERGED = 'merged'

/** What the server refused, or that it was not reached, in words for the person. */
export class Refusal extends Error {
  constructor(
    readonly status: number, // 0: no answer came
    readonly code: string,
    detail: string,
    readonly retryAfter = 0, // seconds
    readonly problem: Problem = {}, // whole, for members that belong to one code
  ) {
    super(detail)
  }

  /** The server's word on one field, named as in the body that was sent. */
  fieldError(name: string): string | undefined {
    return this.problem.errors?.find((e) => e.location.replace(/^body\./, '') === name)?.message
  }
}

export function refusalOf(response: Response, problem: Problem = {}): Refusal {
  const wait = Number(response.headers.get('Retry-After')) || 0
  const words = problem.detail || '操作失败，请稍后重试。您填写的内容还在。'
  return new Refusal(response.status, problem.code ?? '', words, wait, problem)
}

export function asRefusal(error: unknown): Refusal {
  if (error instanceof Refusal) return error
  console.error(error) // a mistake of this program
  return new Refusal(0, 'unexpected', '操作失败，请刷新页面后重试。')
}
