import { CODES, yuan } from '../words'
import { describeWorks } from './publicity'
import { ADVANCERS, type Share, type Sharing, type Terms } from './terms'

function describeSharing({ mode, coefficients, percent_bp }: Sharing) {
  const isPercent = mode === 'percent_by_floor'
  const floors = Object.entries(((isPercent ? percent_bp : coefficients) ?? {}) as Record<string, number>)
  const values = floors.map(([floor, value]) => `${floor} 层 ${value / 100}${isPercent ? '%' : ''}`)
  return [CODES.share_mode[mode], ...values].join('，')
}

function describeSubsidy({ subsidy }: Terms) {
  if (subsidy?.mode !== 'percent') return yuan(subsidy?.amount_fen ?? 0) + ' 元'
  const cap = subsidy.cap_fen === undefined ? '' : `，上限 ${yuan(subsidy.cap_fen)} 元`
  return `总价的 ${(subsidy.percent_bp ?? 0) / 100}%${cap}`
}

function describeHousehold({ households }: Terms, id: string) {
  const h = households?.find((each) => each.property_id === id)
  if (!h) return ''
  const parts = [
    h.joins === false ? '不参加' : '参加',
    h.coefficient !== undefined && `系数 ${h.coefficient / 100}`,
    h.fixed_fen && `约定 ${yuan(h.fixed_fen)} 元`,
    h.compensation_fen && `补偿 ${yuan(h.compensation_fen)} 元`,
    h.occupied && '占用专有部分',
  ]
  return parts.filter(Boolean).join('，')
}

function describe(terms: Terms, homes: Share[]): [string, string][] {
  const { running } = terms
  const yearlySharing = running?.sharing ? '，' + describeSharing(running.sharing) : ''
  return [
    ['名称', terms.title],
    ['总价', yuan(terms.cost_fen) + ' 元'],
    ['费用明细', (terms.cost_items ?? []).map((item) => `${item.name} ${yuan(item.amount_fen)} 元`).join('，')],
    ['补贴', describeSubsidy(terms)],
    ['补贴到账前谁垫', terms.advanced_by ? ADVANCERS[terms.advanced_by].name : '没有写'],
    ['其他资金', yuan(terms.other_fen ?? 0) + ' 元'],
    ['低层补偿', yuan(terms.compensation_fen ?? 0) + ' 元'],
    ['分摊方式', describeSharing(terms.sharing)],
    ['各户金额', terms.whole_yuan ? '按整元' : '算到分'],
    ['每年运行维护费', running ? `${yuan(running.yearly_fen)} 元${yearlySharing}` : '未估算'],
    ['工程信息', describeWorks(terms).join('；')],
    ['补充条款', (terms.clauses ?? []).map((clause, i) => `${i + 1}. ${clause}`).join(' ')],
    ...homes.map((home): [string, string] => [home.label, describeHousehold(terms, home.property_id)]),
  ]
}

/** Every term in which a proposed version differs from the present one. */
export function listChanges(present: Terms, proposed: Terms, homes: Share[]) {
  const after = describe(proposed, homes)
  return describe(present, homes)
    .map(([name, before], i) => ({ name, before, after: after[i]![1] }))
    .filter((change) => change.before !== change.after)
}
