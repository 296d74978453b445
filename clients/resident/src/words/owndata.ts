// The copy of one's own data, list by list, in words.
import { yuan } from './amounts'
import { clock, dated } from './dates'
import { deviceName } from './device'
import { choiceWord } from './motion'

const lists: Record<string, string> = {
  register: '名册上的资料', bindings: '我的房子',
  ended_bindings: '旧的申请、社区停用的房子', owner_changes: '房主资料的变更', exemptions: '免交和改过的金额',
  amounts_asked: '筹资要出的钱', payments: '交的钱、退的钱', top_ups: '电梯补交的钱',
  declines_noted: '社区替您家记的不出钱',
  collections_declined: '说这次不出的', said_paid: '说交了、还没登记的钱',
  maintenance_balances: '维修资金余额', maintenance_payments: '交的维修资金',
  former_homes: '以前的房子', sold_homes: '有出资记录的旧房子', ballots: '手机上投的票', paper_ballots: '纸上投的票', disputes: '对票的不同意见', sms_refusals: '不收短信的设置', words_on_ballots: '对票的确认',
  waiting_answers: '交给社区核对的回答',
  replaced_responses: '填过、后来被替换的调查',
  entries_seen: '看过的替我登记的事', denials: '说不是我签的', roll_reports: '说名册不对的', grants_given: '请人帮忙投票', grants_held: '帮家人投票', complaints: '反映的问题', complaints_joined: '一起反映的问题',
  complaint_messages: '反映问题后补充的话', objections: '提的意见', suggestions: '提的建议', survey_responses: '填的调查', survey_forms: '填的调查表', survey_drafts: '没填完的调查', pledges: '愿意出的钱和力',
  lift_intents: '对电梯的想法', lift_signatures: '签的字', meetings: '参加的会', visits: '上门走访', data_requests: '请社区改的资料', files: '照片和录音',
  messages: '消息', notices_read: '看过的公告', deliveries: '送达记录', privacy_acceptances: '同意过的告知', message_consents: '微信提醒', sessions: '登录的手机',
  paper_signatures: '纸上签的字', lift_hearings: '社区记下的电梯意见', lift_campaigns: '发起装电梯',
  committee_seats: '在小区担任的职务', representations: '当房主的代表', scrutineer_of: '当监票人',
  objection_steps: '意见的答复', content_checks: '留言的审核', anonymous_surveys: '参加的不记名调查',
  wrong_tries: '找家时没对上的', message_consent_entries: '微信提醒的记录',
  evidence_requests: '向街道要数票的材料', phone_calls: '社区打的电话', sms: '社区发的短信', account: '账号', wechat: '微信',
}
const fields: Record<string, string> = {
  estate: '小区', home: '房子', name: '姓名', phone: '手机号', document: '证件号', certificate: '房产证', area: '面积', nickname: '称呼', motion: '投票', notice: '公告',
  title: '名称', plan: '方案', voucher: '交还是退', asked: '要出', amount: '金额', booking: '入账', cause: '情况',
  survey: '调查', meeting: '开会', choice: '选的', words: '说的', text: '内容', answer: '答复', reason: '原因', number: '编号', device: '手机',
  offer: '出什么', comment: '意见', note: '备注', agent_name: '帮忙的人', principal_name: '帮谁', place: '地点',
  answer_state: '情况', summary: '工作人员记的', outward_text: '给部门看的', outward_place: '给部门看的地点',
  contact_phone: '留的电话', address: '通讯地址', occupancy: '谁在住', wrong_number_since: '号码不对', no_sms_since: '不收短信',
}
const codes: Record<string, Record<string, string>> = {
  occupancy: { owner_occupied: '自己住', let: '出租', empty: '空着' },
  answer_state: {
    waiting: '等社区核对', accepted: '已计入', refused: '没有计入', withdrawn: '没有计入', lapsed: '没有计入',
    own: '核实后算作您自己答的',
  },
  offer: { labour: '出力', goods: '出东西' },
  voucher: { receipt: '交的钱', refund: '退的钱' },
  booking: { entered: '等社区核对', booked: '已入账', rejected: '没有入账', reversed: '已作废' },
  cause: { not_the_person: '账号不是本人的', phone_changed: '手机丢了或换了号', moved_out: '已搬走', number_taken_back: '社区改了登记的手机号' },
}
const days = ['on_date', 'since_on', 'accepted_on']
const moment = (at: string): string => dated(at) + clock(at)
const times = ['at', 'cast_at', 'filed_at', 'created_at', 'seen_at', 'signed_on', 'raised_at', 'started_at', 'answered_at']

type Entry = Record<string, unknown>
export interface List {
  name: string
  entries: { name: string; value: string }[][]
}

/** listsOf are the lists with something in them; of an entry only what somebody can read, the saved copy has all. */
export function listsOf(kept: Record<string, unknown>): List[] {
  const order = Object.keys(lists)
  const bindings = (kept.bindings as Entry[] | undefined)?.filter((b) => b.status !== 'ended') // those have their list
  const waiting_answers = (kept.waiting_answers as Entry[] | undefined)?.map(unpackAnswer)
  const known = Object.entries<unknown>({ ...kept, bindings, waiting_answers }).filter((l): l is [string, Entry[]] => Array.isArray(l[1]) && l[1].length > 0)
  const place = (key: string) => (order.includes(key) ? order.indexOf(key) : order.length)
  return known
    .sort(([a], [b]) => place(a) - place(b))
    .map(([key, entries]) => ({ name: lists[key] ?? '其他记录', entries: entries.map(factsOf) }))
}

/** unpackAnswer takes the choice out of a waiting answer's content, which is erased with the decision. */
function unpackAnswer(entry: Entry): Entry {
  const { choice } = JSON.parse(String(entry.content || '{}')) as Entry
  return { ...entry, choice, answer_state: entry.state }
}

function factsOf(entry: Entry): { name: string; value: string }[] {
  const facts = Object.keys(fields).flatMap((key) => {
    const value = entry[key]
    if (key === 'asked' && value === 0) return { name: fields[key], value: '不用交' }
    return value || (key === 'amount' && value === 0) ? { name: fields[key], value: sayValue(key, value) } : []
  })
  const on = days.map((d) => entry[d]).find(Boolean)
  if (on) return [...facts, { name: '日期', value: dated(String(on)) }]
  const at = times.map((t) => entry[t]).find(Boolean)
  return at ? [...facts, { name: '时间', value: moment(String(at)) }] : facts
}

function sayValue(key: string, value: unknown): string {
  if (key === 'area') return Number(value) / 100 + '平方米'
  if (key === 'asked' || key === 'amount') return yuan(Number(value))
  if (key in codes) return codes[key][String(value)] ?? '其他'
  if (key.endsWith('_since')) return moment(String(value)) + '记下'
  if (key === 'device') return deviceName(String(value))
  return (key === 'choice' && choiceWord(String(value))) || String(value)
}
