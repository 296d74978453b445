// What a willingness poll says beside its question, on the phone and in the console's preview of it.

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

/** sayAbout is a vote's summary, and of a poll that it costs nothing, as one text. */
export function sayAbout(vote?: Asked): string {
  if (!vote || !isPoll(vote)) return vote?.summary ?? ''
  const [before, after] = listPollNotes(vote)
  return `${vote.summary ?? ''}\n${before}${COSTS_NOTHING}。${after.replace('\n', '')}`.trim()
}
