// run.mjs FOLDER…: runs the browser journeys of each folder against a demo of its own, on a free port.
// GONGDI names a built program; without it `go run` builds one. BASE names a demo that runs already.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'

const folders = process.argv.slice(2)
if (folders.length === 0) throw new Error('usage: node run.mjs FOLDER…')
const root = new URL('../..', import.meta.url).pathname
let demo

async function start() {
  const [program, ...first] = process.env.GONGDI ? [process.env.GONGDI] : ['go', 'run', '.']
  demo = spawn(program, [...first, 'demo', '--sms-any-hour', '--listen', '127.0.0.1:0'], { cwd: root, detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
  let said = ''
  for await (const part of demo.stdout) {
    said += part
    if (said.includes('Seeded at')) return said.match(/^\s*API\s+(\S+)/m)[1]
  }
  throw new Error('the demo did not start:\n' + said)
}

// The demo has a process group of its own, so a signal to this one does not reach it.
function stop() {
  if (demo?.exitCode === null) process.kill(-demo.pid, 'SIGINT')
  demo = undefined
}
process.on('exit', stop)
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

let failed = 0
for (const folder of folders) {
  const files = readdirSync(new URL(folder, import.meta.url)).filter((name) => name.endsWith('.test.mjs'))
  if (files.length === 0) throw new Error(`no journeys in ${folder}`)
  const BASE = process.env.BASE ?? (await start())
  const tests = spawn('node', ['--test', '--test-concurrency=1', ...files.map((name) => `${folder}/${name}`)], {
    cwd: new URL('.', import.meta.url).pathname, env: { ...process.env, BASE }, stdio: 'inherit',
  })
  const [code] = await once(tests, 'exit')
  stop()
  failed ||= code ?? 1
}
process.exit(failed)
