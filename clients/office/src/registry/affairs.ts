import type { Schema } from '../api/client'
import { isOpen } from '../complaints/steps'
import { CODES, count, fullDay, yuan } from '../words'

// What runs in an estate and what was done there, as rows of its page.
export type Page = Schema['StaffEstatePage']
export type Agreement = NonNullable<Page['way']['agreement']>
type Motion = Page['motions'][number]
export interface Affair {
  link: string
  tag: string
  name: string
  state: string
  late?: boolean
}
export interface Done {
  link: string
  at: string
  name: string
  state?: string
}

const hasEnded = (m: Motion): boolean => !!m.sealed_at || m.status === 'cancelled'
const isBeingShown = (n: Page['notices'][number]): boolean => n.status === 'published' && !!n.ends_on

const decides = (m: Motion, agreement: Agreement | null): boolean =>
  [m, ...(m.motions ?? [])].some(({ id }) => id === agreement?.motion_id)

/** The published vote on which the estate's way depends, until it is sealed. */
export function findRunningVote({ motions, way }: Page): Motion | undefined {
  const running = motions.filter((m) => m.status !== 'draft' && !hasEnded(m))
  return running.find((m) => m.id === way.next?.target_id) ?? running.find((m) => decides(m, way.agreement))
}

/** An estate's size. Projects and polls count only its dwellings. */
export const describeHomes = ({ properties, dwellings }: Page['estate']): string =>
  (properties === dwellings ? '' : `房屋 ${count(properties)} 户，其中`) + `住宅 ${count(dwellings)} 户`

/** The measure word of a roll: a poll counts dwellings, and a vote counts owners. */
export const unitOf = (kind: string): string => (kind === 'willingness' ? '户' : '户业主')

function voteRow({ id, kind, title, status, hold, roll, tally, closes_at: closesAt }: Motion): Affair {
  const state = [
    hold ? '暂缓封存' : CODES.motion_status[status],
    roll &&
      tally &&
      status !== 'scheduled' &&
      `${count(tally.participating.heads)}/${count(roll.heads)} ${unitOf(kind)}已参与`,
    status === 'open' && fullDay(closesAt) + '截止',
  ]
  const link = '/motions/' + id + (status === 'draft' ? '/draft' : '')
  return { link, tag: '表决', name: title, state: state.filter(Boolean).join('，') }
}

function caseRow(c: Page['cases'][number]): Affair {
  const due = c.overdue ? '已超期' : fullDay(c.due_at) + '到期'
  return {
    link: `/complaints/${c.id}?list=all`,
    tag: '投诉',
    name: (c.danger && CODES.danger[c.danger]) || c.gist || c.category_label || c.number,
    state: CODES.complaint_status[c.status] + (isOpen(c) ? '，' + due : ''),
    late: c.overdue || !!c.danger,
  }
}

function liftRow(l: Page['lifts'][number]): Affair {
  const planning = l.request ? `${l.want ?? 0} 户想装，${CODES.lift_request[l.request]}` : (l.stage_name ?? '')
  const state = l.next ? '下一步：' + l.next.title : planning
  return { link: '/lifts/' + l.unit_id, tag: '电梯', name: l.unit, state }
}

const describeCollection = (c: Page['collections'][number]): string =>
  `${CODES.collection_status[c.status]}，${c.homes_asked} 户中 ${c.homes_paid} 户交齐`

/** What runs beside the next step; what is late comes first. */
export function listRunning(page: Page): Affair[] {
  const shownAbove = [page.way.next?.target_id, findRunningVote(page)?.id]
  const votes = page.motions.filter((m) => !hasEnded(m) && !shownAbove.includes(m.id))
  const rows: Affair[] = [...votes.map(voteRow), ...page.lifts.map(liftRow)]
  for (const s of page.schemes.filter(({ scope_type: scope }) => scope !== 'estate')) {
    const state = `第 ${s.version} 版，${s.published_at ? '已公布' : '草稿'}`
    rows.push({ link: '/schemes/' + s.id, tag: '方案', name: s.title, state })
  }
  for (const s of page.surveys.filter(({ id, over }) => !over && !shownAbove.includes(id))) {
    const state = s.draft ? '草稿' : fullDay(s.ends_at) + '截止'
    rows.push({ link: '/surveys/' + s.id, tag: '问卷', name: s.title, state })
  }
  for (const n of page.notices.filter(({ status }) => status === 'draft' || status === 'scheduled')) {
    const link = '/notices/' + n.id + (n.status === 'draft' ? '/draft' : '')
    rows.push({ link, tag: '公告', name: n.title, state: CODES.notice_status[n.status]! })
  }
  for (const n of page.notices.filter(isBeingShown)) {
    rows.push({ link: '/notices/' + n.id, tag: '公示', name: n.title, state: '公示到' + fullDay(n.ends_on!) })
  }
  for (const l of page.money.filter(({ type }) => type === 'lift')) {
    const state = describeLedger(l)
    rows.push({ link: `/funds/${l.type}/${l.id}`, tag: '资金', name: l.label, state })
  }
  return [...rows, ...page.cases.map(caseRow)].sort((a, b) => Number(!!b.late) - Number(!!a.late))
}

function describeVote({ kind, tally, roll, caveat, status, method }: Motion): string {
  if (caveat) return CODES.caveat[caveat]!
  if (!tally?.outcome || !roll) return CODES.motion_status[status]!
  const agreed = method === 'yes_no' && tally.agree ? `，${count(tally.agree.heads)} 户同意` : ''
  const turnout = `${count(roll.heads)} ${unitOf(kind)}中 ${count(tally.participating.heads)} 户参与`
  return `${CODES.outcome[tally.outcome]}：${turnout}${agreed}`
}

/** What was done, the latest first. */
export function listDone(page: Page): Done[] {
  const rows: Done[] = []
  for (const m of page.motions.filter(hasEnded)) {
    const at = m.sealed_at ?? m.cancelled!.at
    rows.push({ link: '/motions/' + m.id, at, name: m.title, state: describeVote(m) })
  }
  for (const { id, title, status, published_at: at } of page.notices.filter((n) => !isBeingShown(n))) {
    if (at && status !== 'scheduled')
      rows.push({ link: '/notices/' + id, at, name: title, state: CODES.notice_status[status] })
  }
  for (const { id, title, version, published_at: at } of page.schemes) {
    if (at) rows.push({ link: '/schemes/' + id, at, name: title, state: `第 ${version} 版公布` })
  }
  for (const s of page.surveys.filter(({ over }) => over)) {
    rows.push({ link: '/surveys/' + s.id, at: s.ends_at, name: s.title, state: '已结束' })
  }
  for (const c of page.collections.filter(({ status }) => status !== 'open')) {
    rows.push({
      link: '/funds/collections/' + c.id,
      at: c.ended_at ?? c.due_on,
      name: c.title,
      state: describeCollection(c),
    })
  }
  const toProject = (id: string): string => `/estates/${page.estate.id}?project=${id}`
  for (const p of page.projects) {
    rows.push({ link: toProject(p.id), at: p.created_at, name: '立项', state: p.name })
    if (p.stopped_on) rows.push({ link: toProject(p.id), at: p.stopped_on, name: p.name, state: '已终止' })
  }
  for (const s of page.project_steps) {
    const state = s.passed_by_county ? '县级同意先行通过' : '完成'
    rows.push({ link: toProject(s.project_id), at: s.done_at, name: s.words, state })
  }
  return rows.reverse().sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
}

/** What came to a ledger, what went back and what is left. */
function describeLedger(ledger: Page['money'][number]): string {
  const refunded = ledger.refunded_fen ? `已退 ${yuan(ledger.refunded_fen)} 元，` : ''
  return `到账 ${yuan(ledger.received_fen)} 元，${refunded}结余 ${yuan(ledger.balance_fen)} 元`
}
