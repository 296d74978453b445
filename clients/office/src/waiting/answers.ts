import type { Schema } from '../api/client'
import { session } from '../api/session'

export type Answer = Schema['WaitingRow']

export const ACCEPTED = '手机作答，社区核对'

export const mayDecideAnswers = (): boolean => !!session.member?.rights.includes('bindings.decide')

/** Is the same for the answers that claim one home in one poll or survey. */
export const claimOf = (answer: Answer): string => `${answer.motion_id ?? answer.survey_id} ${answer.property_id}`

export const countHomes = (answers: Answer[]): number => new Set(answers.map(claimOf)).size

export const nameAnswer = (answer: Answer): string => `${answer.estate} ${answer.label} ${answer.name}`
