// Records work that a release left unfinished, for cmd/releaseunfinished_test.go.
//
//   node cmd/testdata/unfinished/record.mjs PROGRAM
//
// PROGRAM is a built release; the files beside this script are those of b9fd718. They are a backup with a vote in its
// counting, a running anonymous survey, two secret tickets and an overpaid lift, and the ids of these. Needs the ports
// 24381 and 24382.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'

const program = resolve(process.argv[2])
const here = fileURLToPath(new URL('.', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'gongdi-unfinished-'))
const [server, wechat] = ['127.0.0.1:24381', '127.0.0.1:24382']
const env = {
  GONGDI_LISTEN: server, GONGDI_RATE_LIMIT: '0', GONGDI_BACKUP_AUTOSTART: 'false',
  GONGDI_WECHAT_BASE_URL: `http://${wechat}`, GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'test',
}
const run = (args, input) => execFileSync(program, args, { cwd: folder, env, input })
const inSeconds = (seconds) => new Date(Date.now() + seconds * 1000)
const day = 86400
const today = inSeconds(8 * 3600).toISOString().slice(0, 10)
const logIns = {}

async function call(who, method, path, body) {
  const headers = who ? { Authorization: `Bearer ${logIns[who]}` } : {}
  if (body && !(body instanceof FormData)) {
    headers['Content-Type'] = 'application/json'
    body = JSON.stringify(body)
  }
  const response = await fetch(path.startsWith('/') ? `http://${server}/api/v1${path}` : path, { method, headers, body })
  if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`)
  return response.status === 204 ? undefined : response.json()
}

const office = (method, path, body) => call('clerk', method, `/staff${path}`, body)

function upload(path, lines) {
  const form = new FormData()
  form.append('file', new Blob([lines.join('\n')]), 'list.csv')
  return office('POST', path, form)
}

// One stairwell of six homes, each with a verified owner. An owner's name in `logIns` is her home's id.
async function addEstate() {
  const rows = [...'甲乙丙丁戊己'].map((name, i) => `临江里,临江社区,1栋,1单元,${i + 1},${i + 1}01,80,测试${name}`)
  const estate = (await upload('/roster-imports', ['小区,社区,楼栋,单元,楼层,房号,面积,产权人', ...rows])).estates[0].id
  const homes = (await office('GET', `/properties?estate_id=${estate}`)).items.map(({ id }) => id)
  const { version } = await call('', 'GET', '/public/privacy')
  for (const home of homes) {
    const { code } = await call('', 'POST', `http://${wechat}/_standin/codes`, { openid: `owner-${home}` })
    logIns[home] = (await call('', 'POST', '/auth/wechat', { code })).token
    const request = { property_id: home, name: '某人', relation: 'owner', privacy_version: version }
    const binding = await call(home, 'POST', '/me/bindings', request)
    await office('POST', `/bindings/${binding.id}/verify`)
  }
  return { estate, homes, unit: (await office('GET', `/estates/${estate}/units`)).items[0].id }
}

const findVoter = async (home, vote) => (await call(home, 'GET', `/motions/${vote}`)).my_ballots[0].voter_id

async function cast(home, vote, choice) {
  return call(home, 'PUT', `/motions/${vote}/ballots/${await findVoter(home, vote)}`, { choice })
}

// Each home signs for 50,000 元 and pays it, the first with 100 元 more. The works cost all 300,000 元.
async function addOverpaidLift({ homes, unit }) {
  const terms = { unit_id: unit, title: '加装电梯', cost_fen: 300_000_00, sharing: { mode: 'equal' } }
  const { id: lift } = await office('POST', '/lift-plans', terms)
  const { id: vote } = await office('POST', '/motions', {
    scope: { type: 'unit', id: unit }, kind: 'special', subject: 'lift', title: '加装电梯', text: '是否同意？',
    opens_at: inSeconds(-60), closes_at: inSeconds(3600),
  })
  await office('PUT', `/lift-plans/${lift}/motion`, { motion_id: vote })
  await office('POST', `/motions/${vote}/publish`)
  for (const home of homes) await cast(home, vote, 'agree')
  await office('POST', `/motions/${vote}/close`, { reason: '全部已投' })
  for (const home of homes) {
    await call(home, 'PUT', `/lift-plans/${lift}/agreement/${home}`, { accept: true, agreement_version: 1 })
  }
  const book = async (path, entry) => {
    const voucher = await office('POST', path, { source: 'cash', ...entry })
    await call('checker', 'POST', `/staff/receipts/${voucher.id}/check`)
  }
  const pledges = (await office('GET', `/pledges?purpose_type=lift&purpose_id=${lift}`)).items
  const overpaid = pledges.find(({ contributor }) => contributor.property_id === homes[0]).id
  for (const { id } of pledges) {
    const sum = id === overpaid ? { amount_fen: 50_100_00, above_share: true } : { amount_fen: 50_000_00 }
    await office('POST', `/pledges/${id}/confirm`, { due_on: today })
    await book(`/pledges/${id}/receipts`, { ...sum, received_on: today, reference: id })
  }
  const purpose = { type: 'lift', id: lift }
  await book('/expenses', { purpose, amount_fen: 300_000_00, paid_on: today, reference: 'A', note: '工程款' })
  return { lift, overpaid }
}

// Four of five homes are satisfied. The last home has not answered.
async function addAnonymousSurvey({ estate, homes }) {
  const { id } = await office('POST', '/surveys', {
    title: '改造满意度', audience: { type: 'estate', id: estate }, unit: 'household', anonymous: true,
    opens_at: inSeconds(-60), closes_at: inSeconds(14 * day),
    questions: [
      { code: 'overall', type: 'satisfaction', label: '总体是否满意', required: true },
      { code: 'remark', type: 'text', label: '意见' },
    ],
  })
  await office('POST', `/surveys/${id}/publish`)
  for (const home of homes.slice(0, 5)) {
    const answers = home === homes[0] ? { overall: 'dissatisfied', remark: '路面还有积水' } : { overall: 'satisfied' }
    await call(home, 'PUT', `/surveys/${id}/response`, { answers })
  }
  return id
}

// Two callers of the hotline ask for secrecy. Only the first ticket is with its department already.
async function addSecretTickets() {
  const { items } = await upload('/complaint-imports', [
    '工单号,诉求内容,来电人,联系电话,是否保密',
    'S1,王试兰反映临江里下水道堵了,王试兰,19900000771,是',
    'S2,李试梅反映临江里下水道返水,李试梅,19900000772,是',
  ])
  await office('POST', `/complaints/${items[0].id}/accept`, { text: '已受理' })
  await office('POST', `/complaints/${items[0].id}/assign`, { department: 'water', text: '请处理' })
  return items.map(({ id }) => id)
}

// Four homes agree and one opposes by phone. The last home's paper agrees, and waits for its check.
async function addCountingVote({ estate, homes }) {
  const { id: vote } = await office('POST', '/motions', {
    scope: { type: 'estate', id: estate }, kind: 'ordinary', title: '改造方案', text: '是否同意？',
    opens_at: inSeconds(-60), closes_at: inSeconds(15), count_until: inSeconds(3 * day),
  })
  await office('POST', `/motions/${vote}/publish`)
  const { receipt } = await cast(homes[0], vote, 'oppose')
  for (const home of homes.slice(1, 5)) await cast(home, vote, 'agree')
  const paperVoter = await findVoter(homes[5], vote)
  await office('PUT', `/motions/${vote}/ballots/${paperVoter}`, { channel: 'paper', choice: 'agree', signed_on: today })
  while ((await office('GET', `/motions/${vote}`)).status !== 'counting') await sleep(1000)
  return { vote, receipt, paperVoter }
}

async function record() {
  while (!(await fetch(`http://${server}/readyz`).catch(() => undefined))?.ok) {
    if (processes.some(({ exitCode }) => exitCode !== null)) throw new Error('a server did not start')
    await sleep(200)
  }
  for (const username of ['clerk', 'checker']) {
    logIns[username] = (await call('', 'POST', '/staff/session', { username, password })).token
  }
  const place = await addEstate()
  const recording = {
    owners: place.homes.map((home) => logIns[home]),
    ...(await addOverpaidLift(place)),
    survey: await addAnonymousSurvey(place),
    tickets: await addSecretTickets(),
    ...(await addCountingVote(place)),
  }
  rmSync(join(here, 'backup.age'), { force: true })
  run(['backup', '--no-verify', join(here, 'backup.age')], 'a passphrase of tests')
  writeFileSync(join(here, 'recording.json'), `${JSON.stringify({ at: new Date(), ...recording }, null, 2)}\n`)
}

const password = 'Gong-Di-2026'
for (const username of ['clerk', 'checker']) {
  run(['staff', 'create', '--username', username, '--role', 'street', '--area', '520523001'], password)
}
const processes = [['wechat-standin', '--listen', wechat], ['serve']].map((args) =>
  spawn(program, args, { cwd: folder, env, stdio: 'ignore' }),
)
const ended = Promise.all(processes.map((child) => once(child, 'exit')))
try {
  await record()
} finally {
  for (const child of processes) child.kill()
  await ended
  rmSync(folder, { recursive: true })
}
