// Past notices, meetings, votes and surveys as rows of one kind. Notices that still apply are a section apart.
import { findMatter, sayState } from '../../answers/matters'
import { call, type Schema } from '../../api/call'
import { isYesOrNo } from '../../ballot/marks'
import { inEstate } from '../../use/estates'
import { loadHome, readSeenHome } from '../../use/home'
import { loadPostedVotes, type PostedVote } from '../../use/posted'
import type { Binding } from '../../use/request'
import { dated, day, endDay, until } from '../../words/dates'
import { sayDoubt } from '../../words/motion'
import { sayEnded, sayHappening } from '../../words/notice'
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
  isPartial?: boolean // she has no verified home, so the rows are only what is public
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
  const takesObjections = n.kind === 'publicity' && n.status === 'published'
  const isAhead = !takesObjections && Date.parse(n.until ?? n.from ?? '') > Date.now()
  const when = takesObjections && n.ends_on ? `公示到${day(n.ends_on)}` : n.published_at && dated(n.published_at)
  return {
    head: n.title,
    line: inEstate(
      n.audience.id,
      sayEnded(n) || (isAhead && sayHappening(n)) || [n.issuer, when].filter(Boolean).join('，'),
    ),
    page: 'notice/detail',
    params: { id: n.id },
  }
}

function meetingRow(m: Schema['MeetingBody']): PastRow {
  const line = `${dated(m.from)}，${m.minutes_id ? '有会议记录' : meetingStates[m.status]}`
  return { head: m.title, line: inEstate(m.audience.id, line), page: 'archive/meeting', params: { id: m.id } }
}

function motionRow(m: Schema['ResidentMotionBody']): PastRow {
  const outcome = m.outcome && (isYesOrNo(m) ? outcomes[m.outcome] : '结果出来了')
  const state = m.caveat ? caveatWords[m.caveat] : (outcome ?? motionStates[m.status])
  const hasVoted = m.status === 'open' && m.my_ballots.length > 0 && m.my_ballots.every((b) => b.choice && !b.disputed)
  const doubt = m.my_ballots.map(sayDoubt).find(Boolean)
  const line = hasVoted && !doubt ? `已经投好了，${until(m.closes_at)}` : `${dated(m.opens_at)}开始，${state}`
  const page = m.status === 'open' ? 'motion/detail' : 'motion/result'
  const said = inEstate(m.estate_id, doubt ? `${line}。${doubt}` : line)
  return { head: shortTitle(m.title), line: said, page, params: { id: m.id } }
}

function surveyRow(s: Schema['SurveyBody']): PastRow {
  const afterClose = s.counting ? '正在统计' : '结果没有公开'
  const state = s.results_open ? '能看结果' : s.status === 'open' ? '正在填' : afterClose
  const page = s.results_open ? 'archive/survey' : 'survey/fill'
  const line = inEstate(s.audience.id, `${dated(s.opens_at)}开始，${state}`)
  return { head: s.title, line, page, params: { id: s.id } }
}

function postedMotionRow(m: PostedVote, homes: Binding[]): PastRow {
  const head = shortTitle(m.title)
  const end = `${endDay(m.closes_at)}截止`
  const own = findMatter(homes, [m.id])
  if (!own) return { head, line: end + '，在纸上办也算数', page: 'text/index', params: { motion: m.id } }
  const line = own.matter.state ? sayState(own.matter).head : end + '，现在就能投'
  return { head, line, page: 'motion/detail', params: { id: m.id, request: own.request.id } }
}

function postedNoticeRow(n: Schema['ResidentCurrentNotice'], place?: string): PastRow {
  const line = inEstate(place, sayHappening(n) || [n.issuer, dated(n.published_at)].filter(Boolean).join('，'))
  return { head: n.title, line, page: 'text/index', params: { notice: n.id } }
}

async function loadPosted(section: Section, home: Schema['ResidentHomeBody']): Promise<PastRow[]> {
  if (section === 'current') return (home.posted_notices ?? []).map((n) => postedNoticeRow(n, home.places?.[n.id]))
  return (await loadPostedVotes(home.homes)).map((m) => postedMotionRow(m, home.homes))
}

export const idOf = ({ params }: PastRow): string => params.id ?? params.notice ?? params.motion

/** loadList is loadPast, headed by what is public at the homes whose requests have not been passed. */
export async function loadList(section: Section, page: number, size: number): Promise<PastPage> {
  const own = await loadPast(section, page, size)
  if (page > 1 || (section !== 'current' && section !== 'motions')) return own
  const home = readSeenHome() ?? (await loadHome())
  const posted = await loadPosted(section, home)
  const others = posted.filter((row) => !own.rows.some((listed) => idOf(listed) === idOf(row)))
  const isPartial = home.homes.length > 0 && !home.homes.some((h) => h.status === 'verified')
  return { rows: [...others, ...own.rows], total: own.total, isPartial }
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
