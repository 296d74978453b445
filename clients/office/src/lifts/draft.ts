// What a plan's form proposes, asks and folds away.
import type { Schema } from '../api/client'
import { isSame } from '../drafts/edits'
import { copyOf, formOf, termsOf, usesFloors, type Form, type Plan, type Sharing, type Terms } from './terms'

export type Stairwell = Schema['StaffOfficeIntentsBody']
export type Trial = NonNullable<Stairwell['trial']>

/** A table of floor coefficients or percentages that the form offers by name. */
export interface Table {
  name: string
  sharing: Sharing
}

const NUMERALS = '一二三四五六七八九十'

/** Returns the first of 方案一, 方案二 and so on with which none of a stairwell's titles begins. */
export function proposeTitle(titles: string[]): string {
  const names = Array.from(NUMERALS, (numeral) => '方案' + numeral)
  return names.find((name) => !titles.some((title) => title.startsWith(name))) ?? `方案 ${titles.length + 1}`
}

/** Returns the fields that the organiser's trial fills in; without a trial, the same fields empty. */
export function readTrial(trial?: Trial): Pick<Form, 'cost_fen' | 'subsidy' | 'sharing' | 'isSharingChosen'> {
  return {
    cost_fen: trial?.cost_fen ?? 0,
    subsidy: { mode: 'fixed', amount_fen: trial?.subsidy_fen ?? 0 },
    sharing: trial ? copyOf(trial.sharing) : { mode: 'equal' },
    isSharingChosen: !!trial,
  }
}

export function hasSubsidy({ subsidy }: Terms): boolean {
  if (subsidy?.mode === 'percent') return !!subsidy.percent_bp
  return subsidy?.mode === 'fixed' && !!subsidy.amount_fen
}

/** Returns the terms without those that can change while signatures stay valid: wording, and who joins later. */
function stripWording(terms: Terms) {
  return { ...terms, title: '', households: [], cost_items: terms.cost_items?.map((item) => item.amount_fen) }
}

/** Whether the form must say who advances the subsidy. A stored plan that does not say may keep its silence. */
export function needsAdvancer(terms: Terms, stored?: Plan): boolean {
  if (!hasSubsidy(terms)) return false
  if (!stored || stored.advanced_by) return true
  return !isSame(stripWording({ ...terms, advanced_by: undefined }), stripWording(termsOf(formOf(stored))))
}

/** Whether a stored plan has a term that only 更多设置 shows. Its title and its rounding do not count. */
export function usesMoreSettings(plan: Plan, tables: Table[]): boolean {
  const { size, drawings, supplier } = plan.works ?? {}
  const pays = (id: string) => plan.shares.some((share) => share.property_id === id && share.share_fen)
  const hasOwnTerms = plan.households?.some((h) => {
    const isCompensatedPayer = h.compensation_fen && pays(h.property_id)
    return isCompensatedPayer || h.joins === false || h.coefficient !== undefined || h.fixed_fen || h.occupied
  })
  const hasOwnTable = usesFloors(plan.sharing) && !tables.some((table) => isSame(table.sharing, plan.sharing))
  const lists = [plan.cost_items, plan.clauses, plan.drawing_ids].map((list) => list?.length)
  const money = [plan.other_fen, plan.running, plan.subsidy?.mode === 'percent', formOf(plan).unassigned_fen]
  return [hasOwnTerms, hasOwnTable, size, drawings, supplier, ...lists, ...money].some(Boolean)
}

/** Whether the field that the server refused, such as body.running.sharing, stands under 更多设置. */
export function isFolded(location: string, form: Form): boolean {
  const field = location.replace(/^body\./, '')
  if (field.startsWith('subsidy')) return form.subsidy.mode === 'percent'
  if (field === 'cost_fen') return form.cost_items.length > 0
  return !['sharing.mode', 'works.place', 'advanced_by', 'reason', 'unit_id'].includes(field)
}
