// A backup from the middle of several votes is restored, and the street decides on them in the console.
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { open } from '../browser.mjs'
import { inspect } from './tasks.mjs'

const root = new URL('../../..', import.meta.url).pathname
const [program, ...first] = process.env.GONGDI ? [process.env.GONGDI] : ['go', 'run', '.']
const folder = mkdtempSync(join(tmpdir(), 'gongdi-hold-'))
let server, desk, base, held

async function freePort() {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address()
  await once(probe.close(), 'close')
  return port
}

before(async () => {
  const address = `127.0.0.1:${await freePort()}`
  base = `http://${address}`
  const env = {
    ...process.env,
    GONGDI_LISTEN: address,
    GONGDI_DATABASE: 'sqlite:' + join(folder, 'gongdi.db'),
    GONGDI_FILES: 'file:' + join(folder, 'files'),
    GONGDI_DATA_KEY_FILE: join(folder, 'data.key'),
  }
  const backup = 'cmd/testdata/releases/c8b6ff9/backup.age'
  const restored = spawnSync(program, [...first, 'restore', '--rehearse', backup], {
    cwd: root,
    env,
    input: 'a passphrase of tests',
    encoding: 'utf8',
  })
  assert.equal(restored.status, 0, restored.stderr)
  held = [...restored.stdout.matchAll(/^ {2}(\w{26}) /gm)].map((line) => line[1])
  server = spawn(program, [...first, 'serve'], { cwd: root, env, detached: true, stdio: 'ignore' })
  while (!(await fetch(base + '/readyz').catch(() => undefined))?.ok) {
    assert.equal(server.exitCode, null, 'the server has stopped')
    await sleep(200)
  }
  desk = await open({ width: 1366, height: 650 })
  await logIn('demo-street')
})

async function logIn(username) {
  await desk.page.goto(base + '/office/')
  await desk.page.locator('[autocomplete=username]').fill(username)
  await desk.page.locator('[type=password]').fill('Gong-Di-2026')
  await desk.page.keyboard.press('Enter')
  await desk.page.locator('.nav').waitFor()
}

after(async () => {
  await desk?.browser.close()
  if (server?.exitCode === null) {
    process.kill(-server.pid, 'SIGINT')
    await once(server, 'exit')
  }
  rmSync(folder, { recursive: true })
})

async function openHeld(id) {
  await desk.page.goto(`${base}/office/#/motions/${id}`)
  await desk.page.reload()
  const banner = desk.page.getByText('系统已从备份恢复，备份之后的投票可能缺失')
  await banner.waitFor()
  return banner
}

async function checkPapers(vote) {
  const call = async (token, path, body) => {
    const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: 'Bearer ' + token }) }
    const request = { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) }
    const answer = await fetch(base + '/api/v1/staff' + path, request)
    assert.ok(answer.ok, await answer.clone().text())
    return answer.json()
  }
  const { token } = await call('', '/session', { username: 'checker', password: 'Gong-Di-2026' })
  const { items } = await call(token, vote + '/papers?unchecked=true')
  for (const { voter_id } of items) await call(token, `${vote}/ballots/${voter_id}/confirm`, {})
}

test('today’s work names the votes on hold', async () => {
  await desk.page.getByText('表决暂缓封存，待街道处理').first().waitFor()
})

test('the street extends a restored poll, with a reason', async () => {
  const banner = await openHeld(held[0])
  const extend = desk.page.getByRole('button', { name: '延长征询' })
  assert.ok(await extend.isDisabled())
  await desk.page.getByLabel('延长理由').fill('服务器故障，请业主核对并补投')
  await inspect(desk.page, 'hold')
  await extend.click()
  await banner.waitFor({ state: 'detached' })
  await desk.page.getByText('进行中', { exact: true }).waitFor()
})

test('the street seals a restored vote, once its papers are checked', async () => {
  await checkPapers('/motions/' + held[1])
  await openHeld(held[1])
  await inspect(desk.page, 'hold-vote')
  await desk.page.getByLabel('出结果理由').fill('备份之后没有人投票')
  await desk.page.getByRole('button', { name: '按现有票数出结果' }).click()
  await desk.page.getByRole('dialog').getByRole('button', { name: '出结果' }).click()
  await desk.page.getByRole('button', { name: '公示结果' }).waitFor()
})

test('the console says that it is a rehearsal, until the administrator makes it the real server', async () => {
  const { page } = desk
  const note = page.getByText('这是从备份恢复的演练系统')
  const makeReal = page.getByRole('button', { name: '转为正式使用', exact: true })
  await note.waitFor()
  assert.equal(await makeReal.count(), 0)
  await page.evaluate(() => sessionStorage.clear())
  await logIn('demo-admin')
  await makeReal.click()
  await page.getByLabel('原服务器已经停用').check()
  await inspect(page, 'rehearsal')
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: '确认转为正式使用' }).click()])
  await page.locator('.nav').waitFor()
  assert.equal(await note.count(), 0)
})
