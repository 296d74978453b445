/** The forms on a project's page. */
export type Form = 'terms' | 'report' | 'paper' | 'acceptance' | 'milestones' | 'done' | 'fill'

/** The form that each do= of the page's address opens. The server names them in the links of steps and gaps. */
export const FORMS: Record<string, Form> = {
  works: 'terms', budget: 'terms', responsible: 'terms', contractor: 'terms',
  tendered: 'milestones', started: 'milestones', finished: 'milestones',
  budget_review: 'paper', tender: 'paper', acceptance_report: 'paper', handover_record: 'paper',
  accepted: 'acceptance', reported: 'acceptance', handover: 'acceptance',
  works_done: 'report', works_at_zero: 'done', fill_ledger: 'fill',
}

/** What a project's `allowed` must contain for each form. */
export const NEEDS: Record<Form, string> = {
  terms: 'edit', done: 'edit', fill: 'edit',
  report: 'report', milestones: 'set_dates', paper: 'add_paper', acceptance: 'accept',
}

/** The do= of a link to a form on a project's page; empty for any other link. */
export const findAsked = (link: string): string => /^\/projects\/\w+\?do=(\w+)$/.exec(link)?.[1] ?? ''
