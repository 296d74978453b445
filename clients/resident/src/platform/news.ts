// Subscribe messages: WeChat delivers one for each consent, and asks for consent only inside a tap.
import { shallowRef } from 'vue'
import { call, type Schema } from '../api/call'
import { offerSettings, showFailure } from './failure'
import { inWechatBrowser } from './login'
// #ifdef H5
import { standInPerson } from './login'
// #endif
import occasions from './occasions.json'
import { readStored, writeStored } from './store'

/** Occasion is a tap that asks for consent; occasions.json lists its kinds of message, the most important first. */
export type Occasion = keyof typeof occasions
type Template = Schema['MessagesConsent']
type Results = Record<string, string>

const most = 3 // templates in one panel
const switchedOff = 20004 // WeChat's errCode: the resident has turned all messages off
const timesAsked = new Map<string, number>() // by template, since the start
let learned = false
let failureShown = false

// The panel that a newcomer answers at her door also serves what she came for.
const opensVisit: Occasion[] = ['binding', 'answer']
const oncePerVisit: Occasion[] = [...opensVisit, 'ballot', 'survey', 'notice']
const visitLasts = 60 * 60_000 // milliseconds
let visitAskedAt = 0

const knownTemplates = () => readStored<Template[]>('templates') ?? []

/** templateOf picks as the server does: a kind's own template, else that of *. */
const templateOf = (all: Template[], kind: string) => all.find((t) => t.kind === kind) ?? all.find((t) => t.kind === '*')

const trustedFor = 10 * 60_000 // later another message may have used a consent up
const latest = shallowRef({ templates: [] as Template[], at: 0 })
function storeTemplates(templates: Template[]) {
  writeStored('templates', templates)
  latest.value = { templates, at: Date.now() }
}

/**
 * sayHowTold ends a sentence such as 核实了…. It is the only place that promises a message, and does so only where
 * the server has just confirmed a consent for that kind. Everybody else hears where to look.
 */
export function sayHowTold(kind: string): string {
  const { templates, at } = latest.value
  const canCome = Date.now() - at < trustedFor && templateOf(templates, kind)?.allowed
  return canCome ? '，微信会告诉您' : '，在首页的“消息”里看'
}

/** lacksConsent reports whether this kind of message needs a consent that the phone can ask for. */
export const lacksConsent = (kind: string): boolean => templateOf(latest.value.templates, kind)?.allowed === 0

/** sayConsentsLeft is the line under 微信提醒. */
export function sayConsentsLeft(templates: Template[]): string {
  if (templates.length && templates.every((t) => t.long_term && t.allowed)) return '会一直提醒您'
  const left = new Map(templates.map((t) => [t.template_id, t.allowed]))
  return `还能收到${[...left.values()].reduce((a, b) => a + b, 0)}条，点一下再加`
}

/** readNews returns the kinds of message with the consents that are left, and stores their templates. */
export async function readNews() {
  const answer = await call('get', '/api/v1/me/subscriptions', {})
  if (inWechatBrowser) answer.items = [] // only the mini-program can ask for them
  storeTemplates(answer.items)
  learned = true
  return answer
}

/** learnNews loads the templates before the tap, in which there is no time. Without a line the stored ones serve. */
export async function learnNews(): Promise<void> {
  if (!learned || !knownTemplates().length) await readNews().catch(() => undefined)
}

/**
 * askForNews opens WeChat's panel and resolves when it is closed, with whether there was one. Call it first in
 * the handler of an element with data-eventsync: other taps are handled a moment too late for WeChat.
 */
export function askForNews(occasion: Occasion): Promise<boolean> {
  if (oncePerVisit.includes(occasion) && Date.now() - visitAskedAt < visitLasts) return Promise.resolve(false)
  const all = knownTemplates()
  const wanted = occasions[occasion].flatMap((kind) => templateOf(all, kind) ?? [])
  if (wanted.length && opensVisit.includes(occasion)) visitAskedAt = Date.now()
  return askFor(wanted, false)
}

/** askForMoreNews asks for the next three of all templates, and resolves when the server knows the answer. */
export function askForMoreNews(): Promise<boolean> {
  failureShown = false
  const times = (t: Template) => timesAsked.get(t.template_id) ?? 0
  return askFor(knownTemplates().sort((a, b) => times(a) - times(b) || a.allowed - b.allowed), true)
}

/** pickTemplates prefers those without a consent. One panel may not mix long-term and one-time templates. */
function pickTemplates(wanted: Template[], inOrder: boolean): string[] {
  const open = wanted.filter((t) => !(t.long_term && t.allowed))
  const sorted = inOrder ? open : [...open.filter((t) => !t.allowed), ...open.filter((t) => t.allowed)]
  const alike = sorted.filter((t) => t.long_term === sorted[0].long_term)
  return [...new Set(alike.map((t) => t.template_id))].slice(0, most)
}

async function askFor(wanted: Template[], onRequest: boolean): Promise<boolean> {
  const ids = pickTemplates(wanted, onRequest)
  if (!ids.length) return false
  for (const id of ids) timesAsked.set(id, (timesAsked.get(id) ?? 0) + 1)
  const results = await openPanel(ids).catch(explainNoPanel)
  if (!results) return true
  const tap = Date.now().toString(36) + Math.random().toString(36).slice(2, 8)
  // WeChat reports the same answer to the server, so a lost request loses no consent.
  const reported = call('post', '/api/v1/me/subscriptions', { body: { results, tap } }).then(
    (answer) => storeTemplates(answer.items),
    () => undefined,
  )
  if (onRequest) await reported
  return true
}

/** explainNoPanel speaks once a visit: the resident came to do something else. */
function explainNoPanel(failure: { errCode?: number }): undefined {
  if (failureShown) return
  failureShown = true
  const inbox = '社区的消息，在首页的“消息”里都能看到。'
  if (failure.errCode === switchedOff) offerSettings('微信提醒关着', '到设置里打开，才收得到提醒。' + inbox)
  else showFailure('微信提醒没有开通', '以后可以在“我家”里点“微信提醒”。' + inbox)
}

function openPanel(ids: string[]): Promise<Results> {
  // #ifdef MP-WEIXIN
  return new Promise((done, fail) =>
    uni.requestSubscribeMessage({
      tmplIds: ids,
      success: (r) => done(Object.fromEntries(ids.map((id) => [id, resultOf((r as unknown as Results)[id])]))),
      fail,
    }),
  )
  // #endif
  // #ifdef H5
  return new Promise((done, fail) =>
    uni.showModal({
      title: '微信（演示）',
      content: '共缔申请给您发送通知',
      cancelText: '拒绝',
      confirmText: '允许',
      success: (r) => {
        const results = Object.fromEntries(ids.map((id) => [id, r.confirm ? 'accept' : 'reject']))
        const data = { openid: standInPerson(), results }
        uni.request({ url: '/_standin/subscribe', method: 'POST', data, complete: () => done(results) })
      },
      fail,
    }),
  )
  // #endif
}

// #ifdef MP-WEIXIN
/** resultOf reduces WeChat's answers, such as acceptWithAudio and filter, to the three that the server takes. */
const resultOf = (answer = ''): string => (answer.startsWith('accept') ? 'accept' : answer === 'ban' ? 'ban' : 'reject')
// #endif
