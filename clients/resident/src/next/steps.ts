// Where each of the server's next steps is done. Their order and their words are the server's.
import type { Schema } from '../api/call'
import type { IconName } from '../parts/icons'

export type Step = Schema['ResidentNextStep']

const places: Record<string, { page: string; icon: IconName }> = {
  read_urgent: { page: 'notice/detail', icon: 'megaphone' },
  check_entry: { page: 'doubts/entered', icon: 'fileSearch' },
  settle_conflict: { page: 'motion/conflict', icon: 'vote' },
  vote: { page: 'motion/detail', icon: 'vote' },
  help_vote: { page: 'motion/detail', icon: 'vote' },
  consent: { page: 'lift/consent', icon: 'arrowUpDown' },
  sign: { page: 'lift/sign', icon: 'arrowUpDown' },
  pay: { page: 'lift/pay', icon: 'wallet' },
}

/** findPlace returns a step's page and icon. A step of a newer server leads to the message about it. */
export const findPlace = (step: Step): { page: string; icon: IconName } =>
  places[step.code] ?? { page: 'inbox/index', icon: 'bell' }

export const listParams = (step: Step): Record<string, string | undefined> => ({
  id: step.target_id,
  home: step.property_id,
})
