// A payment that comes twice, a decision whose quorum is struck, and an inheritance without a death, from both sides.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openOwner } from '../install/owner.mjs'
import { asClerk, receive, residentOf } from '../phone/renewal-world.mjs'
import { ask, makePerson, office } from '../phone/world.mjs'
import { printedCode } from '../weapp/phone.mjs'
import { bookOnly, openTill, takeCash } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inDays, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street', 'community')

function draftVote(estate, kind, subject) {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1), paper_check: 'single' }
  const scope = { type: 'unit', id: estate.units[0].id }
  return asClerk('POST', '/motions', { scope, kind, subject, title: '本单元的表决', text: '是否同意？', ...time })
}

/** Passes a vote with four papers of six, and returns the path of the last. */
async function passNarrowly({ id }) {
  await asClerk('POST', `/motions/${id}/publish`)
  const { items } = await asClerk('GET', `/motions/${id}/voters`)
  const papers = items.slice(0, 4).map((voter) => `/motions/${id}/ballots/${voter.voter_id}`)
  for (const path of papers) await asClerk('PUT', path, { channel: 'paper', choice: 'agree', signed_on: today })
  await asClerk('POST', `/motions/${id}/close`, { reason: '收齐了' })
  return papers[3]
}

async function strike(estate, paper) {
  const { token } = await residentOf(estate.homes[3].id)
  const { items } = await ask('GET', '/me/entries', undefined, token)
  const entry = items.find((item) => paper === `/motions/${item.motion_id}/ballots/${item.voter_id}`)
  const { id } = await ask('POST', `/me/entries/${entry.id}/denial`, {}, token)
  for (const role of ['street', 'community'])
    await call(await logIn(role), 'POST', `/doubts/${id}/decide`, { outcome: 'struck', reason: '笔迹不符' })
}

/** Passes a lift of 50,000 yuan a home, which the last home's owner signs on her phone. */
async function signLift(t, prefix, name) {
  const estate = await makeEstate(await office(), prefix)
  const terms = { unit_id: estate.units[0].id, title: '方案一', cost_fen: 300_000_00, sharing: { mode: 'area' } }
  const plan = await asClerk('POST', '/lift-plans', terms)
  const vote = await draftVote(estate, 'special', 'lift')
  await asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: vote.id })
  const paper = await passNarrowly(vote)
  const owner = await openOwner(t, (await residentOf(estate.homes[5].id)).openid, name)
  await owner.begin('去签字', 'sign')
  for (const words of ['我签字', '确定签字']) await owner.tap(words)
  await owner.sees('签好了')
  const [pledge] = (await asClerk('GET', '/pledges?purpose_type=lift&purpose_id=' + plan.id)).items
  await asClerk('POST', `/pledges/${pledge.id}/confirm`, { due_on: today })
  await receive(pledge.id, 25_000_00)
  return { estate, vote, paper, owner, ledger: '/funds/lift/' + plan.id }
}

test('a payment by hand and from the bank counts once, and a second instalment counts too', async (t) => {
  const { estate, owner, ledger } = await signLift(t, '重复', 'twin')
  const { page, click } = await at('street', '/funds/bank-list')
  const list = `交易日期,收入金额,对方户名,附言,流水号\n${today},25000,某亲戚,${estate.name}1-1-302,CHONGFU01`
  await page
    .getByLabel(/^银行流水/)
    .setInputFiles({ name: '流水.csv', mimeType: 'text/csv', buffer: Buffer.from(list) })
  await click('读取')
  await page.getByRole('button', { name: '登记 0 笔到账' }).waitFor()
  await inspect(page, 'twin-row')
  await click('是同一笔，不再记')
  await click('改为另一笔')
  await page.getByRole('button', { name: '登记 1 笔到账' }).waitFor()
  await click('改为同一笔')
  await page.getByText('没有要登记的到账').waitFor()
  await owner.begin('看怎么交钱', 'half')
  await owner.sees('还差25,000元')

  await at('street', ledger)
  await openTill(page)
  const question = page.getByRole('group', { name: '可能重复' })
  await takeCash(page, '302', { reference: '收据18' })
  await question.waitFor()
  await inspect(page, 'twin-entered')
  await click('是同一笔，不再记')
  await question.waitFor({ state: 'detached' })
  await takeCash(page, '302', { reference: '收据18' })
  const second = await at('community', ledger)
  const tick = second.page.getByRole('checkbox', { name: '收据18' })
  assert.deepEqual([await tick.isChecked(), await tick.isDisabled()], [false, true])
  await inspect(second.page, 'twin-check')
  await second.click('是另一笔，都要记')
  await second.page.getByText('已核实是另一笔').waitFor()
  await bookOnly(second.page, '收据18')
  await owner.hasNothingToDo()
  assert.equal((await download(second.page, '证明')).match(/25,000\.00/g).length, 2)
})

test('a lift whose quorum is struck asks for nothing, and no page says that it passed', async (t) => {
  const { estate, vote, paper, owner, ledger } = await signLift(t, '待定', 'suspended')
  await strike(estate, paper)
  await owner.hasNothingToDo()
  await owner.tap('我们单元的电梯')
  await owner.reads('先不用签字、交钱', 'lift')
  await owner.revisit('me/index')
  for (const words of ['我出的钱', '现在不用交']) await owner.tap(words)
  await owner.reads('请等街道通知', 'money')
  await owner.revisit('inbox/index')
  await owner.tap(/有票作废|结果待定/) // the clock's message of the result may come after the strike
  await owner.reads('在等街道处理', 'result')
  const stranger = await openOwner(t, makePerson(), 'stranger')
  await stranger.revisit('door/index?scene=' + (await printedCode('motion', vote.id)).scene)
  await stranger.reads('投票结果还定不下来', 'public')

  const { page, dialog, click } = await at('street', '/motions/' + vote.id)
  await page.getByRole('heading', { name: '待定（原为通过）' }).waitFor()
  await inspect(page, 'challenged-result')
  await at('street', '/lifts/' + estate.units[0].id)
  await page.getByText('不催缴、不收签字').waitFor()
  await inspect(page, 'challenged-lift')
  await at('street', ledger)
  await page.getByText('业主表决结果待定，暂不催缴').waitFor()
  await click('登记支出')
  await fill(dialog, { 金额: '1000', 收款方: '电梯公司', 发票: '1', 支出用途: '定金' })
  await click('登记')
  await dialog.getByText('不能据此继续办理或用款').waitFor()
  await inspect(page, 'challenged-expense')
})

test('a challenged scheme pauses its collection until a clerk lets it go on', async (t) => {
  const estate = await makeEstate(await office(), '暂停')
  const paper = await passNarrowly(await draftVote(estate, 'ordinary', 'scheme'))
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 800_00, due_on: today }
  const { id } = await asClerk('POST', '/collections', { scope: { type: 'unit', id: estate.units[0].id }, ...terms })
  await asClerk('POST', `/collections/${id}/publish`)
  const owner = await openOwner(t, (await residentOf(estate.homes[5].id)).openid, 'paused')
  await strike(estate, paper)
  await owner.hasNothingToDo()
  await owner.tap('小区筹资暂停了')
  await owner.reads('投票结果现在不算数', 'collection')

  const { page, dialog, click, send } = await at('street', '/funds/collections/' + id)
  await page.getByText('改造方案的表决已撤销、被推翻或结果待定').waitFor()
  await click('继续筹资')
  await fill(dialog, { 原因: '与方案无关' })
  await send('继续筹资')
  await owner.revisit('home/index')
  await owner.sees('800元')
})

test('an inheritance asks for the death, which can still be recorded', async () => {
  const home = (await makeEstate(await office(), '继承')).homes[0]
  const { page, dialog, click, send } = await at('community', '/homes/' + home.id)
  await click('登记过户')
  await fill(dialog, { 姓名: '测试丙', 过户方式: '继承', 过户日期: today, 过户依据: '新证' })
  await click('查看影响')
  await dialog.getByText('请补登原产权人去世').waitFor()
  await send('登记过户')
  const former = page.locator('#former-owners')
  await former.getByText('已按继承过户').first().waitFor()
  await inspect(page, 'former-owners')
  await former.getByRole('button', { name: '登记去世' }).first().click()
  await fill(dialog, { 去世日期: '2020-05-06', 理由: '死亡证明' })
  await click('查看影响')
  await dialog.getByText('按继承人对待').waitFor()
  await send('提交复核')

  const second = await at('street', '/homes/' + home.id)
  await second.click('复核')
  await second.click('查看影响')
  await second.send('确认')
  await second.page.locator('#former-owners').getByText('2020年5月6日去世').waitFor()
})
