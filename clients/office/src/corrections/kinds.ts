/** The records that can be corrected, by the first word of their paths. */
export type Kind =
  | 'complaints'
  | 'mediations'
  | 'meetings'
  | 'meeting-attendees'
  | 'notice-postings'
  | 'joint-meetings'
  | 'joint-decisions'
  | 'supervision-visits'
  | 'project-problems'
  | 'project-papers'
  | 'lift-hearings'
