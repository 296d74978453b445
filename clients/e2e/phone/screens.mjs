// Every screen with something on it: who holds the phone, where it is, and what is done there.
import { OURS } from '../calls.mjs'
import { findLateCase } from './late-case.mjs'
import { speak } from './reporter.mjs'
import { dayAhead } from '../dates.mjs'
import { newAssembly } from './assemblies.mjs'
import { makeEstate } from './landlord.mjs'
import { applyToAnswer } from './names-only.mjs'
import { ownerWithPaper } from './papers.mjs'
import { announceOutage } from './renewal-world.mjs'
import { applyFor, refuseRequest } from './requests.mjs'
import { publishSurvey } from './surveys.mjs'
import {
  answeredCase, ask, castByChild, colleague, formMotion, likeCase, makePerson, neighbour, office, openMotion, ownerBound, paperDiffers, rollUnderCheck,
  meetingNow, sampleOwner,
} from './world.mjs'

const agree = /^\s*同意/
const write = '**/ballots/**'
const noLine = (where) => (p) => Promise.all([p.network(false), p.page.route(where, (r) => r.abort('internetdisconnected'))])
const brokenServer = (where) => (p) => p.page.route(where, (r) => r.fulfill({ status: 502, body: '' }))
const held = (id, reason, status) => async (p) => {
  const hold = { reason, from: new Date(Date.now() - 7_200_000), until: new Date() }
  await p.page.route('**/v1/motions/' + id, async (r) => r.fulfill({ ...OURS, json: { ...(await (await r.fetch()).json()), hold, status } }))
  await p.page.evaluate((name) => localStorage.removeItem(name), 'gongdi.seen.motion.' + id)
  await p.go('motion/detail?id=' + id)
  await p.sees('街道定了怎么办，才出结果')
}
const noAnswer = (where) => async (p) => {
  await p.page.clock.install()
  await p.page.route(where, () => undefined)
}
const typed = (...values) => async (p) => {
  for (const [i, value] of values.entries()) await p.page.locator('input:visible, textarea:visible').nth(i).fill(value)
}
const question = (n) => (p) => p.sees(`第${n}题`)
const tenSecondsLater = (p) => p.page.clock.fastForward(11_000)
/** laterWithoutLine opens home again when what it showed is an hour old. */
const laterWithoutLine = async (p) => {
  await p.page.evaluate(() => {
    const seen = JSON.parse(localStorage.getItem('gongdi.seen.home'))
    localStorage.setItem('gongdi.seen.home', JSON.stringify({ ...seen, at: seen.at - 3_600_000 }))
  })
  await noLine('**/me/home')(p)
  await p.go('home/index')
  await p.sees(/没有网/)
}

const everyKind = [
  ...['道路', '绿化'].map((label, i) => ({ code: 'row' + i, type: 'satisfaction', grades: 4, matrix: '您对小区下面几项满意吗？', label })),
  { code: 'mark', type: 'scale', min: 1, max: 5, label: '给物业打几分？' },
  { code: 'why', type: 'multiple', label: '哪里不好？', options: [{ code: 'other', label: '其他' }, { code: 'none', label: '都挺好', exclusive: true }] },
  { code: 'line', type: 'text', inline: true, label: '请写明', show_if: { question: 'why', equals: 'other' } },
]

/** allScreens are [name as in the design, page, steps…] by who holds the phone. */
export async function allScreens() {
  const staff = await office()
  const list = (path, token = staff) => ask('GET', path, undefined, token).then((r) => r.items)
  const motion = await openMotion()
  const vote = 'motion/detail?id=' + motion.id
  const door = 'door/index?scene=m:' + motion.id
  const [owner, mother, other, cut] = [await ownerBound(motion.id), await ownerBound(motion.id), await ownerBound(motion.id), await ownerBound(motion.id)]
  const grant = await ask('POST', '/me/grants', { voter_id: mother.voter.voter_id, motion_id: motion.id, until: motion.closes_at }, mother.token)
  const helped = await ownerBound(motion.id)
  const child = await castByChild(motion, helped)
  const roll = await rollUnderCheck(motion.id)
  const report = await answeredCase(other.token)
  await likeCase(motion.id, other)

  const { openid: impatient, late } = await findLateCase()
  const twice = await ownerBound(motion.id)
  await ask('PUT', `/motions/${motion.id}/ballots/${twice.voter.voter_id}`, { choice: 'agree' }, twice.token)
  await paperDiffers(motion, twice.voter)

  const resident = await sampleOwner()
  const { token } = resident
  const [notice] = (await list('/notices', token)).filter((n) => n.kind === 'publicity')
  const [meeting] = (await list('/notices', token)).filter((n) => n.kind === 'meeting')
  const [asks] = (await list('/surveys', token)).filter((s) => s.status === 'open')
  const survey = await ask('POST', `/staff/surveys/${asks.id}/copy`, {}, staff)
  await ask('POST', `/staff/surveys/${survey.id}/publish`, undefined, staff)
  const anonymous = await publishSurvey({ id: motion.scope.id }, { anonymous: true })
  const [archived] = await list('/complaints', token)

  const [payer, signer] = [await neighbour(), await neighbour()]
  const { plan } = payer
  const account = { holder: '供电局家属院1栋1单元共管户', bank: '某某银行金沙支行', number: '6200000000000001' }
  const due_on = dayAhead(20)
  const agreement = `/lift-plans/${plan.id}/agreement/${signer.home.property_id}`
  await ask('PUT', agreement, { accept: true, agreement_version: 1 }, signer.token)
  const { waiting } = await ask('PUT', `/staff/ledger/account?purpose_type=lift&purpose_id=${plan.id}`, { account, due_on }, staff)
  await ask('POST', `/staff/ledger/accounts/${waiting.id}/confirm`, undefined, await colleague())

  const all = await list('/staff/motions?page_size=200')
  const passed = all.find((m) => m.status === 'closed' && m.kind === 'ordinary')
  const soon = all.find((m) => m.status === 'scheduled')
  const form = await formMotion()
  const household = await ownerBound(form.id)
  const graded = await formMotion({}, everyKind)
  const grader = await ownerBound(graded.id)
  const grading = 'motion/detail?id=' + graded.id
  const failed = await formMotion()
  await ask('POST', `/staff/motions/${failed.id}/close`, { reason: '没有人投票' }, staff)
  const asked = 'motion/detail?id=' + form.id
  const summary = '更换供水管网和排水管网，屋面重做防水，楼道粉刷。'.repeat(8)
  const { id: long, owner: ownerThere } = await newAssembly({ kind: 'ordinary', title: '粉刷楼道', text: summary, summary })
  const reader = await ownerThere()
  const denier = await ownerWithPaper({ door_list: true })
  const [unit] = await list(`/staff/estates/${(await makeEstate()).near.estate.id}/units`)
  const outage = await announceOutage(unit)
  const landlord = await ownerBound(motion.id)
  const tenant = await applyFor(landlord.voter.properties[0].id, { contact_phone: '19900000789' })
  const refused = await applyFor(landlord.voter.properties[0].id)
  await refuseRequest(refused.id, '租房合同已经到期，请带新的合同来')

  const unverified = await applyToAnswer()
  return {
    [unverified.openid]: [
      ['02h-ballot', unverified.page], ['02h-received', unverified.page, agree, '提交：同意', '允许'], ['02h-home', 'home/index'],
      ['02h-verify', 'home/index', '想核实身份'],
    ],
    [tenant.openid]: [['02e-waiting', 'bind/request?id=' + tenant.id]],
    [refused.openid]: [['02f-refused', 'bind/request?id=' + refused.id], ['02f-home', 'home/index']],
    [landlord.openid]: [
      ['02g-landlord', 'me/household?id=' + tenant.id], ['02g-settled', 'me/household?id=' + refused.id],
    ],
    [makePerson()]: [
      ['01-estate', 'door/index?scene=u:' + unit.id],
      ['01-forwarded', 'home/index', (p) => p.go('door/index?scene=n:' + outage.id)],
    ],
    [makePerson()]: [
      ['01-door', door], ['01-not-open-yet', 'door/index?scene=m:' + soon.id], ['02a-stair', door, '去投票'], ['02b-door', door, '去投票', '1单元'],
      ['02c-phone', door, '去投票', '1单元', '201', '拒绝'], ['02c-name', door, '去投票', '1单元', '201', '拒绝', '是，并同意条款', '拒绝'],
      ['02c-keypad', door, '去投票', '1单元', '201', '拒绝', '是，并同意条款', '拒绝', (p) => p.page.locator('.digits:visible').tap()],
      ['02c-relation', door, '去投票', '1单元', '201', '拒绝', '不是'], ['terms-list', door, '去投票', '1单元', '201', '拒绝', '先看条款'],
      ['02d-not-matched', door, '去投票', '1单元', '201', '拒绝', '是，并同意条款', '拒绝', typed('张某某', '123456'), '同意条款，核对'],
      ['03-home-waiting', 'home/index'], ['12b-child-sees', 'help/child?token=' + grant.token], ['privacy', 'text/privacy'],
      ['privacy-agreement', 'text/privacy?part=agreement'],
    ],
    [makePerson()]: [['03-home-new', 'home/index'], ['terms-say', 'report/say'], ['terms-report', 'report/check'], ['terms-refused', 'report/check', '不同意条款'],
      ['02a-estate', 'bind/stair'], ['10-no-cases', 'report/list'], ['entered-none', 'doubts/entered'], ['13-no-messages', 'inbox/index']],
    [owner.openid]: [
      ['03-home', 'home/index'], ['04a-question', vote], ['04b-chosen', vote, agree], ['text', 'text/index?motion=' + motion.id],
      ['07a-notice', 'notice/detail?id=' + notice.id], ['07a-meeting', 'notice/detail?id=' + meeting.id], ['07b-object', 'notice/object?id=' + notice.id],
      ['09a-say', 'report/say'], ['09b-hand-in', 'report/check', typed('一楼下水道堵了，污水漫到楼道')],
      ['09c-danger', 'report/check', typed('楼道里闻到煤气味'), '交上去', (p) => p.sees('闻得到')],
      ['09d-danger-case', 'report/list', '煤气味', (p) => p.sees('一步一步')],
      ['roll', 'me/roll?id=' + roll.id], ['roll-wrong', 'me/roll?id=' + roll.id, '这里不对'],
      ['14-me', 'me/index'], ['my-money', 'me/money'], ['correct', 'me/correct'], ['data', 'me/data'], ['data-open', 'me/data', '我的房子'], ['phones', 'me/phones'], ['sms', 'me/sms'], ['leave', 'me/leave'],
      ['16a-home-offline', 'home/index', laterWithoutLine],
    ],
    [helped.openid]: [['03-home-voted', 'home/index'], ['05-cast-by-child', vote], ['dispute', vote, '不是我投的'], ['04-change', vote, '您自己投']],
    [denier.openid]: [
      ['entered-card', 'home/index'], ['entered', 'doubts/entered'], ['entered-deny', 'doubts/entered', '不是我签的'],
      ['entered-denied', 'doubts/entered', '不是我签的', '提交'], ['entered-result', 'motion/result?id=' + denier.motion],
      ['result-checks', 'motion/result?id=' + denier.motion, '查查票数对不对'],
      ['doors', 'motion/result?id=' + denier.motion, '查查票数对不对', '哪些家交了票'],
      ['receipt', 'motion/result?id=' + denier.motion, '查查票数对不对', '核对我的票'],
      ['evidence', 'motion/result?id=' + denier.motion, '查查票数对不对', '想重新数一遍票'],
      ['sign-in', 'meeting/sign?scene=s:' + (await meetingNow(denier.token)).code],
      ['report-spot', 'report/check', '在哪里', '写几栋、什么位置'],
      ['report-spoken', 'report/say', speak, '交上去', (p) => p.sees('没有危险，好了')],
      ['report-add', 'report/check', typed('楼道的灯坏了'), '交上去', '补充情况'],
      ['report-unsent', 'report/check', typed('门禁坏了'), noLine('**/v1/complaints'), '交上去'], ['report-unsent-home', 'home/index'],
    ],
    [child]: [['12c-child-voted', vote], ['03-home-of-child', 'home/index']],
    [mother.openid]: [
      ['12a-ask-a-child', 'help/ask?motion=' + motion.id], ['12a-asked', 'help/ask?motion=' + motion.id, '发给孩子', (p) => p.sees('链接复制好了')], ['30a-check-code', 'check/index'],
      ['30b-check', ...(await openSelfCheck())],
      ['30c-check-number', ...(await openSelfCheck()), '微信手机号：'],
      ['30d-check-share', ...(await openSelfCheck()), '转发：'],
    ],
    [other.openid]: [['09b-neighbours', 'report/check'], ['10a-joined', 'report/check', '我也遇到'], ['10b-fixed', 'report/case?id=' + report.id], ['11a-preface', 'survey/fill?id=' + anonymous.id], ['11-survey', 'survey/fill?id=' + survey.id]],
    [household.openid]: [
      ['04c-form', asked], ['04c-form-many', asked, agree, '排水管网', '加装电梯'],
      ['04d-form-number', asked, '屋面修缮', '下一题', '＋'],
      ['04e-form-check', asked, '这题不答'],
      ['06b-not-passed', 'motion/result?id=' + failed.id],
    ],
    [grader.openid]: [
      ['11b-matrix', grading, agree, question(2), '基本满意', question(3), '上一题'], ['11b-scale', grading, '非常满意', question(4)],
      ['11b-line', grading, /^3$/, '其他', typed('路灯不亮')],
    ],
    [reader.openid]: [
      ['04g-long-summary', 'motion/detail?id=' + long], ['04h-held', 'home/index', held(long, 'restored', 'open')],
      ['04h-held-counting', 'home/index', held(long, 'outage', 'counting')],
    ],
    [impatient]: [['report-late', 'report/case?id=' + late.id]],
    [twice.openid]: [['04f-two-ballots', 'motion/conflict?id=' + motion.id]],
    [resident.openid]: [
      ['03-home-sample', 'home/index'], ['07c-my-objection', 'notice/detail?id=' + notice.id],
      ['10a-case', 'report/case?id=' + archived.id], ['10-cases', 'report/list'], ['13-inbox', 'inbox/index'],
    ],
    [payer.openid]: [
      ['06a-passed', 'motion/result?id=' + passed.id], ['08a-share', 'lift/share?id=' + plan.id],
      ['08c-agreement', 'lift/sign?id=' + plan.id, '看协议全文'], ['08c-sign', 'lift/sign?id=' + plan.id], ['08c-signing', 'lift/sign?id=' + plan.id, '我签字'], ['08d-nothing-pledged', 'lift/pay?id=' + plan.id],
    ],
    [signer.openid]: [['08d-pay', 'lift/pay?id=' + plan.id]],
    [cut.openid]: [
      ['16c-offline', vote, agree, noLine(write), '提交：同意', '拒绝'], ['16d-error', vote, brokenServer(write), '再试一次'],
      ['05-done', vote, (p) => p.page.unrouteAll(), '再试一次'], 
      ['16b-slow', vote, '想改一改', '不同意', noAnswer(write), '提交：不同意', '拒绝', tenSecondsLater],
    ],
  }
}

/** openSelfCheck returns the route of a new self-check, and the step that waits for its automatic part. */
async function openSelfCheck() {
  const { code } = await ask('POST', '/staff/system/phone-check-codes', { client: 'browser' }, await office('admin'))
  return ['check/index?scene=' + code, (p) => p.sees('通过了3项')]
}
