import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import { SOURCES, type Scheme } from '../schemes/scheme'
import { fullDay, yuan } from '../words'
import { describeEstimate } from '../schemes/estimate'
import type { NoticeDraft } from './kinds'

function describeScheme(scheme: Scheme): string {
  const planned = scheme.contents.filter((line) => line.state === 'planned')
  const sources = [...new Set(scheme.funds.map((fund) => SOURCES[fund.source]))].join('、')
  const facts = {
    改造范围: scheme.coverage,
    改造重点: scheme.focus,
    改造内容: planned
      .map(({ name, quantity_hundredths: amount, unit }) => (amount ? `${name} ${amount / 100} ${unit}` : name))
      .join('；'),
    投资估算: describeEstimate(scheme.estimate_fen, scheme.contents),
    已落实资金: scheme.funds_fen && `${yuan(scheme.funds_fen)} 元（${sources}）`,
    计划工期: scheme.starts_on && scheme.ends_on && `${fullDay(scheme.starts_on)}至${fullDay(scheme.ends_on)}`,
    推进措施: scheme.measures,
  }
  return [
    `为广泛听取${scheme.scope.label}居民的意见，现将《${scheme.title}》（第 ${scheme.version} 版）予以公示。`,
    ...Object.entries(facts).flatMap(([name, text]) => (text ? [`${name}：${text}`] : [])),
  ].join('\n\n')
}

/** The publicity notice of a scheme's present version, which residents must be able to read. */
export async function schemeNotice(id: string): Promise<Partial<NoticeDraft>> {
  const scheme = await want(api.GET('/api/v1/staff/schemes/{id}', { params: { path: { id } } }))
  if (scheme.status === 'withdrawn') throw new Refusal(409, '', '这个方案已经撤回，不能公示。')
  if (!scheme.published_at) throw new Refusal(409, '', '方案的这一版还是草稿。请先在方案页面点“公布方案”，再写公示。')
  return {
    kind: 'publicity',
    subject: 'renovation_scheme',
    about: { type: 'scheme', id, version: scheme.version },
    audience: scheme.scope,
    title: [...('改造方案公示：' + scheme.title)].slice(0, 100).join(''),
    body: describeScheme(scheme),
  }
}
