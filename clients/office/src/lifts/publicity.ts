import { ADVANCERS, WORKS, type Plan } from './terms'

/** The lines that say what is built. */
export const describeWorks = (plan: Pick<Plan, 'works'>) =>
  (Object.keys(WORKS) as (keyof typeof WORKS)[]).flatMap((name) =>
    plan.works?.[name] ? [`${WORKS[name]}：${plan.works[name]}`] : [],
  )

/** The line that says who advances the subsidy, if the plan does. */
export function describeAdvance({ advanced_by, subsidy_fen }: Plan): string[] {
  if (!advanced_by || !subsidy_fen) return []
  const { name, effect } = ADVANCERS[advanced_by]
  return [`补贴到账前由${name}；${effect}`]
}
