// Typing and checking by keyboard on a vote's page: who signed, dialogs in between, and what the check refuses.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inDays, inspect, makeEstate, PICTURE, today } from './tasks.mjs'
import { findStep, openDoor, pressEnterButton, skipBatch, waitForDoorField, waitForTyped } from './typing.mjs'

const at = deskOf('street', 'community')

/** Publishes a vote in an estate of its own. Its `voters` are in the order of the doors, from 1-1-101. */
async function publish(t, kind = 'ordinary') {
  const token = await logIn('street')
  const estate = await makeEstate(token, '录票')
  const time = { opens_at: inDays(-0.01), closes_at: inDays(5) }
  const draft = { scope: { type: 'estate', id: estate.id }, kind, title: '录票演练', text: '是否同意？', ...time }
  const { id } = await call(token, 'POST', '/motions', draft)
  const path = '/motions/' + id
  await call(token, 'POST', path + '/publish')
  t.after(() => call(token, 'POST', path + '/cancel', { reason: '演练' }))
  const { items: voters } = await call(token, 'GET', path + '/voters')
  const ballotOf = (i) => `${path}/ballots/${voters[i].voter_id}`
  return {
    id,
    token,
    path,
    voters,
    enter: (i, by = token) => call(by, 'PUT', ballotOf(i), { channel: 'paper', choice: 'agree', signed_on: today }),
    read: (i) => call(token, 'GET', ballotOf(i)),
    readLine: (i) => call(token, 'GET', `${path}/voters/${voters[i].voter_id}/paper`),
  }
}

/** Returns the id of an approved representation of a voter's home. */
async function approveGuardian({ token, voters }, i) {
  const body = new FormData()
  body.append('file', new Blob([PICTURE.buffer]), PICTURE.name)
  const headers = { Authorization: 'Bearer ' + token }
  const file = await (await fetch(BASE + '/api/v1/staff/files', { method: 'POST', headers, body })).json()
  const home = voters[i].properties[0].id
  const { owners } = await call(token, 'GET', '/properties/' + home)
  const { id } = await call(token, 'POST', '/representations', {
    property_id: home,
    owner_id: owners[0].id,
    basis: 'guardian',
    name: '测试丙',
    words: '产权人未成年，见户口簿',
    file_ids: [file.id],
  })
  await call(await logIn('community'), 'POST', `/representations/${id}/approve`)
  return id
}

async function printCode({ id, token, voters }, i) {
  const pdf = await call(token, 'POST', '/sheets/print', { motion_ids: [id], voter_id: voters[i].voter_id })
  const text = execFileSync('pdftotext', ['-', '-'], { input: Buffer.from(pdf) }).toString()
  return text.match(/\w{4}-\w{4}-\w{4}/)[0]
}

test('a guardian is chosen on her paper, by door and by code, and a correction keeps her', async (t) => {
  const vote = await publish(t)
  const guardians = [await approveGuardian(vote, 0), await approveGuardian(vote, 1)]
  const code = await printCode(vote, 1)
  const { page, click } = await at('street', vote.path + '?do=enter_papers')
  const guardian = page.getByRole('radio', { name: /^监护人/ })
  await skipBatch(page)

  await page.keyboard.type('1-1-101\n1\n')
  await page.getByText('这张票尚未保存').waitFor() // nobody has said who signed
  await inspect(page, 'guardian-asked')
  await guardian.check()
  await pressEnterButton(page, '录入')
  await waitForTyped(page, 1)

  await page.keyboard.type(code)
  await page.locator('.asked :focus').waitFor()
  await page.keyboard.type('2')
  await page.keyboard.press('Tab')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await waitForTyped(page, 2)

  await click('改1栋1单元101')
  await guardian.waitFor()
  assert.ok(await guardian.isChecked())
  await page.keyboard.type('3')
  await page.getByLabel('更正的原因').fill('看错了')
  await inspect(page, 'guardian-correction')
  await page.keyboard.press('Enter')
  await openDoor(page, '1-1-201')
  assert.equal(await guardian.count(), 0)
  await page.keyboard.type('1\n')
  await waitForTyped(page, 3)

  for (const [i, choice] of ['abstain', 'oppose', 'agree'].entries()) {
    assert.equal((await vote.read(i)).choice, choice)
    assert.equal((await vote.readLine(i)).representation_id, guardians[i])
  }
})

test('a correction keeps the agent, and the next paper does not take her', async (t) => {
  const vote = await publish(t)
  const proxy = { agent: '测试丁', matter: '录票演练', scope: '代为投票', until: '2099-12-31' }
  const paper = { channel: 'proxy', choice: 'agree', signed_on: today, proxy }
  await call(vote.token, 'PUT', `${vote.path}/ballots/${vote.voters[0].voter_id}`, paper)
  const { page, click } = await at('street', vote.path + '?do=enter_papers')
  await skipBatch(page)
  await click('改1栋1单元101')
  await page.getByRole('radio', { name: /^\d? ?同意/, checked: true }).waitFor()
  await page.keyboard.type('2')
  await page.getByLabel('更正的原因').fill('看错了')
  await inspect(page, 'agent-correction')
  await page.keyboard.press('Enter')
  await openDoor(page, '1-1-102')
  await page.keyboard.type('1\n')
  await waitForTyped(page, 2)
  const [corrected, next] = await Promise.all([0, 1].map(vote.read))
  assert.deepEqual([corrected.choice, corrected.relation, corrected.proxy_until], ['oppose', 'agent', proxy.until])
  assert.equal(next.relation, 'owner')
})

test('a second sheet is asked about, and a colleague says which of the two is later', async (t) => {
  const vote = await publish(t, 'willingness')
  await vote.enter(0)
  const { page, click } = await at('street', vote.path + '?do=enter_papers')
  await waitForDoorField(page)
  await page.keyboard.type('1-1-101\n')
  await page.getByText('手上这张是').waitFor()
  await inspect(page, 'sheet-asked')
  await page.getByRole('radio', { name: '又交来一张' }).click()
  await page.locator('.asked :focus').waitFor()
  await page.keyboard.type('2\n')
  await waitForTyped(page, 2)
  await page.getByText('手机 0 户，纸质 1 户').waitFor()
  await inspect(page, 'sheets-typed')
  await click('改1栋1单元101（第 2 张）')
  await page.getByRole('radio', { name: '更正第 2 张', checked: true }).waitFor()

  const second = await at('community', vote.path + '?tab=conflicts')
  await second.page.getByText(/第 2 张：.*不同意/).waitFor()
  await inspect(second.page, 'sheets-differ')
  await second.click('第 2 张在后，以它为准')
  await second.page.getByText('同一户的几张纸质票不一致').waitFor({ state: 'detached' })
  assert.deepEqual(
    (await vote.read(0)).sheets.map((sheet) => sheet.state),
    ['set_aside', 'counted'],
  )
})

/** Opens and closes a dialog from each menu. After each, one of the papers is typed at once. */
async function typeAfterDialogs({ page, dialog, send }, [first, second]) {
  await choose(
    page,
    '打印',
    await page
      .getByText(/^打印(表决票|征询表)$/)
      .first()
      .textContent(),
  )
  await send('生成 PDF')
  await page.keyboard.type(first)
  await page.getByRole('radio', { checked: true, name: /同意/ }).waitFor()

  // This one comes in the middle of a paper.
  await choose(page, '更多', '查询回执号')
  await dialog.getByLabel('回执号').waitFor()
  await page.keyboard.press('Escape')
  await page.keyboard.type(second)
}

const PAPERS = ['1-1-101\n1', '2\n1-1-102\n3\n']

for (const kind of ['willingness', 'ordinary']) {
  test(`no key is lost after a dialog closes: ${kind}`, async (t) => {
    const vote = await publish(t, kind)
    const desk = await at('street', vote.path + '?do=enter_papers')
    if (kind === 'ordinary') await skipBatch(desk.page)
    await waitForDoorField(desk.page)
    await typeAfterDialogs(desk, PAPERS)
    await waitForTyped(desk.page, 2)
    assert.deepEqual([(await vote.read(0)).choice, (await vote.read(1)).choice], ['oppose', 'abstain'])
    if (kind === 'ordinary') return // only a colleague takes its papers back

    await desk.click('改1栋1单元102')
    await desk.click('录错户了，撤回')
    await desk.page.getByText('已撤回，请按正确的门牌').waitFor()
    await desk.page.keyboard.type('1-1-201\n3\n')
    await desk.page.getByRole('row', { name: '1栋1单元201' }).waitFor()
    assert.deepEqual([(await vote.read(1)).state, (await vote.read(2)).choice], ['retracted', 'abstain'])
  })
}

test('no key is lost after a dialog closes: the check', async (t) => {
  const vote = await publish(t)
  for (const i of [0, 1, 2, 3]) await vote.enter(i)
  const desk = await at('community', vote.path + '?do=check_papers')
  const { page } = desk
  await waitForDoorField(page)
  await typeAfterDialogs(desk, ['1-1-101\n2', '1\n1-1-102\n1\n1-1-201\n'])
  await page.locator('.home', { hasText: '1栋1单元201' }).waitFor()
  await desk.click('录错撤回')
  await desk.dialog.getByLabel('撤回原因').fill('录错户')
  await desk.send('撤回')
  await page.keyboard.type('1-1-202\n1\n')
  await page.getByText('没有等核对的票了').waitFor()
  const papers = await Promise.all([0, 1, 2, 3].map(vote.read))
  assert.deepEqual(
    papers.map((paper) => paper.state),
    ['counted', 'counted', 'retracted', 'counted'],
  )
})

test('the check refuses her own paper and an untyped door, and halts on a differing choice', async (t) => {
  const vote = await publish(t)
  await vote.enter(0, await logIn('community'))
  for (const i of [1, 2]) await vote.enter(i)
  const { page } = await at('community', vote.path + '?do=check_papers')
  await waitForDoorField(page)
  for (const [keys, reason] of [
    ['1-1-101\n1\n', '1栋1单元101是您录入的'],
    ['1-2-101\n1\n', '1栋2单元101还没有录入'],
    ['1-1-102\n2\n', '录入内容为“同意”'],
  ]) {
    await page.keyboard.type(keys + '1-1-201\n1\n')
    await page.getByText(reason).waitFor()
    await page.getByText('这张票尚未核对，其后的按键未录入').waitFor()
    if (!reason.includes('同意')) await page.keyboard.press('Escape')
  }
  await inspect(page, 'check-differs')
  for (const i of [0, 1, 2]) assert.equal((await vote.read(i)).state, 'unconfirmed')

  await page.keyboard.press('ArrowDown')
  await page.keyboard.type('1')
  await page.getByRole('button', { name: /通知录入人/ }).waitFor({ state: 'detached' }) // it would report the old reading
  await page.keyboard.type('\n1-1-201\n1\n')
  await page.getByText('其余 1 张是您录入的').waitFor()
  for (const i of [1, 2]) assert.equal((await vote.read(i)).state, 'counted')
})

test('the addresses of the former pages open their place on the vote’s page', async (t) => {
  const vote = await publish(t)
  await vote.enter(0)
  const places = {
    papers: (page) => findStep(page, '录入表决票').getByRole('form', { name: '收票登记' }),
    checks: (page) => findStep(page, '同事核对').getByLabel('门牌', { exact: true }),
    conflicts: (page) => page.getByRole('heading', { name: '纸质票与手机票不一致' }),
    receipts: (page) => page.getByRole('heading', { name: '新增登记' }),
  }
  for (const [part, findPlace] of Object.entries(places)) {
    const role = part === 'checks' ? 'street' : 'community' // for whom the page would open another step
    await findPlace((await at(role, `${vote.path}/${part}`)).page).waitFor()
  }
})
