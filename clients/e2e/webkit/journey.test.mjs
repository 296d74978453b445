// In the iPhone's engine: from a printed door code through WeChat's log-in, the binding and a vote to a lift's agreement.
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { scan } from '../install/camera.mjs'
import { measure } from '../phone/measure.mjs'
import { startCounty } from './county.mjs'
import { passLiftVote } from '../phone/lift-vote.mjs'
import { openWebKit } from './driver.mjs'

const pictures = new URL('../pictures/', import.meta.url).pathname
const ROSTER = `社区,小区,楼栋,单元,楼层,房号,建筑面积,产权人,身份证号
城东社区,试点小区,1栋,1单元,2,201,80,钱测试,
城东社区,试点小区,1栋,1单元,3,301,80,赵测试,11010519491231002X`
const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString()

/** findBadBreaks runs in the page. It returns the texts in which a line begins inside a number or with a stop. */
function findBadBreaks() {
  const texts = [...document.querySelectorAll('.phone *')].flatMap((e) =>
    [...e.childNodes].filter((n) => n.nodeType === 3),
  )
  const isBroken = (text) =>
    [...text.data.matchAll(/\d[\d,]*\.\d+|\p{L}[，。？]/gu)].some((found) => {
      const range = new Range()
      range.setStart(text, found.index)
      range.setEnd(text, found.index + found[0].length)
      return [...range.getClientRects()].filter((line) => line.width > 1).length > 1
    })
  return texts.filter(isBroken).map((text) => text.data)
}

async function start(t) {
  const folder = mkdtempSync(join(tmpdir(), 'gongdi-webkit-'))
  const deferred = [() => rmSync(folder, { recursive: true, maxRetries: 10 })]
  const defer = (undo) => deferred.unshift(undo)
  t.after(() => deferred.reduce((before, undo) => before.finally(undo), Promise.resolve()))
  const { proxy, asClerk } = await startCounty({ folder, defer })
  const phone = await openWebKit({ folder, proxy, defer })
  mkdirSync(pictures, { recursive: true })
  defer(async () => t.diagnostic('the last screen: ' + JSON.stringify(await phone.words())))
  return { asClerk, phone }
}

test('an owner binds, votes, checks the receipt and signs the agreement in WebKit', async (t) => {
  const { asClerk, phone } = await start(t)
  async function look(name, words) {
    await phone.sees(words)
    writeFileSync(`${pictures}webkit-${name}.jpg`, await phone.screenshot())
    assert.deepEqual(await phone.run(measure, { large: false }), [], name)
    assert.deepEqual(await phone.run(findBadBreaks), [], name)
  }
  /** rescan scans the door again, on a phone that has lost what it stored under a prefix. */
  async function rescan(lost) {
    await phone.run((prefix) => {
      for (const name of Object.keys(localStorage)) if (name.startsWith(prefix)) localStorage.removeItem(name)
      document.body.style.display = 'none' // nothing of this page is tapped while the next one loads
    }, lost)
    await phone.open(printed)
  }
  const form = new FormData()
  form.append('file', new Blob([ROSTER]), '名册.csv')
  const [estate] = (await asClerk('POST', '/roster-imports', form)).estates
  const [unit] = (await asClerk('GET', `/estates/${estate.id}/units`)).items
  const printed = scan(await asClerk('GET', `/codes/unit/${unit.id}/card.pdf`))
  const motion = await asClerk('POST', '/motions', {
    title: '粉刷楼道',
    text: '是否同意粉刷楼道？',
    kind: 'ordinary',
    scope: { type: 'estate', id: estate.id },
    opens_at: inHours(-0.1),
    closes_at: inHours(48),
  })
  await asClerk('POST', `/motions/${motion.id}/publish`)

  await phone.open(printed)
  await phone.tap('去投票')
  assert.equal(await phone.run(() => navigator.vendor), 'Apple Computer, Inc.')
  await look('1-doors', '您家是哪一户')
  await phone.tap('301')
  await phone.press('.input')
  await phone.type('赵测试')
  await phone.press('.digits')
  for (const key of '310029') await phone.tap(key)
  await look('2-keypad', '删除')
  await phone.tap('同意条款，核对')
  await look('3-mismatch', '请留个电话')
  await phone.tap('填错了，改一改 ›')
  await phone.press('.digits')
  for (const key of ['删除', 'X', '同意条款，核对']) await phone.tap(key)

  await look('4-ballot', '弃权')
  await phone.tap('同意')
  await phone.tap('提交：同意')
  await look('5-cast', '回执号')
  const [number] = (await phone.words()).match(/[0-9A-F]{4} [0-9A-F]{4}/)
  await asClerk('POST', `/motions/${motion.id}/close`, { reason: '提前结束' })
  assert.equal((await asClerk('GET', `/motions/${motion.id}/tally`)).agree.heads, 1)

  for (const [name, lost, words] of [
    ['6-receipt', 'gongdi.seen.', '这部手机自己核对过了'],
    ['7-copy', '', '服务器上的那一份'],
  ]) {
    await rescan(lost)
    await phone.tap('粉刷楼道')
    await phone.tap('查查票数对不对')
    await phone.tap('核对我的票')
    await phone.sees('找到了')
    await phone.sees(number)
    await look(name, words)
  }

  const terms = { unit_id: unit.id, title: '各户均摊', cost_fen: 8_921_568, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', terms)
  await rescan('gongdi.seen.')
  for (const label of ['我们单元的电梯', '方案、投票和协议']) await phone.tap(label)
  await look('8-share', '算式')
  for (const label of ['去说愿不愿意', '愿意']) await phone.tap(label)
  await phone.sees('记下了')
  await passLiftVote(asClerk, plan)
  await rescan('gongdi.seen.')
  for (const label of ['我们单元的电梯', '去签字']) await phone.tap(label)
  await look('9-agreement', '份额和协议都跟着房子走')
  assert.match(await phone.run(() => document.querySelector('.who').innerText), /^1栋1单元301/)
  for (const label of ['我签字', '确定签字']) await phone.tap(label)
  await phone.sees('收回签字')
  const { homes } = (await asClerk('GET', `/lift-plans/${plan.id}/page`)).agreement
  assert.deepEqual(
    homes.filter((home) => home.signed).map((home) => home.share_fen),
    [4_460_784],
  )
})
