import { CODES, toInput } from '../words'

// An action of the audit log is a subject and what was done with it: notices.write.publish.

export const subjectWords = (action: string) => CODES.audit_subject[action.split('.')[0]!] ?? action

/** What was done; a word may mean something else with one subject. */
export function deedWords(action: string): string {
  const parts = action.split('.')
  const verb = parts[parts.length - 1]!
  return CODES.audit_verb[parts[0] + '.' + verb] ?? CODES.audit_verb[verb] ?? action
}

/** 2026-12-21 09:30: a record is read years later. */
export const fullTime = (instant: string) => toInput(instant).replace('T', ' ')
