// What a willingness poll says beside its question.

interface Asked {
  kind: string
  question?: string
  summary?: string
}

export const isPoll = (vote: Asked): boolean => vote.kind === 'willingness'

export const COSTS_NOTHING = '这一票不花钱'

/** listPollNotes returns what stands before and after COSTS_NOTHING. A poll may ask about a lift or another matter. */
export function listPollNotes(vote: Asked): [string, string] {
  if (vote.question?.includes('改造')) return ['只问要不要改，', '出不出钱，看以后的方案，\n到时候另外问您。']
  return ['只问愿不愿意，', '也不算答应出钱。']
}

/** sayGist is a vote's summary, and of a poll that it costs nothing. */
export function sayGist(vote: Asked): string {
  if (!isPoll(vote)) return vote.summary ?? ''
  return `${vote.summary ?? ''}\n${listPollNotes(vote)[0]}${COSTS_NOTHING}。`.trim()
}

/** sayLater is what a poll says of paying later; empty for another vote. */
export const sayLater = (vote: Asked): string => (isPoll(vote) ? listPollNotes(vote)[1].replace('\n', '') : '')

/** sayAbout is both as one text. */
export const sayAbout = (vote?: Asked): string => (vote ? sayGist(vote) + sayLater(vote) : '')
