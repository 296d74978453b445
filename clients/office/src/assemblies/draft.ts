import { api, want, type Schema } from '../api/client'
import { newDraft } from '../motions/draft'
import { hasOptions } from './questions'
import { TEMPLATES, TOPICS, type TemplateName, type Topic, type TopicName } from './templates'

type Motion = Schema['StaffMotionBody']
type Body = Schema['StaffAssemblyDraftBody']
export type DraftOption = NonNullable<Body['motions'][number]['options']>[number] & { home?: string }

/** A question while it is edited. An empty text is stored as the question itself. */
export type DraftQuestion = Omit<Body['motions'][number], 'options'> & {
  key: string
  question: string
  options: DraftOption[]
}
export type AssemblyDraft = Omit<Body, 'motions'> & { motions: DraftQuestion[] }

/** A key for a new question, or the code of a new option. */
export const newCode = () => 'o' + crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36)

export function newQuestion(name: TopicName, place: string): DraftQuestion {
  const { words, subject, method, special, seats, purpose, options = [], question }: Topic = TOPICS[name]
  return {
    key: newCode(),
    kind: special ? 'special' : 'ordinary',
    subject,
    method,
    title: subject === 'other' && !purpose ? '其他事项' : words,
    question: question(place),
    text: '',
    options: options.map((option) => ({ ...option })),
    ...(seats && { seats, purpose, alternates: seats > 1 ? 2 : 0, order: 'heads_then_area', tie: 'revote' }),
  }
}

export function newAssembly(template: TemplateName, estate: string): AssemblyDraft {
  const { opens_at, closes_at, live_tally, paper_check, door_list } = newDraft()
  return {
    scope: { type: 'estate', id: estate },
    opens_at,
    closes_at,
    live_tally,
    paper_check,
    door_list,
    ...fromTemplate(template, ''),
  }
}

export const fromTemplate = (name: TemplateName, place: string) => ({
  title: place + TEMPLATES[name].title,
  motions: TEMPLATES[name].topics.map((topic) => newQuestion(topic, place)),
})

/** Puts the name of another place into the words that nobody has changed. */
export function movePlace(draft: AssemblyDraft, before: string, after: string) {
  const template = Object.values(TEMPLATES).find((t) => draft.title === before + t.title)
  if (template) draft.title = after + template.title
  for (const q of draft.motions) {
    const topic = Object.values<Topic>(TOPICS).find((t) => t.subject === q.subject && q.question === t.question(before))
    if (topic) q.question = topic.question(after)
  }
}

/** The questions of an assembly; a single motion is its own. */
export const questionsOf = (m: Motion) => (m.method === 'assembly' ? m.motions! : [m])

export function draftOf(m: Motion): AssemblyDraft {
  const { title, convener, ballot_box, opens_at, closes_at, live_tally, paper_check, include_uses } = m
  const agenda = m.motions?.map((q, i) => `${i + 1}. ${q.title}`).join('\n') // what the server writes where there is no text
  return {
    scope: { type: m.scope.type, id: m.scope.id },
    title,
    convener,
    ballot_box,
    opens_at,
    closes_at,
    live_tally,
    paper_check,
    include_uses,
    door_list: m.door_list,
    ...(m.demand_proof && { demand_proof: m.demand_proof }),
    ...(m.method === 'assembly' && { summary: m.summary, ...(m.text !== agenda && { text: m.text }) }),
    motions: questionsOf(m).map((q) => {
      const question = q.question || q.title
      return {
        id: q.id,
        key: q.id,
        kind: q.kind as DraftQuestion['kind'],
        subject: q.subject,
        method: q.method as DraftQuestion['method'],
        title: q.title,
        question,
        summary: q.summary,
        purpose: q.purpose,
        replaces: q.replaces,
        text: q.text === question ? '' : q.text,
        options: (q.options ?? []).map((option) => ({ ...option })),
        ...(q.method === 'election' && { seats: q.seats, alternates: q.alternates ?? 0, order: q.order, tie: q.tie }),
      }
    }),
  }
}

function optionBody({ code, label, detail, owner_id, property_id, consented, ref }: DraftOption) {
  return {
    code,
    label,
    detail,
    owner_id,
    property_id,
    consented,
    ...(ref && { ref: { type: ref.type, id: ref.id, version: ref.version } }),
  }
}

function questionBody(q: DraftQuestion) {
  const { kind, subject, method, title, question, summary, seats, alternates, order, tie } = q
  return {
    kind,
    subject,
    method,
    title,
    question,
    summary,
    seats,
    alternates,
    order,
    tie,
    replaces: q.replaces,
    purpose: q.purpose,
    text: q.text.trim() || question,
    ...(hasOptions(q) && { options: q.options.map(optionBody) }),
  }
}

/** What is stored of a draft: its id, whether it is a single motion, and the id of each question by its key. */
export interface Stored {
  id: string
  single: boolean
  questions: Record<string, string>
}

/** Gives each stored question the id and key that it has when the draft is opened again. */
export function nameQuestions(draft: AssemblyDraft, stored: Stored) {
  for (const q of draft.motions) {
    q.id = stored.questions[q.key]
    q.key = q.id ?? q.key
  }
}

/** Stores a draft, also one that still lacks options, and notes the ids. */
export async function storeDraft({ motions, ...shared }: AssemblyDraft, stored: Stored) {
  const params = { path: { id: stored.id } }
  if (stored.single) {
    const body = { ...shared, ...questionBody(motions[0]!), title: shared.title, unfinished: true }
    await want(api.PUT('/api/v1/staff/motions/{id}', { params, body }))
    return
  }
  const keys = motions.map((q) => q.key) // the list may change while the request is under way
  const body = {
    ...shared,
    unfinished: true,
    motions: motions.map((q) => ({ ...questionBody(q), id: stored.questions[q.key] })),
  }
  const assembly = await want(
    stored.id
      ? api.PUT('/api/v1/staff/assemblies/{id}', { params, body })
      : api.POST('/api/v1/staff/assemblies', { body }),
  )
  stored.id = assembly.id
  stored.questions = Object.fromEntries(keys.map((key, i) => [key, assembly.motions![i]!.id]))
}
