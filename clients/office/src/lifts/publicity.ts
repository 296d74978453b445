import { WORKS, type Plan } from './terms'

/** The lines that say what is built. */
export const describeWorks = (plan: Pick<Plan, 'works'>) =>
  (Object.keys(WORKS) as (keyof typeof WORKS)[]).flatMap((name) =>
    plan.works?.[name] ? [`${WORKS[name]}：${plan.works[name]}`] : [],
  )
