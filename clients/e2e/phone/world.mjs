// People and homes of the demo, as the journeys of the phone need them.
import { after } from 'node:test'
import { dayAhead } from '../dates.mjs'
import { fetchWithinLimit } from '../fetch.mjs'

export const BASE = process.env.BASE
export const api = BASE + '/api/v1'
const password = 'Gong-Di-2026'

export async function ask(method, path, body, token) {
  const answer = await fetchWithinLimit(path.startsWith('/_') ? BASE + path : api + path, {
    method,
    headers: { 'Content-Type': 'application/json', ...(token ? { Authorization: 'Bearer ' + token } : {}) },
    body: body && JSON.stringify(body),
  })
  const text = await answer.text()
  if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${text}`)
  return text ? JSON.parse(text) : undefined
}

const tokens = {}
export const office = async (role = 'street') =>
  (tokens[role] ??= (await ask('POST', '/staff/session', { username: 'demo-' + role, password })).token)

/** colleague is a second clerk of the street, for what takes two people. */
export async function colleague() {
  const { items } = await ask('GET', '/staff/accounts', undefined, await office('admin'))
  const { area } = items.find((a) => a.username === 'demo-street')
  const account = { username: 'clerk-' + Date.now(), password: 'Gong-Di-2027' }
  await ask('POST', '/staff/accounts', { ...account, name: '测试同事', role: 'street', area }, await office('admin'))
  const first = await ask('POST', '/staff/session', account)
  await ask('PUT', '/staff/password', { old_password: account.password, new_password: password }, first.token)
  return (await ask('POST', '/staff/session', { ...account, password })).token
}

export async function login(openid) {
  const { code } = await ask('POST', '/_standin/codes', { openid })
  return (await ask('POST', '/auth/wechat', { code })).token
}

/** denyNamesakes says 都不是同一个人 of an estate whose list repeats a name, so that its owners' votes can be published. */
export async function denyNamesakes(estateId, token) {
  const path = `/staff/estates/${estateId}/roll-answers`
  const { questions } = await ask('GET', path, undefined, token)
  const answers = questions.filter((q) => q.kind === 'same_owner').map(({ kind, property_ids }) => ({ kind, property_ids, yes: false }))
  if (answers.length) await ask('POST', path, { answers }, token)
}

let people = 0
export const makePerson = () => `journey-${Date.now().toString(36)}-${++people}`

/** openMotion is the vote of all owners that runs in the demo. */
export async function openMotion(kind = 'ordinary') {
  const { items } = await ask('GET', '/staff/motions?page_size=200', undefined, await office())
  return items.find((m) => m.status === 'open' && m.kind === kind && m.method === 'yes_no' && m.scope.type === 'estate')
}

let sample
/** sampleOwner is the demo's own resident, whose vote is left to the journey that takes her phone. */
export async function sampleOwner() {
  if (sample) return sample
  const { openid } = (await ask('GET', '/_demo/logins')).resident
  const token = await login(openid)
  const [home] = (await ask('GET', '/me', undefined, token)).bindings
  return (sample = { openid, token, home })
}

const taken = new Set()
/** freeVoter is somebody on the roll who has not voted and whom no other journey uses. */
export async function freeVoter(motion) {
  const list = await ask('GET', `/staff/motions/${motion}/voters?status=none&page_size=200`, undefined, await office())
  const { home } = await sampleOwner()
  const free = list.items.filter((v) => !taken.has(v.voter_id) && v.properties.length === 1 && v.properties[0].id !== home.property_id)
  // A spoiled or unchecked paper would be the first thing that her phone asks about.
  const papers = (await ask('GET', `/staff/motions/${motion}/entries`, undefined, await office())).items
  const voter = free.find((v) => !papers.some((paper) => paper.voter_id === v.voter_id)) ?? free[0]
  taken.add(voter.voter_id)
  return voter
}

/** newNumber is a telephone number that nobody has. */
export const newNumber = () => '1990' + String(Date.now()).slice(-7)

/** voterWithPhone is a free voter whose telephone the office has just written into its list. */
export async function voterWithPhone(motion) {
  const voter = await freeVoter(motion)
  const home = '/staff/properties/' + voter.properties[0].id
  const number = newNumber()
  const { owners, version } = await ask('GET', home, undefined, await office())
  const known = owners.map((o, i) => ({ id: o.id, name: '测试人', ...(i ? {} : { phone: number }) }))
  await ask('PATCH', home, { owners: known, version, reason: '业主来电更正' }, await office())
  return { voter, number }
}

/** bind ties somebody to a home; the office confirms it. */
export async function bind(openid, home, relation = 'owner', name = '测试人') {
  const token = await login(openid)
  const { version } = await ask('GET', '/public/privacy')
  const body = { property_id: home, name, relation, privacy_version: version, ...(relation === 'owner' ? { id_last6: '000000' } : {}) }
  const tie = await ask('POST', '/me/bindings', body, token)
  if (tie.status !== 'verified') await ask('POST', `/staff/bindings/${tie.id}/verify`, {}, await office())
  return token
}

/** ownerBound is a new WeChat user who owns a home that has yet to vote. */
export async function ownerBound(motion) {
  const voter = await freeVoter(motion)
  const openid = makePerson()
  const token = await bind(openid, voter.properties[0].id)
  return { openid, token, voter }
}

const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()

/** formMotion publishes a survey of wishes that asks more than its choice. */
export async function formMotion(terms = {}, ownQuestions) {
  const { scope } = await openMotion('willingness')
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = { scope: { type: 'estate', id: scope.id }, kind: 'willingness', title: '石岭小区改造意愿', text: '是否愿意改造石岭小区？' }
  const motion = await ask('POST', '/staff/motions', { ...draft, ...time, count_until: inDays(7), ...terms }, await office())
  const options = ['供水管网', '排水管网、化粪池', '屋面修缮', '公共照明', '停车位', '加装电梯', '消防设施', '小区道路', '充电设施'].map((label, i) => ({ code: 'w' + i, label }))
  const questions = ownQuestions ?? [
    { code: 'works', type: 'ranking', label: '最想改哪几样？', most: 3, required: true, options },
    { code: 'old', type: 'number', label: '家里有几位60岁以上的老人？', unit: '位', min: 0, max: 10, sensitive: true },
  ]
  const survey = { title: '改造意愿', audience: { type: 'estate', id: scope.id }, unit: 'household', anonymous: false, motion_id: motion.id, questions }
  await ask('POST', '/staff/surveys', { ...survey, ...time }, await office())
  return ask('POST', `/staff/motions/${motion.id}/publish`, undefined, await office())
}

/** castByChild lets somebody with a grant vote for an owner, and gives who that was. */
export async function castByChild(motion, { token, voter: { voter_id } }) {
  const grant = await ask('POST', '/me/grants', { voter_id, motion_id: motion.id, until: motion.closes_at }, token)
  const openid = makePerson()
  const child = await login(openid)
  const { code } = await ask('POST', '/_standin/phone-codes', { openid, phone: newNumber() })
  await ask('POST', `/grants/${grant.token}/accept`, { phone_code: code }, child)
  await ask('PUT', `/motions/${motion.id}/ballots/${voter_id}`, { choice: 'agree' }, child)
  return openid
}

/** rollUnderCheck is the draft of a vote whose roll the owners may look at. */
export async function rollUnderCheck(motion) {
  const draft = await ask('POST', `/staff/motions/${motion}/copy`, {}, await office())
  return ask('POST', `/staff/motions/${draft.id}/roll-check`, { until: inDays(7) }, await office())
}

/** paperDiffers enters a paper against what somebody has voted on the phone. */
export async function paperDiffers(motion, voter) {
  const paper = { channel: 'paper', choice: 'oppose', signed_on: dayAhead(0), reason: '重新填写' } // some doors of the demo have a spoiled one
  await ask('PUT', `/staff/motions/${motion.id}/ballots/${voter.voter_id}`, paper, await office())
  return ask('POST', `/staff/motions/${motion.id}/ballots/${voter.voter_id}/confirm`, {}, await office('community'))
}

/** meetingNow is a meeting of somebody's estate into which one signs. */
export async function meetingNow(token) {
  const [{ estate_id }] = (await ask('GET', '/me', undefined, token)).bindings
  const call = { kind: 'mobilisation', title: '改造动员会', place: '社区二楼', audience: { type: 'estate', id: estate_id } }
  const meeting = await ask('POST', '/staff/meetings', { ...call, from: inDays(-0.02), until: inDays(0.1) }, await office())
  await ask('POST', `/staff/notices/${meeting.notice_id}/publish`, undefined, await office())
  return meeting
}

/** answeredCase is a report of somebody's that the office has answered. */
export async function answeredCase(token) {
  const [{ estate_id }] = (await ask('GET', '/me', undefined, token)).bindings
  const report = await ask('POST', '/complaints', { text: '楼道的灯坏了', estate_id }, token)
  for (const step of ['accept', 'assign', 'take', 'answer'])
    await ask('POST', `/staff/complaints/${report.id}/${step}`, { text: '灯换好了，楼道都查过' }, await office())
  return report
}

/** likeCase is a neighbour's report about the building of somebody's home. */
export async function likeCase(motion, { token }) {
  const [{ estate_id, building }] = (await ask('GET', '/me', undefined, token)).bindings
  const neighbour = await ownerBound(motion)
  return ask('POST', '/complaints', { text: '楼道的灯坏了', estate_id, place: building }, neighbour.token)
}

/** openSurvey asks the homes of somebody's estate one question, until the test ends. */
export async function openSurvey(t, token) {
  const [{ estate_id }] = (await ask('GET', '/me', undefined, token)).bindings
  const questions = [{ code: 'light', type: 'yesno', label: '楼道的灯够亮吗？', required: true }]
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = { title: '楼道照明', audience: { type: 'estate', id: estate_id }, unit: 'household', anonymous: false, questions, ...time }
  const { id } = await ask('POST', '/staff/surveys', draft, await office())
  t.after(async () => ask('POST', `/staff/surveys/${id}/close`, undefined, await office()))
  return ask('POST', `/staff/surveys/${id}/publish`, undefined, await office())
}

/** neighbour owns a home that is to pay for a lift and has not signed. */
export async function neighbour() {
  const { items } = await ask('GET', '/staff/lift-plans', undefined, await office())
  const plan = items.find((p) => p.status === 'open')
  const { homes } = (await ask('GET', `/staff/lift-plans/${plan.id}/page`, undefined, await office())).agreement
  const home = homes.findLast((h) => h.share_fen && !h.signed && !taken.has(h.property_id))
  taken.add(home.property_id)
  const openid = makePerson()
  return { openid, token: await bind(openid, home.property_id), plan, home }
}

let running // the browser, which the journeys on WeChat's simulator do without
after(async () => (await running)?.close())

/** giveVoice lets a browser without a Chinese voice note what it would say. */
const giveVoice = () => {
  const speak = ({ text }) => (window.said = text)
  const speechSynthesis = { cancel() {}, getVoices: () => [{ localService: true, lang: 'zh-CN' }], speak }
  Object.defineProperty(window, 'speechSynthesis', { value: speechSynthesis })
  window.SpeechSynthesisUtterance = class { constructor(text) { this.text = text } }
}

/** phone opens the pages as somebody's phone does; `taps` counts what a finger does. */
export async function phone(t, openid, { number, voice, size = { width: 390, height: 844 }, ...more } = {}) {
  const { launch, open } = await import('../browser.mjs')
  running ??= launch()
  const { context, page, seen } = await open(size, { hasTouch: true, ...more }, running)
  t.after(() => context.close())
  await context.addInitScript(
    ([person, phone]) => {
      if (localStorage.getItem('gongdi.person')) return
      localStorage.setItem('gongdi.person', JSON.stringify(person))
      if (phone) localStorage.setItem('gongdi.phone', JSON.stringify(phone))
    },
    [openid, number],
  )
  await context.addInitScript(() => Object.defineProperty(navigator, 'onLine', { get: () => !sessionStorage.offline }))
  if (voice) await context.addInitScript(giveVoice)
  page.setDefaultTimeout(15_000)
  const asked = new Set() // calls without an answer yet
  page.on('request', (r) => r.url().includes('/api/') && asked.add(r))
  for (const end of ['requestfinished', 'requestfailed']) page.on(end, (r) => asked.delete(r))

  const p = { context, page, seen, taps: 0 }
  let opened = 0
  p.go = (route) => page.goto(`${BASE}/phone/?${++opened}#/pages/${route}`, { waitUntil: 'commit' })
  /** revisit opens a page after the office has changed something: the phone reuses an answer for five seconds. */
  p.revisit = async (route) => {
    await p.settled()
    await page.evaluate(() => Object.keys(localStorage).filter((name) => name.startsWith('gongdi.seen.')).forEach((name) => localStorage.removeItem(name)))
    await p.go(route)
  }
  /** network sets what the phone believes of its network; requests are cut apart from it, so that pages still load. */
  p.network = (up) => page.evaluate((offline) => (sessionStorage.offline = offline), up ? '' : 'yes')
  /** settled waits until the page has asked for all it shows. */
  p.settled = async () => {
    do {
      await Promise.all([...asked].map((r) => r.response().catch(() => undefined)))
      await page.waitForFunction(() => {
        const shown = [...document.querySelectorAll('.phone')].filter((e) => e.offsetParent)
        return shown.length && !shown.some((e) => e.textContent.includes('正在打开'))
      })
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 50))))
    } while (asked.size)
  }
  p.button = (words) => page.locator('uni-button:visible, .uni-modal__btn:visible').filter({ hasText: words }).first()
  /** closePanel declines messages if WeChat's panel is open; that is no tap of ours. */
  p.closePanel = async () => {
    const decline = page.locator('.uni-modal__btn:visible', { hasText: '拒绝' })
    // The panel may be closing already, and a touch would then land on the page beneath it.
    await decline.evaluateAll((buttons) => buttons.forEach((button) => button.click()))
  }
  p.tap = async (words) => {
    if (!/允许|拒绝/.test(words)) await p.closePanel()
    await p.button(words).tap()
    p.taps++
  }
  // The phone learns which messages it may ask for while somebody chooses.
  p.choose = (words) => Promise.all([page.waitForResponse('**/me/subscriptions'), p.tap(words)])
  p.type = (words) => page.locator('textarea:visible').first().fill(words)
  p.sees = (words) => page.getByText(words).locator('visible=true').first().waitFor()
  return p
}
