// A request that has to wait: where to come, the photo, a refusal, the way back, and the landlord's answer.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { drawPhoto } from './photos.mjs'
import { applyFor, refuseRequest } from './requests.mjs'
import { ask, BASE, freeVoter, login, makePerson, newNumber, office, openMotion, ownerBound, phone } from './world.mjs'

const fill = (p, i, text) => p.page.locator('input:visible').nth(i).fill(text)
const readRequest = async (openid) => (await ask('GET', '/me/bindings', undefined, await login(openid))).items.at(-1)
const pass = async (id) => ask('POST', `/staff/bindings/${id}/verify`, {}, await office())

async function openForm(t, options) {
  const motion = await openMotion()
  const [home] = (await freeVoter(motion.id)).properties
  const openid = makePerson()
  const p = await phone(t, openid, options)
  await p.page.clock.install()
  await p.go(`bind/name?home=${home.id}&label=${encodeURIComponent(home.label)}&motion=${motion.id}`)
  return { p, openid }
}

async function takePhoto(p, button) {
  const [camera] = await Promise.all([p.page.waitForEvent('filechooser'), p.tap(button)])
  await camera.setFiles(await drawPhoto(p.page, { width: 800, height: 600 }))
}

test('she leaves a number and a photo, is refused, applies again, and returns to the vote', async (t) => {
  const { p, openid } = await openForm(t)
  for (const words of ['是，并同意条款', '拒绝']) await p.tap(words)
  await fill(p, 0, '周测式')
  await fill(p, 1, '000000')
  await p.tap('同意条款，核对')
  await p.sees('请留个电话')
  await fill(p, 0, '1990')
  await p.tap('留给社区')
  await p.sees('电话号码不对')
  await fill(p, 0, '19900000788')
  await p.tap('留给社区')
  for (const words of ['示范路18号', '工作日上午9点', '身份证、房产证', '0857-7200000']) await p.sees(words)
  await savePicture(p.page, 'waiting')

  await takePhoto(p, '拍房产证')
  await p.sees('交了1张照片')
  await p.page.route('**/v1/files', (route) => route.abort('internetdisconnected'))
  await takePhoto(p, '再拍一张')
  await p.sees('照片没传上')
  await p.page.unroute('**/v1/files')
  await p.tap('再传一次')
  await p.tap('不要第2张')
  await p.sees('交了1张照片')

  await p.tap('填错了，改一改')
  await p.page.waitForURL(/bind\/name/)
  await fill(p, 0, '周测试')
  await p.tap('同意条款，核对')
  for (const words of ['周测试，000000', '199****0788', '交了1张照片']) await p.sees(words)
  await p.page.locator('.gallery-picture img').waitFor({ state: 'attached' })
  await savePicture(p.page, 'waiting-photo', { fullPage: true })

  await refuseRequest((await readRequest(openid)).id, '房产证上不是这个名字')
  await p.revisit('home/index')
  await p.tap('看原因，再申请')
  await p.sees('房产证上不是这个名字')
  await p.choose('改一改，再申请')
  await fill(p, 0, '吴测试')
  await fill(p, 1, '000000')
  await p.tap('同意条款，核对')
  await p.sees('199****0788')

  await pass((await readRequest(openid)).id)
  await p.page.clock.fastForward(16_000)
  await p.tap('接着办之前的事')
  await p.sees('弃权')

  const later = await phone(t, openid)
  await later.go('inbox/index')
  await later.tap('社区核实好了')
  await later.sees('弃权')
})

test('who came with her phone alone is asked for her name', async (t) => {
  const { p, openid } = await openForm(t, { number: newNumber() })
  for (const words of ['是，并同意条款', '允许']) await p.tap(words)
  await p.sees('请留个姓名')
  await fill(p, 0, '郑测试')
  await p.tap(/^\s*核对/)
  await p.sees('申请收到了，还没有核实')
  const { kept } = await ask('GET', '/me/data', undefined, await login(openid))
  assert.deepEqual(
    kept.bindings.map((b) => b.name),
    ['郑测试'],
  )
})

test('a landlord answers from the message, and the tenant returns to the notice', async (t) => {
  const owner = await ownerBound((await openMotion()).id)
  const home = owner.voter.properties[0].id
  const notice = (await ask('GET', '/notices', undefined, owner.token)).items.find((n) => n.kind === 'meeting')
  const tenant = await applyFor(home, { contact_phone: '19900000789', came_for: 'scene:n:' + notice.id })
  const stranger = await applyFor(home, { name: '冯测试', relation: 'family' })
  await applyFor(home, { relation: 'owner' })

  const p = await phone(t, owner.openid)
  await p.go('inbox/index')
  await p.sees('等您办')
  await p.tap('说是租客')
  await p.sees('周测试，是您的租客吗？')
  for (const words of ['是我的租客', '提交']) await p.tap(words)
  await p.sees('这份申请通过了')
  await p.revisit('home/index')
  for (const words of ['有人说是您的家里人', '不是', '提交']) await p.tap(words)
  await p.sees('这份申请没有通过')
  assert.equal((await readRequest(stranger.openid)).status, 'rejected')
  await p.revisit('inbox/index')
  await p.sees('说是房主')
  assert.equal(await p.page.getByText('等您办').count(), 0)
  await p.tap('说是房主')
  await p.sees('这份申请由社区核实')

  const hers = await phone(t, tenant.openid)
  await hers.go('home/index')
  await hers.sees('接着办之前的事')
  await savePicture(hers.page, 'waiting-passed')
  await hers.tap('接着办之前的事')
  await hers.page.waitForURL(new RegExp('notice/detail\\?id=' + notice.id))

  await p.page.setViewportSize({ width: 1366, height: 768 })
  await p.page.goto(`${BASE}/office/?demo=street#/homes/${home}`)
  await p.sees('由产权人在手机上确认')
  await savePicture(p.page, 'office-confirmed-by-owner')
})

test("a community's clerk types its address, and the phone invents no hours", async (t) => {
  const [home] = (await freeVoter((await openMotion()).id)).properties
  const tenant = await applyFor(home.id)
  const p = await phone(t, tenant.openid)
  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 768 })
  await desk.goto(`${BASE}/office/?demo=community#/today`)
  await desk.locator('nav').getByText('更多').click()
  await desk.getByRole('link', { name: '设置', exact: true }).click()
  await desk.getByRole('button', { name: /的电话、地址和办公时间/ }).click()
  await desk.getByLabel('居民来核实身份的地方').fill('临江路6号')
  await savePicture(desk, 'office-address')
  await desk.getByRole('button', { name: '保存' }).last().click()
  await desk.getByRole('cell', { name: '临江路6号' }).waitFor()

  await p.go('home/index')
  await p.tap('等房主确认') // the demo's poll, which she can answer, has the top card
  for (const words of ['临江路6号', '请先打电话问', '身份证、租房合同']) await p.sees(words)
})
