// How an owner learns of a vote: on the home screen, in the inbox, and by the code on the ballot paper.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { scan } from '../install/camera.mjs'
import { seal } from './receipts.mjs'
import { asClerk } from './renewal-world.mjs'
import { meeting, newEstate, shed } from './vote-news.mjs'
import { api, makePerson, office, phone } from './world.mjs'

/** scanBallot prints a vote's papers, points a camera at the large code of the first, and returns the page that opens. */
async function scanBallot(id, [x, y]) {
  const headers = { Authorization: 'Bearer ' + (await office()), 'Content-Type': 'application/json' }
  const pdf = await fetch(api + '/staff/sheets/print', {
    method: 'POST',
    headers,
    body: JSON.stringify({ motion_ids: [id] }),
  })
  const frame = `-r 288 -f 2 -x ${4 * x} -y ${4 * y} -W 600 -H 600`
  return scan(Buffer.from(await pdf.arrayBuffer()), frame).split('pages/')[1]
}

test('a published vote leads from the home screen to its text, and its end is shown there', async (t) => {
  const { publish, owner } = await newEstate()
  const vote = await publish(shed, 17)
  const day = new Date(vote.opens_at).toLocaleDateString('zh-CN', {
    month: 'long',
    day: 'numeric',
    timeZone: 'Asia/Shanghai',
  })
  const p = await phone(t, owner.openid)
  await p.go('home/index')
  await p.sees(new RegExp(day + '（星期.）开始投票'))
  assert.equal(await p.button('去投票').count(), 0)
  await p.tap('先看看内容')
  await p.tap('看全文')
  await p.sees(shed.text)

  await asClerk('POST', `/motions/${vote.id}/cancel`, { reason: '图纸有误' })
  await seal((await publish(shed, 0)).id)
  await p.revisit('home/index')
  await p.tap('这次投票取消了')
  await p.sees('图纸有误')
  await p.tap('好了')
  await p.tap('投票没有通过')
  await p.sees('您家这次没有投')
})

test('the code on a ballot paper opens its vote, also before the opening', async (t) => {
  const { publish, owner } = await newEstate()
  const p = await phone(t, owner.openid)
  const vote = await publish(shed, 0)
  t.after(() => asClerk('POST', `/motions/${vote.id}/cancel`, { reason: '测试结束' })) // other journeys take the newest open vote for the demo's
  await p.go(await scanBallot(vote.id, [400, 105]))
  await p.tap(/^\s*同意/)
  await p.tap('提交：同意')
  await p.sees('投好了')

  const stranger = await phone(t, makePerson())
  await stranger.go(await scanBallot((await publish(meeting, 17)).id, [425, 60]))
  await stranger.sees('投票还没有开始')
  await stranger.sees('业主委员会')
  await stranger.tap('先找到您家')
  await stranger.sees(/1栋|101/)
})

test('a message is promised only to who has allowed it', async (t) => {
  const { homes } = await newEstate()
  const inbox = '核实了，在首页的“消息”里看'
  for (const [answer, words] of [
    ['允许', '核实了，微信会告诉您'],
    ['拒绝', inbox],
    ['', inbox],
  ]) {
    const p = await phone(t, makePerson())
    if (!answer) await p.page.route('**/me/subscriptions', (r) => r.fulfill({ ...OURS, json: { items: [], total: 0 } }))
    await p.go(`bind/name?home=${homes[1].id}&label=102`)
    await p.settled()
    await p.tap('不是')
    await p.tap('我是租客')
    await p.page.locator('input:visible').first().fill('测试人')
    await p.tap('同意条款，核对')
    if (answer) await p.tap(answer)
    await p.tap('先不填')
    await p.sees(words)
  }
})
