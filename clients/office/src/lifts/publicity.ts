import { api, want } from '../api/client'
import { CODES, yuan } from '../words'
import { WORKS, type Plan } from './terms'

/** The lines that say what is built. */
export const describeWorks = (plan: Pick<Plan, 'works'>) =>
  (Object.keys(WORKS) as (keyof typeof WORKS)[]).flatMap((name) =>
    plan.works?.[name] ? [`${WORKS[name]}：${plan.works[name]}`] : [],
  )

/** Drafts the publicity of a variant's present version, which the official steps ask for, and returns its id. */
export async function draftPublicity(id: string, plan: Plan): Promise<string> {
  const amounts = {
    总价: plan.cost_fen,
    补贴: plan.subsidy_fen,
    其他资金: plan.other_fen,
    低层补偿: plan.compensation_fen,
    各户共出: plan.to_share_fen,
    每年运行维护费: plan.running?.yearly_fen,
  }
  const lines = [
    `现将${plan.unit}加装电梯方案（${plan.title}，第 ${plan.version} 版）予以公示。`,
    ...describeWorks(plan),
    ...Object.entries(amounts).flatMap(([name, fen]) => (fen ? [`${name}：${yuan(fen)} 元`] : [])),
    `分摊方式：${CODES.share_mode[plan.sharing.mode]}`,
    '如有异议，请在公示期内提出。',
  ]
  const body = {
    kind: 'publicity',
    subject: 'lift_scheme' as const,
    audience: { type: 'unit' as const, id: plan.unit_id },
    about: { type: 'lift_plan', id, version: plan.version },
    title: plan.unit.slice(-90) + '加装电梯方案公示',
    body: lines.join('\n\n'),
  }
  return (await want(api.POST('/api/v1/staff/notices', { body }))).id
}
