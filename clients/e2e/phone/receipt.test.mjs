// The phone stores its receipt and finds its ballot in the signed result; an owner asks for the bundle.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { savePicture } from '../pictures.mjs'
import { measure } from './measure.mjs'
import { newVote, seal, verifyReceipt } from './receipts.mjs'
import { ask, BASE, bind, makePerson, ownerBound, phone } from './world.mjs'

async function look(p, name) {
  await p.settled()
  assert.deepEqual(await p.page.evaluate(measure, { large: false }), [], name)
  await savePicture(p.page, name, { fullPage: true })
}

async function vote(p, choice) {
  await p.tap(new RegExp('^\\s*' + choice))
  await p.tap('提交：' + choice)
  await p.sees('回执号')
  const allow = p.button('允许')
  if (await allow.isVisible()) await allow.tap()
}

async function voted(t) {
  const motion = await newVote()
  const owner = await ownerBound(motion)
  const p = await phone(t, owner.openid)
  await p.go('motion/detail?id=' + motion)
  await vote(p, '同意')
  const receipt = async () => (await ask('GET', '/motions/' + motion, undefined, owner.token)).my_ballots[0].receipt
  return { motion, owner, p, receipt, page: `motion/receipt?id=${motion}&voter=${owner.voter.voter_id}` }
}

test('each version has its number, and the last one is found and saved', async (t) => {
  const { motion, p, receipt } = await voted(t)
  const first = await receipt()
  await p.sees(first.number)
  await p.tap('想改一改')
  await vote(p, '弃权')
  const last = await receipt()
  assert.notEqual(last.number, first.number)
  await p.sees(last.number)
  await seal(motion)

  await p.go('motion/result?id=' + motion)
  await p.tap('查查票数对不对')
  await p.tap('核对我的票')
  await p.sees('找到了')
  await p.sees(last.number)
  await look(p, '19a-found')
  const [file] = await Promise.all([p.page.waitForEvent('download'), p.tap('保存回执')])
  assert.deepEqual(JSON.parse(readFileSync(await file.path())).receipt, last)
  const { status, stdout } = await verifyReceipt('motions/' + motion, await file.path())
  assert.equal(status, 0, stdout)
  assert.match(stdout, new RegExp(`回执号 ${last.number}\\n第 2 版，选择 弃权`))
  assert.deepEqual(p.seen.errors, [])
})

test('whatever does not match the receipt is not found, and a bad line is neither', async (t) => {
  const { motion, p, page } = await voted(t)
  await seal(motion)
  const flip = (text, at) => text.slice(0, at) + (text[at] === 'a' ? 'b' : 'a') + text.slice(at + 1)
  const changes = [
    (proof) => (proof.signature = flip(proof.signature, 20)),
    (proof) => (proof.signature = ''),
    (proof) => (proof.public_key = flip(proof.public_key, 40)),
    (proof) => (proof.result += ' '),
    (proof) => (proof.path[0].sm3 = flip(proof.path[0].sm3, 3)),
    (proof) => (proof.leaf.version += 1),
    (proof) => (proof.leaf = null),
  ]
  for (const change of changes) {
    await p.page.route('**/proof', async (route) => {
      const json = await (await route.fetch()).json()
      change(json)
      await route.fulfill({ ...OURS, json })
    })
    await p.go(page)
    await p.sees('没有找到您家的票')
    await p.page.unroute('**/proof')
  }
  await look(p, '19b-not-found')
  await p.page.route('**/proof', (route) => route.abort('internetdisconnected'))
  await p.tap('再核对一次')
  await p.sees('还没核对')
  await p.page.unroute('**/proof')
  await p.tap('再试一次')
  await p.sees('找到了')

  // A result that is sound in itself, and has another ballot in the place of the receipt's.
  await p.page.evaluate(() => {
    const name = Object.keys(localStorage).find((key) => key.startsWith('gongdi.receipt.'))
    localStorage[name] = localStorage[name].replace(/"digest":"\w{8}/, '"digest":"00000000')
  })
  await p.go(page)
  await p.sees('没有找到您家的票')
})

test("a co-owner's later ballot is a replacement, and another phone checks the server's copy", async (t) => {
  const { motion, owner, p, page, receipt } = await voted(t)
  const coOwner = await bind(makePerson(), owner.voter.properties[0].id)
  await ask('PUT', `/motions/${motion}/ballots/${owner.voter.voter_id}`, { choice: 'abstain' }, coOwner)
  await p.go(page)
  await p.sees('结果还没有出来')
  await seal(motion)
  await p.go(page)
  await p.sees('后来那一票是“弃权”')
  await look(p, '19c-replaced')
  const other = await phone(t, owner.openid)
  await other.go('motion/result?id=' + motion)
  await other.tap('查查票数对不对')
  await other.tap('核对我的票')
  for (const words of ['找到了', '服务器上的那一份', '弃权', '您家另一位房主', (await receipt()).number])
    await other.sees(words)
  await look(other, '19f-copy')
  const [file] = await Promise.all([other.page.waitForEvent('download'), other.tap('保存回执')])
  const { status, stdout } = await verifyReceipt('motions/' + motion, await file.path())
  assert.equal(status, 0, stdout)

  await other.page.route('**/motions/' + motion, (route) => route.abort('internetdisconnected'))
  await other.go(page)
  await other.sees('还没核对')
  await other.page.route('**/motions/' + motion, async (route) => {
    const json = await (await route.fetch()).json()
    json.my_ballots[0].receipt.digest = '0'.repeat(64)
    await route.fulfill({ ...OURS, json })
  })
  await other.tap('再试一次')
  await other.sees('没有找到您家的票')
})

test('an owner asks for the bundle, the street grants it, and it is saved', async (t) => {
  const { motion, owner, p } = await voted(t)
  await seal(motion)
  // A job tells of the result; were that the later message, it would take the place of the street's answer.
  const isTold = async () =>
    (await ask('GET', '/inbox', undefined, owner.token)).items.some((m) => m.kind === 'motion_result')
  for (let tries = 0; tries < 120 && !(await isTold()); tries++) await p.page.waitForTimeout(500)
  assert.ok(await isTold())
  await p.go('motion/result?id=' + motion)
  await p.tap('查查票数对不对')
  await p.tap('想重新数一遍票')
  await p.type('想和邻居一起再数一遍')
  await look(p, '19d-ask')
  await p.tap('交给街道')
  await p.sees('交给街道了')

  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 650 })
  await desk.goto(`${BASE}/office/?demo=street#/today`)
  await desk.getByText('核验材料申请待答复').first().waitFor()
  await desk.goto(`${BASE}/office/#/motions/${motion}`)
  await desk.getByText('想和邻居一起再数一遍').waitFor()
  await savePicture(desk, 'office-evidence-request', { fullPage: true })
  await desk.getByRole('button', { name: '同意提供' }).click()
  await desk.getByRole('button', { name: '确定提供' }).click()
  await desk.getByText('已同意提供').waitFor()

  await p.go('inbox/index')
  await p.tap('街道同意给您数票的材料了')
  await p.tap('下载')
  const [file] = await Promise.all([p.page.waitForEvent('download'), p.tap('保存材料')])
  assert.ok(readFileSync(await file.path()).includes('result.json'))
  await look(p, '19e-granted')

  await desk.getByRole('button', { name: /^更正：.*的申请$/ }).click()
  await desk.getByRole('dialog').getByLabel('结果').selectOption('refused')
  await desk.getByLabel('答复内容').fill('请到街道当面核对')
  await desk.getByLabel('更正原因').fill('点错了')
  await savePicture(desk, 'office-evidence-corrected')
  await desk.getByRole('button', { name: '保存更正' }).click()
  await desk.getByRole('dialog').waitFor({ state: 'detached' })
  await desk.getByText(/不予提供（.*请到街道当面核对/).waitFor()
  await p.revisit('inbox/index')
  await p.tap('答复改了：街道没有同意给您数票的材料')
  await p.sees('请到街道当面核对')
})

test("a new build drops another build's cached pages, and no receipt or unsent ballot", async (t) => {
  const motion = await newVote()
  t.after(() => seal(motion)) // later journeys would take an open vote for the demo's own
  const { openid, token } = await ownerBound(motion)
  const p = await phone(t, openid)
  const page = 'motion/detail?id=' + motion
  const readNames = () => p.page.evaluate(() => Object.keys(localStorage))
  const readWrites = () =>
    p.page.evaluate(() => Object.keys(localStorage).filter((name) => name.startsWith('gongdi.write.')))
  const readReceipts = () =>
    p.page.evaluate(() => Object.entries(localStorage).filter(([name]) => name.startsWith('gongdi.receipt.')))
  await p.go(page)
  await vote(p, '同意')
  const receipts = await readReceipts()
  assert.equal(receipts.length, 1)

  const other = await newVote()
  t.after(() => seal(other))
  await p.go('motion/detail?id=' + other)
  await p.tap(/^\s*不同意/)
  await p.page.route('**/api/**', (route) => route.abort())
  await p.network(false)
  await p.tap('提交：不同意')
  await p.page.waitForFunction(() => Object.keys(localStorage).some((name) => name.startsWith('gongdi.write.')))
  const writes = await readWrites()

  await p.page.evaluate(() => {
    for (const name of Object.keys(localStorage).filter((name) => name.startsWith('gongdi.seen.'))) {
      localStorage[name] = JSON.stringify({ build: 'another', at: Date.now(), data: {} })
    }
  })
  await p.go(page)
  await p.sees('手机没有网')
  assert.ok(!(await readNames()).includes('gongdi.seen.motion.' + motion))
  assert.deepEqual(await readReceipts(), receipts)
  assert.deepEqual(await readWrites(), writes)

  await p.page.unroute('**/api/**')
  await p.network(true)
  await p.go('home/index')
  await p.page.waitForFunction(() => !Object.keys(localStorage).some((name) => name.startsWith('gongdi.write.')))
  assert.equal((await ask('GET', '/motions/' + other, undefined, token)).my_ballots[0].choice, 'oppose')
})
