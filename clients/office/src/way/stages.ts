import { CODES } from '../words'

/** The stages of estates or of lifts: those along the way, in their order, and the words for all. */
export interface Stages {
  along: string[]
  words: Record<string, string>
}

function newStages(words: Record<string, string>): Stages {
  const aside = ['not_started', 'done', 'stopped', 'not_eligible', 'given_up']
  return { along: Object.keys(words).filter((stage) => !aside.includes(stage)), words }
}

export const ESTATE_STAGES = newStages(CODES.estate_stage)
// One lift's last stage has the label that the server gives it; this one names both in a filter.
export const LIFT_STAGES = newStages({ ...CODES.lift_stage, done: '已结算或完成' })

/** The index of a stage along the way: their number when all are done, and -1 for one that is not on it. */
export const indexOfStage = ({ along }: Stages, stage: string): number =>
  stage === 'done' ? along.length : along.indexOf(stage)
