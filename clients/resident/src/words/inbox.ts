// Messages as rows, and the page to which each leads.
import type { Schema } from '../api/call'
import { inWechatBrowser } from '../platform/login'
import table from './messagepages.json'

export type Message = Schema['MessageBody']
export type Subject = Pick<Message, 'kind' | 'about'>
export interface Row {
  message: Message
  head: string
  detail: string // the rest of the text, where the page does not repeat it
  page?: string // none for a type of a newer server
  params: Record<string, string>
}

// A message's own page says what the message says. A type without one leads to a related page.
const { byKind, byType, related }: Record<string, Record<string, string | undefined>> = table
const DETAILED_KINDS = ['act_denied', 'doubt_decided', 'lift_organiser', 'payer_changed', 'roll_correction', 'roll_report', 'wall_collection']

export const findOwnPage = ({ kind, about }: Subject): string | undefined => byKind[kind] ?? byType[about.type]

/** hasPageOfKind reports whether a message leads to another page than the other messages about its thing. */
export const hasPageOfKind = ({ kind, about }: Subject): boolean => kind in byKind || about.type === 'doubt'

/** isAboutEntry reports whether a message is about what staff entered in one's name, or a doubt about that. */
export const isAboutEntry = ({ kind }: Subject): boolean =>
  kind.endsWith('_entered') || kind === 'act_denied' || kind === 'doubt_decided'

function findRelatedPage({ kind, about }: Subject): string | undefined {
  // Opening help/ask offers a new grant unless one stands, so no other message about a grant leads there.
  return kind === 'grant_accepted' && !inWechatBrowser ? 'help/ask' : related[about.type]
}

export function makeRow(message: Message): Row {
  const [head, ...rest] = message.text.split('\n')
  const ownPage = findOwnPage(message)
  const page = ownPage ?? findRelatedPage(message)
  const isDetailed = !ownPage || isAboutEntry(message) || DETAILED_KINDS.includes(message.kind)
  const params: Row['params'] = page === 'archive/list' ? { section: 'current' } : { id: message.about.id }
  return { message, head, detail: isDetailed ? rest.join('\n') : '', page, params }
}
