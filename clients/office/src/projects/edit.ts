import type { Schema } from '../api/client'
import { useEdit, type RecordEdit } from '../drafts/useEdit'
import { CODES } from '../words'

// How a project's forms hold its fields, and what they are called when a colleague has changed them.

type Project = Schema['StaffProjectBody']
type Work = Project['works'][number]
export type ProjectEdit = RecordEdit<Project>

const MILESTONES = Object.keys(CODES.milestone)

/** Returns some milestones' days as fields, such as `planned_started` and `actual_started`. */
export function daysOf(project: Project, milestones: string[]): Record<string, string> {
  const days = milestones.flatMap((name) => {
    const { planned = '', actual = '' } = project.dates[name] ?? {}
    return [
      ['planned_' + name, planned],
      ['actual_' + name, actual],
    ]
  })
  return Object.fromEntries(days) as Record<string, string>
}

export const nameDepartment = ({ name, retired }: Schema['ProjectsDepartment']): string =>
  name + (retired ? '（已停用）' : '')

/** Returns the amount of every source, also of those that give nothing. */
export const moneyOf = (given: Record<string, number> = {}): Record<string, number> =>
  Object.fromEntries(Object.keys(CODES.invested_source).map((source) => [source, given[source] ?? 0]))

/** Names the field for how much of a line of works is done. Lines have no id, and two may have the same item. */
export function nameDone(works: Work[], line: number): string {
  const { item } = works[line]!
  const earlier = works.slice(0, line).filter((work) => work.item === item).length
  return `${item}${earlier ? `（${earlier + 1}）` : ''}完成量`
}

export const doneOf = (works: Work[], read: (work: Work) => number | undefined): Record<string, number | ''> =>
  Object.fromEntries(works.map((work, i) => [nameDone(works, i), (read(work) ?? 0) / 100 || '']))

export const withDone = (works: Work[], done: Record<string, number | ''>): Work[] =>
  works.map((work, i) => ({ ...work, done_hundredths: Math.round(Number(done[nameDone(works, i)]) * 100) }))

const LABELS: Record<string, string> = {
  ...CODES.invested_source,
  ...Object.fromEntries(MILESTONES.map((name) => ['planned_' + name, '计划' + CODES.milestone[name]])),
  ...Object.fromEntries(MILESTONES.map((name) => ['actual_' + name, '实际' + CODES.milestone[name]])),
  works_done_bp: '工程进度',
  paid_bp: '付款进度',
  progress: '工程进度',
  paid: '付款进度',
  batch_year: '列入年度',
  on: '日期',
  text: '进展说明',
  total_fen: '总投资',
  money_fen: '资金来源',
  responsible_unit: '责任单位',
  responsible_person: '责任人',
  designer: '设计单位',
  contractor: '施工单位',
  contractor_telephone: '现场电话',
  supervisor: '监理单位',
  works: '改造内容',
  class: '类别',
  item: '内容',
  quantity: '计划量',
  done: '完成量',
  unit: '单位',
  result: '验收结论',
  opinion: '验收意见',
  reported_on: '报县政府办公室日期',
  receiver: '接收人',
  review: '居民代表',
  attendance: '参与',
  names: '姓名',
  verdict: '总体意见',
  remarks: '具体意见',
  departments: '参与部门',
  zone: '片区名称',
  number: '项目编号',
  shared: '片区共用',
  percent: '片区支付进度',
}

const describeWorks = (works: { item: string; quantity: number; unit: string }[]): string =>
  works.map(({ item, quantity, unit }) => (quantity ? `${item} ${quantity} ${unit}` : item)).join('\n')

const describePercent = (percent: number): string => percent + '%'

const VALUES = {
  works: describeWorks,
  class: CODES.work_class,
  result: CODES.acceptance_result,
  verdict: CODES.review_verdict,
  attendance: { some: '有代表参加', none: '没有代表参加', unchanged: '不改动' },
  percent: describePercent,
  progress: describePercent,
  paid: describePercent,
}

function listOthers(project: Project): object {
  const { works_done_bp, paid_bp, total_fen, responsible_unit, responsible_person, works } = project
  const { designer, contractor, supervisor, result, reported_on, receiver, zone } = project
  return {
    ...{ works_done_bp, paid_bp, total_fen, responsible_unit, responsible_person },
    ...{ designer, contractor, supervisor, result, reported_on, receiver, zone },
    ...daysOf(project, MILESTONES),
    ...doneOf(works, (work) => work.done_hundredths),
  }
}

/** Holds a form of a project. `values` puts codes into words that only that form knows. */
export const useProjectEdit = <F extends object>(
  project: () => Project,
  formOf: (project: Project) => F,
  values: Record<string, (value: never) => string> = {},
): RecordEdit<Project, F> =>
  useEdit(project, formOf, { labels: LABELS, values: { ...VALUES, ...values }, others: listOthers })
