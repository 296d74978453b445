// Two clerks have one record open. Neither undoes what the other has saved.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dayAhead, thisYear } from '../dates.mjs'
import { passedLift } from '../phone/settled-lift.mjs'
import { deskOf } from './desk.mjs'
import { chooseInWorks, findWorks } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street', 'community', 'admin')
const atOtherDesk = deskOf('admin')
const token = await logIn('street')
const colleagueAccount = await call(await logIn('community'), 'GET', '/session')
const colleagueName = colleagueAccount.name || colleagueAccount.username

async function makeProject() {
  const estate = await makeEstate(token, '同改')
  const works = [{ class: 'basic', item: '屋面防水', unit: '平方米', quantity_hundredths: 62_000 }]
  const terms = { estate_id: estate.id, batch_year: thisYear, contractor: '一建', designer: '县设计院', works }
  const path = '/projects/' + (await call(token, 'POST', '/projects', terms)).id
  await call(token, 'POST', path + '/reports', { on: today, works_done_bp: 2000, paid_bp: 0 })
  return path
}

async function openLedger(role, path) {
  const clerk = await at(role, path)
  await chooseInWorks(clerk.page, '改造内容和其他信息')
  await clerk.dialog.waitFor()
  return clerk
}

/** Presses a dialog's button, which must not close it, and returns the conflict's line. */
async function meetConflict({ dialog }, deed = '保存') {
  await dialog.getByRole('button', { name: deed, exact: true }).click()
  return (await dialog.locator('.conflict').innerText()).replace(/\s+/g, ' ').trim()
}
const valueOf = ({ dialog }, label) => dialog.getByLabel(label).inputValue()

test('changes of different fields both stand after one more press', async () => {
  const path = await makeProject()
  const clerk = await openLedger('street', path)
  await fill(clerk.dialog, { 监理单位: '正平监理公司' })
  const colleague = await openLedger('community', path)
  await fill(colleague.dialog, { 施工单位: '二建' })
  await colleague.send('保存')
  await colleague.click('上传进度')
  await fill(colleague.dialog, { 工程做到: '60' })
  await colleague.send('上传')

  assert.equal(
    await meetConflict(clerk),
    `${colleagueName}刚才改了：施工单位 一建 → 二建；工程进度 20% → 60%。您改的「监理单位」还在，可以直接保存`,
  )
  assert.equal(await valueOf(clerk, '施工单位'), '二建')
  await clerk.page.locator('td', { hasText: '二建' }).waitFor() // the page behind the form
  await inspect(clerk.page, 'two-clerks-different')
  await clerk.send('保存')
  const { supervisor, contractor, works_done_bp: progress, works } = await call(token, 'GET', path)
  assert.deepEqual([supervisor, contractor, progress, works.length], ['正平监理公司', '二建', 6000, 1])
})

test('of the same field she sees both values, and must choose', async () => {
  const path = await makeProject()
  const clerk = await openLedger('street', path)
  await fill(clerk.dialog, { 监理单位: '正平监理公司', 施工单位: '三建' })
  const colleague = await openLedger('community', path)
  await fill(colleague.dialog, { 监理单位: '方正监理公司', 施工单位: '二建' })
  await colleague.send('保存')

  assert.match(await meetConflict(clerk), /和您都改了「施工单位」「监理单位」/)
  const row = (name) => clerk.dialog.getByRole('row', { name })
  assert.match(await row('监理单位').innerText(), /方正监理公司[^]*正平监理公司/)
  await inspect(clerk.page, 'two-clerks-same')
  await row('监理单位').getByRole('button', { name: '用我填的' }).click()
  await clerk.dialog.getByRole('button', { name: '保存', exact: true }).click()
  await clerk.dialog.getByText('请先选择保留哪一份').waitFor()
  assert.equal((await call(token, 'GET', path)).supervisor, '方正监理公司')
  await row('施工单位')
    .getByRole('button', { name: `用${colleagueName}填的` })
    .click()
  await inspect(clerk.page, 'two-clerks-chosen')
  await clerk.send('保存')
  const { supervisor, contractor } = await call(token, 'GET', path)
  assert.deepEqual([supervisor, contractor], ['正平监理公司', '二建'])
})

test('a cell keeps its typing when a colleague was first, and offers both values of the same cell', async () => {
  const path = await makeProject()
  const { page, click } = await at('street', path)
  const works = findWorks(page)
  async function type(cell, words) {
    await click(new RegExp('^' + cell))
    await works.getByLabel(cell, { exact: true }).fill(words)
  }
  await type('监理单位', '正平监理公司')
  await call(token, 'POST', path + '/reports', { on: today, works_done_bp: 6000 })
  await page.keyboard.press('Enter')
  await works.getByText('工程进度 20% → 60%').waitFor()
  await works.locator('.theirs', { hasText: '60%' }).waitFor()
  await inspect(page, 'two-clerks-cell')
  await click('保存')
  await works.getByRole('button', { name: /监理单位：\s*正平监理公司/ }).waitFor()

  await type('计划完工', dayAhead(30))
  await type('付款进度', '30') // which saves the cell before it
  await call(token, 'POST', path + '/reports', { on: today, works_done_bp: 6000, paid_bp: 2500 })
  await page.keyboard.press('Enter')
  await click('用我填的')
  await click('保存')
  await works.getByRole('button', { name: /付款进度：\s*30%/ }).waitFor()
  await type('施工单位', '不保存')
  await page.keyboard.press('Escape')
  const { supervisor, contractor, works_done_bp: progress, paid_bp: paid, dates } = await call(token, 'GET', path)
  assert.deepEqual(
    [supervisor, contractor, progress, paid, dates.finished.planned],
    ['正平监理公司', '一建', 6000, 3000, dayAhead(30)],
  )
})

test('a report with an old figure does not take the progress back', async () => {
  const path = await makeProject()
  const clerk = await at('street', path)
  await clerk.click('上传进度')
  await fill(clerk.dialog, { 进展说明: '围挡已补齐' })
  await call(token, 'POST', path + '/reports', { on: today, works_done_bp: 6000 })
  assert.equal(
    await meetConflict(clerk, '上传'),
    '同事刚才改了：工程进度 20% → 60%。您改的「进展说明」还在，可以直接保存',
  )
  await clerk.send('上传')
  assert.equal((await call(token, 'GET', path)).works_done_bp, 6000)
})

test("the plan's quantity does not replace what a colleague has recorded as done", async () => {
  const path = await makeProject()
  const clerk = await at('street', path + '?do=finished')
  await fill(clerk.dialog, { 完工日期: today, 已经核对: true })
  const [planned] = (await call(token, 'GET', path)).works
  const works = [{ ...planned, done_hundredths: 59_000 }]
  await call(await logIn('community'), 'PUT', path, { batch_year: thisYear, works })

  assert.match(await meetConflict(clerk), /和您都改了「屋面防水完成量」/)
  await clerk.dialog.getByRole('button', { name: '用同事填的' }).click()
  await clerk.send('保存')
  assert.equal((await call(token, 'GET', path)).works[0].done_hundredths, 59_000)
})

test('typing that outlasts a reload undoes nothing either', async () => {
  const path = await makeProject()
  const before = await openLedger('street', path)
  await fill(before.dialog, { 监理单位: '正平监理公司', 设计单位: '市设计院' })
  const colleague = await openLedger('community', path)
  await fill(colleague.dialog, { 施工单位: '二建', 设计单位: '' })
  await colleague.send('保存')
  await meetConflict(before)

  await before.page.reload()
  const clerk = await openLedger('street', path)
  await clerk.dialog.getByRole('row', { name: /设计单位.*空.*市设计院/ }).waitFor()
  await clerk.click('保留现在的')
  await clerk.send('保存')
  const { supervisor, contractor, designer = '' } = await call(token, 'GET', path)
  assert.deepEqual([supervisor, contractor, designer], ['正平监理公司', '二建', ''])
})

test('a corrected name does not give a demoted clerk her rights again', async () => {
  const admin = await logIn('admin')
  const [county] = await call(admin, 'GET', '/areas')
  const street = county.type === 'street' ? county : county.children[0]
  const username = 'demoted-' + Date.now()
  const account = { name: '测试降职', username, password: 'Jiang-Zhi-2026', role: 'street', area: street.code }
  const { id } = await call(admin, 'POST', '/accounts', account)
  const clerk = await at('admin', '/accounts')
  await clerk.click('修改：' + username)
  await fill(clerk.dialog, { 姓名: '测试改名', 理由: '名字写错了' })
  await clerk.click('查看影响')
  await clerk.dialog.getByRole('button', { name: '确认', exact: true }).waitFor()

  const colleague = await atOtherDesk('admin', '/accounts')
  await colleague.click('修改：' + username)
  await fill(colleague.dialog, { 岗位: '网格员', 辖区: '临江社区', 理由: '调到网格' })
  await colleague.click('查看影响')
  await colleague.send('确认')

  assert.match(await meetConflict(clerk, '确认'), /岗位 街道\S* → 网格员；辖区 \S+街道 → 临江社区。您改的「姓名」还在/)
  await inspect(clerk.page, 'two-clerks-account')
  await clerk.click('查看影响')
  await clerk.send('确认')
  const { name, role } = await call(admin, 'GET', '/accounts/' + id)
  assert.deepEqual([name, role], ['测试改名', 'grid'])
})

test('a new due day leaves the waiting correction of the account number', async () => {
  const { plan } = await passedLift()
  const path = `/ledger/account?purpose_type=lift&purpose_id=${plan.id}`
  const account = { holder: '共管户', bank: '测试银行', number: '6200000000000001' }
  await call(token, 'PUT', path, { account, due_on: dayAhead(20) })
  const address = `/lifts/${plan.unit_id}?plan=${plan.id}&do=name_account`
  const clerk = await at('street', address)
  await fill(clerk.dialog, { 交款期限: dayAhead(30) })
  const colleague = await at('community', address)
  await fill(colleague.dialog, { 账号: '6200000000000002' })
  await colleague.send('提交复核')

  assert.match(
    await meetConflict(clerk, '提交复核'),
    /账号 6200000000000001 → 6200000000000002。您改的「交款期限」还在/,
  )
  await inspect(clerk.page, 'two-clerks-pay-account')
  await clerk.send('提交复核')
  const { waiting } = await call(token, 'GET', path)
  assert.deepEqual([waiting.account.number, waiting.due_on], ['6200000000000002', dayAhead(30)])
})
