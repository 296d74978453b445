// The texts that a notice begins from. What only the writer knows is left as a blank, which the server does not publish.
import { fullDayAndTime } from '../words'
import type { NoticeDraft } from './kinds'

export const PURPOSES = {
  blank: '空白',
  scheme: '方案公示',
  result: '结果公示',
  water: '停水',
  power: '停电',
  works: '施工',
  meeting: '会议',
}
export type Purpose = keyof typeof PURPOSES

/** What a template is filled in from. */
export interface Facts {
  place?: string
  from?: string
  until?: string
  telephone?: string
}
export type Wording = Pick<NoticeDraft, 'title' | 'body'>
type Template = Pick<NoticeDraft, 'kind' | 'subject'> & { title: string; paragraphs: string[] }

export const factsOf = ({ audience, from, until }: NoticeDraft): Facts => ({ place: audience.label, from, until })

const LABELLED = /^\s*(?!原)[^：:，。]{1,12}[：:]\s*(.+?)[。；\s]*$/

const blank = (what: string): string => `【请填写：${what}】`
export const listBlanks = (text: string): string[] => [...new Set(text.match(/【请(填写|选择)：[^【】\n]*】/g))]

const formatPeriod = ({ from, until }: Facts): string =>
  from && until ? `${fullDayAndTime(from)}至${fullDayAndTime(until)}` : '【请选择：开始时间和结束时间】'
/** The period as the server writes it into the notice that calls a meeting. */
const formatCall = ({ from, until }: Facts): string =>
  from && until ? `${fullDayAndTime(from)} 至 ${fullDayAndTime(until).replace(/^\d+年/, '')}` : formatPeriod({})

function listTemplates(facts: Facts): Record<Exclude<Purpose, 'blank'>, Template> {
  const place = facts.place || '【请选择：发布范围】'
  const period = formatPeriod(facts)
  const greeting = '各位居民：'
  const contact = `咨询电话：${facts.telephone || blank('联系电话')}`
  const apology = '由此带来不便，敬请谅解。'
  return {
    scheme: {
      kind: 'publicity',
      subject: 'renovation_scheme',
      title: `${place}改造方案公示`,
      paragraphs: [
        `为广泛听取居民意见，现将${place}改造方案予以公示。`,
        `改造内容：${blank('改造的项目和数量')}`,
        `投资估算：${blank('金额和资金来源')}`,
        `计划工期：${blank('开工和完工日期')}`,
        contact,
      ],
    },
    result: {
      kind: 'publicity',
      subject: 'result',
      title: `${place}表决结果公示`,
      paragraphs: [
        `${place}的表决已经结束，现将结果公示如下。`,
        `表决事项：${blank('表决的事项')}`,
        `表决时间：${blank('起止日期')}`,
        `参与情况：${blank('应参与、实际参与的户数和面积')}`,
        `表决结果：${blank('同意、不同意、弃权的户数和面积，是否通过')}`,
        contact,
      ],
    },
    water: {
      kind: 'outage',
      title: '停水通知',
      paragraphs: [
        greeting,
        `因${blank('停水原因')}，需暂停供水，现将有关事项通知如下。`,
        `停水范围：${place}`,
        '请提前储水，停水期间关好水龙头和热水器。恢复供水初期，水可能短时浑浊，请放清后再用。',
        apology,
        contact,
      ],
    },
    power: {
      kind: 'outage',
      title: '停电通知',
      paragraphs: [
        greeting,
        `因${blank('停电原因')}，需暂停供电，现将有关事项通知如下。`,
        `停电范围：${place}`,
        '请提前关闭电器，临近停电时不要乘坐电梯。家中使用制氧机等医疗设备的，请提前与社区联系。',
        apology,
        contact,
      ],
    },
    works: {
      kind: 'works',
      title: '施工通知',
      paragraphs: [
        greeting,
        '现将施工安排通知如下。',
        `施工内容：${blank('施工内容和部位')}\n施工时间：${period}\n施工单位：${blank('施工单位')}`,
        '请提前移走施工区域内的车辆和物品。施工期间请按现场指引绕行，照看好老人和儿童，不要进入围挡。',
        apology,
        contact,
      ],
    },
    meeting: {
      kind: 'meeting',
      title: `${place}居民会议通知`,
      paragraphs: [
        greeting,
        '为听取居民意见，定于近期召开居民会议，现将有关事项通知如下。',
        `会议时间：${period}\n会议地点：${blank('会议地点')}\n会议议题：${blank('会议议题')}`,
        '请各户安排人员准时参加。不能到会的，可事先向社区反映意见。',
        contact,
      ],
    },
  }
}

export function fillTemplate(purpose: Purpose, facts: Facts): Wording & Pick<NoticeDraft, 'kind' | 'subject'> {
  if (purpose === 'blank') return { kind: 'announcement', subject: undefined, title: '', body: '' }
  const { kind, subject, title, paragraphs } = listTemplates(facts)[purpose]
  return { kind, subject, title, body: paragraphs.join('\n\n') }
}

/** Whether a stored draft began from a template or a record, which has said its kind. */
export function isKindSaid(draft: NoticeDraft): boolean {
  if (draft.about) return true
  const lines = draft.body.split('\n')
  return Object.values(listTemplates(factsOf(draft))).some(
    ({ kind, title, paragraphs }) =>
      kind === draft.kind && (title === draft.title || paragraphs.some((p) => p.endsWith('。') && lines.includes(p))),
  )
}

const listLines = (facts: Facts): string[] =>
  Object.values(listTemplates(facts)).flatMap((template) =>
    [template.title, ...template.paragraphs].join('\n').split('\n'),
  )

/** Removes the labelled lines of an outage's text that say its period, which is edited in its fields alone. */
export function withoutTimeLines({ kind, body, from, until }: NoticeDraft): string {
  if (kind !== 'outage') return body
  const periods = [formatPeriod({ from, until }), formatCall({ from, until })]
  const saysPeriod = (line: string): boolean => periods.includes(LABELLED.exec(line)?.[1] ?? '')
  const lines = body.split('\n').filter((line) => !saysPeriod(line))
  return lines.join('\n').replace(/\n{3,}/g, '\n\n') || body
}

/** Puts another period into a text wherever the old one stands, and another place into a template's unedited lines. */
export function updateText(text: string, before: Facts, after: Facts): string {
  const oldLines = listLines(before)
  const newLines = listLines(after)
  const lines = text.split('\n').map((line) => newLines[oldLines.indexOf(line)] ?? line)
  const updated = lines.join('\n').split(formatPeriod(before)).join(formatPeriod(after))
  return updated.split(formatCall(before)).join(formatCall(after))
}
