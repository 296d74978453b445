// Records what a release stored, for cmd/release_test.go.
//
//   node cmd/testdata/releases/record.mjs COMMIT PROGRAM
//
// PROGRAM is that commit, built. The folder COMMIT gets three backups of its demo, in which an owners' vote and a poll
// are running, with a few awkward cases added (backup.age by the command; nightly.age and the folder incremental by
// the server), its answers about that data, and the signed records of one vote. Needs sqlite3.
import { execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'

const [commit, program] = process.argv.slice(2)
const here = fileURLToPath(new URL('.', import.meta.url))
const out = join(here, commit)
const staff = '/api/v1/staff'
const run = (args, options) => execFileSync(program, args, { encoding: 'utf8', ...options })
const show = (path) => execFileSync('git', ['show', `${commit}:${path}`], { cwd: here, maxBuffer: 1 << 26 })
const save = (name, content) => writeFileSync(join(out, name), content)
const tokens = {}
let base

async function send(who, method, path, body) {
  await sleep(25) // stays below the rate limit
  const headers = who ? { Authorization: `Bearer ${tokens[who]}` } : {}
  if (body && !(body instanceof FormData)) [headers['Content-Type'], body] = ['application/json', JSON.stringify(body)]
  return fetch(new URL(path, base), { method, headers, body })
}

async function call(who, method, path, body) {
  const response = await send(who, method, path, body)
  if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`)
  return response.json()
}

async function logInResident(standin, openid) {
  const { code } = await call('', 'POST', `${standin}codes`, { openid })
  tokens[openid] = (await call('', 'POST', '/api/v1/auth/wechat', { code })).token
}

// Homes whose labels a later normalisation would write differently; returns the queries that find them.
async function addLabels() {
  const form = new FormData()
  form.append('file', new Blob([readFileSync(join(here, 'labels.xlsx'))]), 'labels.xlsx')
  const estate = (await call('street', 'POST', `${staff}/roster-imports`, form)).estates[0].id
  const homes = (await call('street', 'GET', `${staff}/properties?estate_id=${estate}`)).items
  return homes.flatMap(({ building, unit, room, label }) => [
    ['payer', `/api/v1/estates/${estate}/properties?${new URLSearchParams({ building, unit })}`],
    ['street', `${staff}/properties?${new URLSearchParams({ estate_id: estate, building, unit, room })}`],
    ['street', `${staff}/search?${new URLSearchParams({ kind: 'home', q: `门牌小区${label}` })}`],
  ])
}

// A home pledges to a lift, pays, is refunded, pledges again through the office, signs and pays.
async function addRefundedPledge() {
  const estate = (await call('street', 'GET', `${staff}/estates`)).items.find((e) => e.name === '供电局家属院').id
  const plans = (await call('street', 'GET', `${staff}/lift-plans?page_size=100`)).items
  const units = (await call('street', 'GET', `${staff}/estates/${estate}/units`)).items
  const { id: unitID, building, unit } = units.findLast(({ id }) => !plans.some((plan) => plan.unit_id === id))
  const query = new URLSearchParams({ estate_id: estate, building, unit })
  const home = (await call('street', 'GET', `${staff}/properties?${query}`)).items.at(-1).id
  const { version } = await call('', 'GET', '/api/v1/public/privacy')
  const binding = { property_id: home, name: '某人', relation: 'owner', privacy_version: version }
  const bound = await call('payer', 'POST', '/api/v1/me/bindings', binding)
  await call('street', 'POST', `${staff}/bindings/${bound.id}/verify`)
  const plan = await call('street', 'POST', `${staff}/lift-plans`, {
    unit_id: unitID, title: '方案一', cost_fen: 45000000, other_fen: 0, subsidy: { mode: 'fixed', amount_fen: 10000000 },
    sharing: { mode: 'coefficient', coefficients: { 1: 0, 2: 50, 3: 100, 4: 110, 5: 120, 6: 130, 7: 140 } },
  })
  const amount = plan.shares.find((share) => share.property_id === home).share_fen
  const today = new Date(Date.now() + 8 * 3600e3).toISOString().slice(0, 10)
  const book = async (pledge, kind, reference) => {
    const entry = { amount_fen: amount, received_on: today, reference }
    const voucher = await call('street', 'POST', `${staff}/pledges/${pledge.id}/${kind}`, entry)
    await call('checker', 'POST', `${staff}/receipts/${voucher.id}/check`)
  }
  const pledge = () => call('street', 'POST', `${staff}/pledges`, {
    purpose: { type: 'lift', id: plan.id }, contributor: { type: 'household', property_id: home },
    source: 'cash', amount_fen: amount, due_on: today,
  })
  const first = await pledge()
  await book(first, 'receipts', 'A')
  await book(first, 'refunds', 'B')
  await book(await pledge(), 'receipts', 'C')
  await call('payer', 'PUT', `/api/v1/lift-plans/${plan.id}/agreement/${home}`, { agreement_version: 1, accept: true })
  return plan.id
}

// A notice with two attachments; returns the SHA-256 of what each of their paths serves.
async function addUploads() {
  const ids = []
  for (const path of ['clients/e2e/office/testdata/hard-code.png', 'clients/resident/src/static/share-card.png']) {
    const form = new FormData()
    form.append('file', new Blob([show(path)]), 'picture.png')
    ids.push((await call('street', 'POST', `${staff}/files`, form)).id)
  }
  const notice = await call('street', 'POST', `${staff}/notices`, {
    kind: 'announcement', title: '附图', body: '见附件', audience: { type: 'street', id: '520523001' }, file_ids: ids,
  })
  const sums = {}
  for (const path of ids.map((id) => `${staff}/notices/${notice.id}/files/${id}`)) {
    const response = await send('street', 'GET', path)
    if (!response.ok) throw new Error(`GET ${path}: ${await response.text()}`)
    sums[path] = createHash('sha256').update(Buffer.from(await response.arrayBuffer())).digest('hex')
  }
  return sums
}

// The demo makes no backups, so a server is started on its data for as long as `work` takes.
async function withServer(env, work) {
  const demoBase = base
  base = 'http://127.0.0.1:24380'
  const server = spawn(program, ['serve'], { env: { ...env, GONGDI_LISTEN: new URL(base).host }, stdio: 'inherit' })
  const ended = once(server, 'exit')
  try {
    while (!(await send('', 'GET', '/readyz').catch(() => undefined))?.ok) {
      if (server.exitCode !== null) throw new Error('the server did not start')
    }
    await work()
  } finally {
    server.kill()
    await ended
    base = demoBase
  }
}

// Waits for the backup that follows `trigger`, and returns it.
async function awaitBackup(trigger) {
  const readLast = async () => (await call('admin', 'GET', `${staff}/system/backups`)).items[0]
  const before = await readLast()
  await trigger()
  for (let seconds = 0; seconds < 120; seconds++) {
    await sleep(1000)
    const last = await readLast()
    if (last?.state === 'verified' && last.path !== before?.path) return last
  }
  throw new Error(`last backup: ${JSON.stringify(await readLast())}`)
}

// Setting the passphrase makes a manual backup.
function setBackups(folder, incremental) {
  return awaitBackup(async () => {
    const settings = { folder, incremental, passphrase: 'a passphrase of nights' }
    const response = await send('admin', 'PUT', `${staff}/system/backup-settings`, settings)
    if (!response.ok) throw new Error(await response.text())
  })
}

// Once the earlier backups are dated a year back, the night's is due. Returns its path.
async function makeNightlyBackup(env) {
  const backdate = 'UPDATE backups SET started_at = (substr(started_at, 1, 4) - 1) || substr(started_at, 5)'
  const database = env.GONGDI_DATABASE.replace('sqlite:', '')
  const made = await awaitBackup(() => execFileSync('sqlite3', ['-cmd', '.timeout 5000', database, backdate]))
  if (made.kind !== 'nightly') throw new Error(`last backup: ${JSON.stringify(made)}`)
  return made.path
}

// The folder holds an incremental backup already, so this one adds only the later uploads.
async function saveNightlyBackups(env, folder) {
  cpSync(await makeNightlyBackup(env), join(out, 'incremental', 'nightly.age'))
  cpSync(join(folder, 'gongdi-uploads'), join(out, 'incremental', 'gongdi-uploads'), { recursive: true })
  await setBackups(folder, false)
  cpSync(await makeNightlyBackup(env), join(out, 'nightly.age'))
}

// Annuls a sealed vote, and saves its bundle and its signed records; returns its id.
async function saveSignedRecords() {
  const { id } = (await call('street', 'GET', `${staff}/motions?status=closed`)).items.at(-1)
  const path = `${staff}/motions/${id}`
  const ending = await call('street', 'POST', `${path}/annul`, { by: 'court', document: '民初1号', reason: '程序违法' })
  await call('checker', 'POST', `${staff}/endings/${ending.id}/confirm`)
  save('annulment.json', JSON.stringify((await call('street', 'GET', path)).annulled))
  for (const name of ['evidence.zip', 'service-record.json']) {
    const response = await send('street', 'GET', `${path}/${name}`)
    if (!response.ok) throw new Error(`GET ${path}/${name}: ${await response.text()}`)
    save(name, Buffer.from(await response.arrayBuffer()))
  }
  return id
}

// Lists, and for the first few of their items each page below them.
const lists = {
  estates: ['/buildings', '/units'], properties: [''], motions: ['', '/tally', '/voters?page_size=10'],
  notices: [''], complaints: [''], surveys: ['', '/results'], 'lift-plans': ['', '/page'], pledges: [''],
  projects: [''], schemes: [''], bindings: [], receipts: [],
}

async function listQueries() {
  const queries = ['source', 'estate', 'lift', 'month'].map((by) => ['street', `${staff}/ledger/totals?by=${by}`])
  for (const [name, pages] of Object.entries(lists)) {
    const path = `${staff}/${name}?page_size=12`
    const response = await send('street', 'GET', path)
    if (!response.ok) continue
    queries.push(['street', path])
    for (const { id } of (await response.json()).items) {
      queries.push(...pages.map((page) => ['street', `${staff}/${name}/${id}${page}`]))
    }
  }
  for (const path of ['me', 'motions', 'pledges', 'notices', 'complaints', 'inbox', 'public/result-key']) {
    queries.push(['payer', `/api/v1/${path}`], ['demo-resident-017', `/api/v1/${path}`])
  }
  return queries
}

async function record(welcome, data) {
  base = /API +(\S+)/.exec(welcome)[1]
  const env = {
    GONGDI_DATABASE: `sqlite:${data}/gongdi.db`, GONGDI_FILES: `file:${data}/files`,
    GONGDI_DATA_KEY_FILE: `${data}/data.key`,
  }
  const password = 'Gong-Di-2026'
  run(['staff', 'create', '--username', 'checker', '--role', 'street', '--area', '520523001'], { env, input: password })
  for (const [who, username] of [['street', 'demo-street'], ['checker', 'checker'], ['admin', 'demo-admin']]) {
    tokens[who] = (await call('', 'POST', `${staff}/session`, { username, password })).token
  }
  for (const openid of ['payer', 'demo-resident-017']) await logInResident(/stand-in +(\S+)/.exec(welcome)[1], openid)
  const queries = await addLabels()
  const plan = await addRefundedPledge()
  const earlierUploads = await addUploads()
  const purpose = `purpose_type=lift&purpose_id=${plan}`
  queries.push(['street', `${staff}/pledges?${purpose}`], ['street', `${staff}/ledger?${purpose}`])
  await sleep(30_000) // the demo adds its past year in the background
  const backups = join(data, 'backups')
  await withServer(env, () => setBackups(backups, true))
  const uploads = { ...earlierUploads, ...(await addUploads()) }
  const sealed = await saveSignedRecords()
  await sleep(15_000) // the figures follow
  queries.push(['street', `${staff}/motions/${sealed}`], ...(await listQueries()))
  run(['backup', '--no-verify', join(out, 'backup.age')], { env, input: 'a passphrase of tests' })
  const answers = []
  for (const [who, path] of queries) {
    const response = await send(who, 'GET', path)
    if (response.ok) answers.push({ who, path, body: await response.json() })
    else console.warn(`left out: ${response.status} ${path}`)
  }
  save('answers.json.gz', gzipSync(JSON.stringify({ at: new Date(), tokens, plan, sealed, uploads, answers })))
  await withServer(env, () => saveNightlyBackups(env, backups))
}

rmSync(out, { recursive: true, force: true })
mkdirSync(out)
const temporary = mkdtempSync(join(tmpdir(), 'gongdi-release-'))
const demo = spawn(program, ['demo', '--listen', '127.0.0.1:0'], { env: { TMPDIR: temporary, GONGDI_RATE_LIMIT: '0' } })
try {
  let welcome = ''
  demo.stdout.on('data', (text) => (welcome += text))
  while (!welcome.includes('Seeded at') && demo.exitCode === null) await sleep(200)
  await record(welcome, join(temporary, readdirSync(temporary)[0]))
} finally {
  demo.on('exit', () => rmSync(temporary, { recursive: true })).kill()
}
