/** The forms on a project's page. */
export type Form = keyof typeof NEEDS

/** What a project's `allowed` must contain for each form. */
export const NEEDS = {
  terms: 'edit', done: 'edit', fill: 'edit', responsible: 'edit', contractor: 'edit',
  report: 'report', milestones: 'set_dates', start: 'set_dates', finish: 'set_dates',
  paper: 'add_paper', tender: 'add_paper', acceptance: 'accept', complete: 'complete',
}

/** The form that each do= of the page's address opens. The server names them in the links of steps and gaps. */
export const FORMS: Record<string, Form> = {
  works: 'terms', budget: 'terms', responsible: 'responsible', fill_ledger: 'fill',
  tender: 'tender', tendered: 'tender', contractor: 'contractor', started: 'start', finished: 'finish',
  budget_review: 'paper', acceptance_report: 'paper', handover_record: 'paper',
  accepted: 'acceptance', reported: 'acceptance', handover: 'acceptance',
  works_done: 'report', works_at_zero: 'done', quantities: 'done', complete_step: 'complete',
}

/** The do= of a link to a form on a project's page; empty for any other link. */
export const findAsked = (link: string): string => /^\/projects\/\w+\?do=(\w+)$/.exec(link)?.[1] ?? ''
