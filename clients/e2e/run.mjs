// run.mjs FOLDER-OR-FILE…: runs journeys in one pool of workers, and prints each file's output and time.
// Files of one folder share a demo in batches, in alphabetical order; so a file must pass on a fresh demo, and after
// any of those before it in its folder.
//
// GONGDI           a built program; without it one is built
// GONGDI_WORKERS   how many files run at once; by default one more than there are cores, as files also wait
// GONGDI_PICTURES  1 saves screenshots in pictures/
// BASE             a demo that runs already; all files then use it, one at a time
// WEAPP            a built mini-program; without it the one that `gongdi miniprogram` writes
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, cpSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { availableParallelism, tmpdir } from 'node:os'
import { dirname, join, relative, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { dayAhead, untilMidnight } from './dates.mjs'
import { costOf, fileOf, here, journeys, totalCostOf } from './journeys.mjs'

const BATCH_FILES = 14 // they share one copy of the demo
const ALONE_FROM = 90 // processor seconds from which a file is a batch of its own
const DEMO_TIMEOUT = 5 * 60_000
const FILE_TIMEOUT = 30 * 60_000
const BEFORE_MIDNIGHT = 2 * 60_000

const root = join(here, '../..')
const env = { ...process.env }
const withoutDemo = ['office/hold', 'weapp/smoke'].map(fileOf)
const needsDemo = (file) => !/^(install|webkit)\//.test(file) && !withoutDemo.includes(file)

/** Returns the files that a folder or file names, below clients/e2e or the current folder. .test.mjs is optional. */
function findFiles(name) {
  const paths = [here, '.'].map((from) => relative(here, resolve(from, name)))
  paths.push(...paths.map((path) => `${path}.test.mjs`))
  const files = journeys.filter((file) => paths.includes(file) || paths.includes(dirname(file)))
  if (files.length === 0) throw new Error(`no journeys in ${name}`)
  return files
}

/** Splits sorted files into batches, the longest first. The same files give the same batches on every machine. */
function makeBatches(files) {
  const limit = Math.min(BATCH_FILES, files.length / 3) // a short run still fills the workers
  const batches = []
  let open = []
  for (const file of files) {
    if (!needsDemo(file) || costOf(file) >= ALONE_FROM) {
      batches.push([file])
    } else if (open.length > 0 && dirname(open[0]) === dirname(file) && open.length < limit) {
      open.push(file)
    } else {
      open = [file]
      batches.push(open)
    }
  }
  return batches.sort((a, b) => totalCostOf(b) - totalCostOf(a))
}

// Each child has a process group of its own, so that whatever it starts can be stopped with it.
const children = new Set()

function start(program, args, options) {
  const child = spawn(program, args, { ...options, detached: true })
  children.add(child)
  return child.on('exit', () => children.delete(child))
}

function stop(child, signal = 'SIGTERM') {
  if (child.pid && children.has(child)) process.kill(-child.pid, signal)
}

const startDemo = (folder) =>
  start(env.GONGDI, ['demo', '--sms-any-hour', '--listen', '127.0.0.1:0'], {
    cwd: root,
    env: { ...env, GONGDI_TEST_DEMO: folder },
    stdio: ['ignore', 'pipe', 'inherit'],
  })

/** Returns a folder with the demo's data. Given an empty folder, the demo fills it and exits. */
async function seedDemo() {
  const folder = mkdtempSync(join(work, 'seed-'))
  const [code, signal] = await once(startDemo(folder), 'exit', { signal: AbortSignal.timeout(DEMO_TIMEOUT) })
  if (code !== 0) throw new Error(`the demo was not seeded (${signal ?? code})`)
  return folder
}

const seeds = new Map() // by date, because the demo's dates count from the day of its seeding

/** Returns a folder with a new copy of the demo's data. */
async function copyDemo() {
  const today = dayAhead(0)
  if (!seeds.has(today)) seeds.set(today, seedDemo())
  const folder = mkdtempSync(join(work, 'demo-'))
  cpSync(await seeds.get(today), folder, { recursive: true })
  return folder
}

/** Returns the address of a starting demo. */
async function waitForDemo(demo) {
  let printed = ''
  for await (const part of demo.stdout.iterator({ destroyOnReturn: false })) {
    printed += part
    if (printed.includes('Seeded at')) break
  }
  if (!printed.includes('Seeded at')) throw new Error(`the demo did not start:\n${printed}`)
  demo.stdout.pipe(process.stdout) // a write to a closed pipe would end the demo
  return printed.match(/^\s*API\s+(\S+)/m)[1]
}

/** Journeys compare with today's date, so none starts just before Shanghai's midnight. */
async function avoidMidnight() {
  if (untilMidnight() < BEFORE_MIDNIGHT) await sleep(untilMidnight() + 1000)
}

async function runFile(file, base) {
  await avoidMidnight()
  const log = join(work, file.replace('/', '-') + '.log')
  const output = openSync(log, 'w')
  const started = performance.now()
  const options = { cwd: here, env: { ...env, BASE: base }, stdio: ['ignore', output, output] }
  const child = start(process.execPath, ['--test-reporter=spec', file], options)
  const timer = setTimeout(() => stop(child, 'SIGKILL'), FILE_TIMEOUT)
  const [code, signal] = await once(child, 'exit')
  clearTimeout(timer)
  closeSync(output)
  results.set(file, { passed: code === 0, seconds: (performance.now() - started) / 1000 })
  console.log(`\n-- ${file}${code === 0 ? '' : ` FAILED (${signal ?? code})`}\n${readFileSync(log, 'utf8').trimEnd()}`)
}

async function runBatch(batch) {
  let base = env.BASE
  let demo
  try {
    if (!base && needsDemo(batch[0])) {
      await avoidMidnight()
      demo = startDemo(await copyDemo())
      const timer = setTimeout(() => stop(demo), DEMO_TIMEOUT)
      base = await waitForDemo(demo).finally(() => clearTimeout(timer))
    }
    for (const file of batch) await runFile(file, base)
  } catch (error) {
    console.error(`\n-- ${batch.join(' ')} FAILED\n`, error)
  } finally {
    if (children.has(demo)) {
      stop(demo, 'SIGKILL') // its copy is thrown away
      await once(demo, 'exit')
    }
  }
}

function unpackMiniProgram() {
  const Zip = createRequire(join(root, 'clients/resident/'))('adm-zip')
  const zip = join(work, 'weapp.zip')
  env.VITE_GONGDI_URL = 'https://gongdi.example.cn'
  env.WEAPP = join(work, 'weapp')
  execFileSync(env.GONGDI, ['miniprogram', zip, '--appid', 'wx0123456789abcdef', '--url', env.VITE_GONGDI_URL])
  new Zip(zip).extractAllTo(env.WEAPP)
}

/**
 * Puts this process and all that it starts under Linux's batch policy, where a thread that wakes does not interrupt
 * the running one. A browser's threads wake each other constantly, so this saves nearly a tenth of the processor time.
 */
function useBatchScheduling() {
  const chrt = '/usr/bin/chrt'
  if (!existsSync(chrt)) return
  const { status } = spawnSync(chrt, ['--batch', '--pid', '0', String(process.pid)], { stdio: 'inherit' })
  if (status !== 0) console.warn('the journeys run without batch scheduling')
}

function printTimes(files) {
  const secondsOf = (file) => results.get(file)?.seconds ?? 0
  const print = (seconds, name) => console.log(`${seconds.toFixed(0).padStart(5)} s  ${name}`)
  console.log()
  for (const file of [...files].sort((a, b) => secondsOf(b) - secondsOf(a))) print(secondsOf(file), file)
  console.log()
  for (const folder of new Set(files.map(dirname))) {
    const seconds = files.filter((file) => dirname(file) === folder).reduce((sum, file) => sum + secondsOf(file), 0)
    print(seconds, folder)
  }
  print(process.uptime(), 'from start to end')
}

const files = [...new Set(process.argv.slice(2).flatMap(findFiles))].sort()
if (files.length === 0) throw new Error('usage: node run.mjs FOLDER-OR-FILE…')
const workers = env.BASE ? 1 : Number(env.GONGDI_WORKERS ?? availableParallelism() + 1)
if (!(workers >= 1)) throw new Error('GONGDI_WORKERS must be a positive number')

const results = new Map()
const work = mkdtempSync(join(tmpdir(), 'gongdi-journeys-'))
process.on('exit', () => {
  for (const child of children) stop(child)
  rmSync(work, { recursive: true })
})
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1))

useBatchScheduling()
if (!env.GONGDI) {
  env.GONGDI = join(work, 'gongdi')
  execFileSync('go', ['build', '-o', env.GONGDI, '.'], { cwd: root, stdio: 'inherit' })
}
if (env.WEAPP) env.WEAPP = resolve(env.WEAPP)
else if (files.some((file) => dirname(file) === 'weapp')) unpackMiniProgram()

const queue = env.BASE ? [files] : makeBatches(files)
const batches = [...queue]
async function runQueue() {
  while (queue.length > 0) await runBatch(queue.shift())
}
await Promise.all(Array.from({ length: workers }, runQueue))

printTimes(files)
for (const file of files.filter((file) => !results.get(file)?.passed)) {
  const batch = batches.find((batch) => batch.includes(file))
  const earlier = batch.slice(0, batch.indexOf(file))
  console.log(`FAILED ${file}${earlier.length > 0 ? `, on one demo after ${earlier.join(' ')}` : ''}`)
  process.exitCode = 1
}
