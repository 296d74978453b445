import type { Section } from '../api/manual'
import actions from './actions.json'

export interface Action {
  name: string
  synonyms: string // everyday words, separated by spaces
  right: string // a code of model/rights.go
  address: string
  hint?: string // what to pick first at that address
}

const MOST = 5
const normalize = (text: string): string => text.toLowerCase().replace(/\s/g, '')

/** 3 for words that are a part of the name, 2 of a synonym, 1 for a phrase that has a term in it (怎么办过户). */
function rate(action: Action, words: string): number {
  const synonyms = action.synonyms.split(' ')
  if (normalize(action.name).includes(words)) return 3
  if (synonyms.some((synonym) => synonym.includes(words))) return 2
  const terms = [...normalize(action.name).replace(/^登记/, '').split('、'), ...synonyms]
  return Number(terms.some((term) => words.includes(term)))
}

/** The actions that somebody may do and that fit the words, the best first. */
export function findActions(words: string, rights: string[]): Action[] {
  const rating = (action: Action): number => rate(action, normalize(words))
  const found = (actions as Action[]).filter((action) => rights.includes(action.right) && rating(action) > 0)
  return found.sort((a, b) => rating(b) - rating(a)).slice(0, MOST)
}

/** The sections whose heading has the words, or the name of the action that they stand for. */
export function findSections(words: string, sections: Section[], action?: Action): Section[] {
  const terms = [words, action?.name.replace(/^登记/, '') ?? words].map(normalize)
  return sections.filter(({ heading }) => terms.some((term) => normalize(heading).includes(term))).slice(0, MOST)
}
