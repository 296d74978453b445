// Past notices, meetings, votes and surveys as rows of one kind. Notices that still apply are a section apart.
import { call, type Schema } from '../../api/call'
import { isYesOrNo } from '../../ballot/marks'
import { dated } from '../../words/dates'
import { sayDoubt } from '../../words/motion'
import { shortTitle } from '../../words/plain'
import { caveatWords } from '../../words/result'

export const sections = { current: '公告', notices: '公告', meetings: '会议', motions: '投票', surveys: '问卷' }
export type Section = keyof typeof sections
export interface PastRow {
  head: string
  line: string
  page: string
  params: Record<string, string>
}
export interface PastPage {
  rows: PastRow[]
  total: number
}

export const meetingStates: Record<Schema['MeetingBody']['status'], string> = {
  called: '还没有开',
  under_way: '正在开',
  over: '开完了',
  cancelled: '取消了',
}
const motionStates = {
  scheduled: '还没有开始',
  open: '正在投票',
  counting: '正在数票',
  closed: '结束了',
  cancelled: '取消了',
}
const outcomes: Record<string, string> = { passed: '通过', not_passed: '未通过', undetermined: '还定不下来' }

function noticeRow(n: Schema['NoticeBody']): PastRow {
  return {
    head: n.title,
    line: [n.issuer, n.published_at && dated(n.published_at)].filter(Boolean).join('，'),
    page: 'notice/detail',
    params: { id: n.id },
  }
}

function meetingRow(m: Schema['MeetingBody']): PastRow {
  const line = `${dated(m.from)}，${m.minutes_id ? '有会议记录' : meetingStates[m.status]}`
  return { head: m.title, line, page: 'archive/meeting', params: { id: m.id } }
}

function motionRow(m: Schema['ResidentMotionBody']): PastRow {
  const outcome = m.outcome && (isYesOrNo(m) ? outcomes[m.outcome] : '结果出来了')
  const line = `${dated(m.opens_at)}开始，${m.caveat ? caveatWords[m.caveat] : (outcome ?? motionStates[m.status])}`
  const page = m.status === 'open' ? 'motion/detail' : 'motion/result'
  const doubt = m.my_ballots.map(sayDoubt).find(Boolean)
  return { head: shortTitle(m.title), line: doubt ? `${line}。${doubt}` : line, page, params: { id: m.id } }
}

function surveyRow(s: Schema['SurveyBody']): PastRow {
  const state = s.results_open ? '能看结果' : s.status === 'open' ? '正在填' : '结果没有公开'
  const page = s.results_open ? 'archive/survey' : 'survey/fill'
  return { head: s.title, line: `${dated(s.opens_at)}开始，${state}`, page, params: { id: s.id } }
}

/** loadPast reads one page of a section, the newest first; pages count from 1. */
export async function loadPast(section: Section, page: number, size: number): Promise<PastPage> {
  const query = { page, page_size: size }
  if (section === 'notices' || section === 'current') {
    const period = section === 'current' ? 'current' : 'past'
    const { items, total } = await call('get', '/api/v1/notices', { query: { ...query, period } })
    return { rows: items.map(noticeRow), total }
  }
  if (section === 'meetings') {
    const { items, total } = await call('get', '/api/v1/meetings', { query })
    return { rows: items.map(meetingRow), total }
  }
  if (section === 'surveys') {
    const { items, total } = await call('get', '/api/v1/surveys', { query })
    return { rows: items.map(surveyRow), total }
  }
  const { items, total } = await call('get', '/api/v1/motions', { query: { ...query, outcomes: true } })
  return { rows: items.map(motionRow), total }
}
