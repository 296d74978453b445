// Owners whom the list gets wrong come in. Each acts on her own phone, and the clerks start from 今日待办.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openOwner } from '../install/owner.mjs'
import { drawPhoto } from '../phone/photos.mjs'
import { asClerk, receive, residentOf } from '../phone/renewal-world.mjs'
import { ask, makePerson, newNumber, office } from '../phone/world.mjs'
import { printedCode } from '../weapp/phone.mjs'
import { deskOf } from './desk.mjs'
import { download, fill, inDays, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street', 'community')
const type = (owner, i, text) => owner.page.locator('input:visible').nth(i).fill(text)
const listOwner = (home, owner) => asClerk('PATCH', '/properties/' + home.id, { owners: [owner], reason: '旧名册' })

function draftVote(unit, kind, subject) {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const scope = { type: 'unit', id: unit.id }
  return asClerk('POST', '/motions', { scope, kind, subject, title: '本单元的表决', text: '是否同意？', ...time })
}

/** Scans a printed code, and taps through to the page that asks who she is. */
async function findDoor(owner, code, button, room) {
  await owner.go('door/index?scene=' + code.scene)
  await owner.choose(button)
  await owner.settled()
  for (const words of [room, '拒绝']) await owner.tap(words)
}

async function apply(owner, name, digits) {
  for (const words of ['是，并同意条款', '拒绝']) await owner.tap(words)
  await type(owner, 0, name)
  if (digits) await type(owner, 1, digits)
  await owner.tap('同意条款，核对')
  await owner.sees('请留个电话')
  await type(owner, 0, '19900000555')
  await owner.tap('留给社区')
  await owner.reads('申请收到了，还没有核实', 'waiting')
}

async function openRequest(estate, task = '住户身份待核实') {
  const desk = await at('community', '/today')
  await desk.page.getByRole('link', { name: '去办理：' + task }).click()
  await desk.page.getByText(/共 \d+ 位/).waitFor()
  const request = desk.page.locator('.pick-list button', { hasText: estate.name })
  while (!(await request.count())) {
    const shown = await desk.page.locator('.pick-list li').first().elementHandle()
    await desk.click('下一页')
    await shown.waitForElementState('hidden')
  }
  await request.click()
  await desk.page.locator('.stack').getByText(estate.name).waitFor()
  return desk
}

test('the list has neither her number nor her phone: the clerk calls and sees her, and she votes', async (t) => {
  const estate = await makeEstate(await office(), '无号')
  const vote = await draftVote(estate.units[0], 'ordinary', 'other')
  await asClerk('POST', `/motions/${vote.id}/publish`)
  const owner = await openOwner(t, makePerson(), 'thin-list')
  await findDoor(owner, await printedCode('motion', vote.id), '去投票', '201')
  await apply(owner, '测试甲')
  const [camera] = await Promise.all([owner.page.waitForEvent('filechooser'), owner.tap('拍房产证')])
  await camera.setFiles(await drawPhoto(owner.page, { width: 800, height: 600 }))
  await owner.sees('交了1张照片')

  const { page, dialog, click, send } = await openRequest(estate)
  await page.getByRole('heading', { name: '姓名一致，没有号码可以比对' }).waitFor()
  await page.getByRole('link', { name: '199 0000 0555' }).waitFor()
  await click('看大图')
  await page.waitForFunction((image) => image.naturalWidth > 1, await dialog.locator('img').elementHandle())
  await send('关闭')
  assert.equal(await page.getByLabel('看过照片').count(), 0, 'a photo alone passes nobody')
  await page.getByLabel('视频看过').check()
  await page.getByLabel('199 0000 0555 存入名册').check()
  await inspect(page, 'binding-thin')
  await click('通过')
  await page.getByText('已通过，并已通知申请人').waitFor()
  await page.getByRole('link', { name: '已办理' }).click()
  await page.getByRole('heading', { name: '已通过' }).waitFor()
  await inspect(page, 'binding-decided')
  assert.equal((await asClerk('GET', '/properties/' + estate.homes[2].id)).owners[0].phone_masked, '199****0555')

  await owner.revisit('inbox/index')
  await owner.tap('社区核实好了')
  await owner.tap(/^\s*同意/)
  await owner.tap('提交：同意')
  await owner.reads('投好了', 'voted')
})

test('the list has one character wrong: the clerk sees which, and corrects it alone', async (t) => {
  const estate = await makeEstate(await office(), '错字')
  await listOwner(estate.homes[2], { name: '李贵兰', document: '11010519491231002X', phone: '19900000318' })
  const owner = await openOwner(t, makePerson(), 'misspelt')
  await findDoor(owner, await printedCode('unit', estate.units[0].id), '找到您家', '201')
  await apply(owner, '李桂兰', '31002X')

  const { page, click } = await openRequest(estate)
  await page.getByRole('heading', { name: '姓名差一个字，证件后六位一致' }).waitFor()
  assert.deepEqual(await page.locator('mark').allTextContents(), ['桂', '贵'])
  await page.getByLabel('名册写错了').check()
  await page.getByLabel('看过照片').check()
  await inspect(page, 'binding-misspelt')
  await click('更正名册并通过')
  await page.getByText('已通过，并已通知申请人').waitFor()
  const { owners } = await asClerk('POST', `/properties/${estate.homes[2].id}/reveal`, { reason: '核对' })
  assert.equal(owners[0].name, '李桂兰')
})

/** Has the first five homes of a stairwell pass a lift that costs each of the six 45,294 yuan. */
async function passLift({ units: [unit], homes }) {
  const terms = { unit_id: unit.id, title: '方案一', cost_fen: 6 * 45_294_00, sharing: { mode: 'area' } }
  const plan = await asClerk('POST', '/lift-plans', terms)
  const { id } = await draftVote(unit, 'special', 'lift')
  await asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: id })
  await asClerk('POST', `/motions/${id}/publish`)
  for (const home of homes.slice(0, 5)) {
    const { token } = await residentOf(home.id)
    const [{ voter_id }] = (await ask('GET', '/motions/' + id, undefined, token)).my_ballots
    await ask('PUT', `/motions/${id}/ballots/${voter_id}`, { choice: 'agree' }, token)
  }
  await asClerk('POST', `/motions/${id}/close`, { reason: '全部投完' })
  return plan
}

test('the list names the seller: two clerks record the sale, and the certificate names the buyer', async (t) => {
  const estate = await makeEstate(await office(), '卖房')
  const sellersNumber = newNumber()
  await listOwner(estate.homes[5], { name: '测试卖方', phone: sellersNumber })
  const plan = await passLift(estate)
  const code = await printedCode('unit', estate.units[0].id)
  const buyer = await openOwner(t, makePerson(), 'buyer')
  await findDoor(buyer, code, '找到您家', '302')
  await apply(buyer, '周测试')

  const { page, click } = await openRequest(estate)
  await page.getByLabel('房子已过户').check()
  await fill(page, { 过户日期: '2020-05-06', 过户方式: '买卖', 证件号码: '110105194912310021' })
  await page.getByLabel('不存电话').check()
  await page.getByLabel('当面看过').check()
  await click('查看影响')
  await page.getByText('证件号码有误').waitFor()
  await fill(page, { 证件号码: '11010519491231002X' })
  await click('查看影响')
  await page.getByText('不再是产权人').waitFor()
  await inspect(page, 'binding-sold')
  await click('提交复核')
  await page.getByRole('button', { name: '取消申请' }).waitFor()
  await buyer.begin('看进度', 'review')
  await buyer.reads('不用再来', 'review')

  const second = await at('street', '/today')
  await second.page.getByRole('link', { name: '去办理：变更登记待复核' }).click()
  await second.page.locator('.ending', { hasText: estate.name }).getByRole('link', { name: '看申请和比对' }).click()
  await second.page.getByRole('link', { name: '199 0000 0555' }).waitFor()
  await inspect(second.page, 'binding-review')
  await second.click('复核')
  await second.click('查看影响')
  await second.dialog.getByText('不再是产权人').waitFor()
  await second.dialog.locator('.go').click()
  await second.page.getByText('没有待复核的申请').waitFor()

  await buyer.begin('去签字 45,294元', 'sign')
  for (const words of ['我签字', '确定签字']) await buyer.tap(words)
  await buyer.sees('签好了')
  const [pledge] = (await asClerk('GET', '/pledges?purpose_type=lift&purpose_id=' + plan.id)).items
  await receive(pledge.id, 45_294_00)
  const certificate = await download((await at('street', '/funds/lift/' + plan.id)).page, '证明')
  assert.match(certificate, /周测试.*45,294\.00/s)
  assert.doesNotMatch(certificate, /卖方/)
  await buyer.revisit('me/index')
  for (const words of ['我出的钱', '45,294', '看出资证明']) await buyer.tap(words)
  await buyer.reads('出资人：周测试', 'certificate')

  const seller = await openOwner(t, makePerson(), 'seller', { number: sellersNumber })
  await findDoor(seller, code, '找到您家', '302')
  for (const words of ['是，并同意条款', '允许']) await seller.tap(words)
  await seller.sees('请留个姓名')
})

test('a buyer from before the vote: one page stores her number and corrects the roll, and she votes', async (t) => {
  const estate = await makeEstate(await office(), '买房')
  const vote = await draftVote(estate.units[0], 'ordinary', 'other')
  await asClerk('POST', `/motions/${vote.id}/publish`)
  const buyer = await openOwner(t, makePerson(), 'buyer-votes')
  await findDoor(buyer, await printedCode('motion', vote.id), '去投票', '201')
  await apply(buyer, '周测试')

  const { page, click } = await openRequest(estate)
  await page.getByLabel('房子已过户').check()
  assert.equal(await page.locator('[name=phone]:checked').count(), 0)
  await fill(page, { 过户日期: '2020-05-06', 过户方式: '买卖' })
  await page.getByLabel('199 0000 0555 存入名册（手填').check()
  await page.getByLabel('当面看过').check()
  await click('查看影响')
  await page.getByText('一并更正表决名册').waitFor()
  await inspect(page, 'binding-buyer')
  await click('提交复核')
  await page.getByRole('button', { name: '取消申请' }).waitFor()
  await buyer.begin('看进度', 'review')
  await buyer.reads('不用再来', 'review')

  const second = await at('street', '/bindings?tab=review&estate=' + estate.id)
  await second.click('复核')
  await second.click('查看影响')
  await second.dialog.getByText('一并更正表决名册').waitFor()
  await second.dialog.locator('.go').click()
  await second.page.getByText('没有待复核的申请').waitFor()
  await at('street', '/homes?estate=' + estate.id)
  await fill(second.page, { 查看目的: '通知住户' })
  await second.page.getByText(/周测试\s+19900000555/).waitFor()

  await buyer.revisit('inbox/index')
  await buyer.tap('社区核实好了')
  await buyer.tap(/^\s*同意/)
  await buyer.tap('提交：同意')
  await buyer.reads('投好了', 'voted')
})

test('an owner who was passed without an answer is a task until the list has her', async () => {
  const estate = await makeEstate(await office(), '漏列')
  await residentOf(estate.homes[0].id)
  const { page, click } = await openRequest(estate, '已通过的产权人不在名册上')
  await page.getByLabel('是共有人').check()
  await page.getByLabel('当面看过').check()
  await click('查看影响')
  await page.getByText('作为共有人加入名册').waitFor()
  await inspect(page, 'binding-unlisted')
  await click('加入名册并通过')
  await page.getByText('已通过，并已通知申请人').waitFor()
  assert.equal((await asClerk('GET', '/properties/' + estate.homes[0].id)).owners.length, 3)
  assert.equal((await asClerk('GET', '/bindings?queue=unlisted&estate_id=' + estate.id)).total, 0)
})
