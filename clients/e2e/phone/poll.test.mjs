// What a clerk writes into a poll's one line reaches the wall and the phone.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { asClerk } from './renewal-world.mjs'
import { api, BASE, office, openMotion, ownerBound, phone } from './world.mjs'

const WORKS = '屋面防水、雨污分流、楼道照明'

test('the wall sheet and the ballot say what 改造 is, and that answering costs nothing', async (t) => {
  const { scope } = await openMotion('willingness')
  const owner = await ownerBound((await openMotion('willingness')).id)
  const p = await phone(t, owner.openid, { size: { width: 375, height: 667 } })
  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 768 })
  await desk.goto(`${BASE}/office/?demo=street#/motions/new?estate=${scope.id}&kind=willingness`)
  const works = desk.getByLabel('改造内容（选填）')
  await works.fill('联系人身份证11010519491231002X')
  await desk.getByText('文中有完整的身份证号码').waitFor()
  await works.fill(WORKS)
  await desk.getByText('文中有完整的身份证号码').waitFor({ state: 'hidden' })
  await desk.reload()
  assert.equal(await works.inputValue(), WORKS)
  await savePicture(desk, 'office-poll-draft')

  const path = '/motions/' + desk.url().match(/motions\/([^/]+)\/draft/)[1]
  const { kind, title, question, summary, text, closes_at, door_list } = await asClerk('GET', path)
  const words = { kind, title, question, summary, text, closes_at, door_list }
  await asClerk('PUT', path, { ...words, scope: { type: 'estate', id: scope.id }, opens_at: new Date() })
  const { id } = await asClerk('POST', path + '/publish')
  t.after(() => asClerk('POST', path + '/cancel', { reason: '测试结束' }))
  const sheet = await fetch(`${api}/staff${path}/notice.pdf`, {
    headers: { Authorization: 'Bearer ' + (await office()) },
  })
  const printed = execFileSync('pdftotext', ['-', '-'], { input: Buffer.from(await sheet.arrayBuffer()) }).toString()
  assert.match(printed, new RegExp(`您家同意改造本小区吗？\\s+改造内容：${WORKS}。\\s+这次只问意愿，不收钱`))

  await p.go('motion/detail?id=' + id)
  for (const said of ['您家同意改造', WORKS, '这一票不花钱', '到时候另外问您']) await p.sees(said)
  assert.equal(await p.page.getByText('全文').count(), 0)
  await savePicture(p.page, 'poll-ballot')
})
