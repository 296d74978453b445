// A door is typed in any spelling: at paper entry, in a proxy form, and in searches.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect, makeEstate, PICTURE } from './tasks.mjs'
import { skipBatch, waitForTyped } from './typing.mjs'

const at = deskOf('street')
let token, estate, path

before(async () => {
  token = await logIn('street')
  estate = await makeEstate(token, '键盘')
  const motion = await call(token, 'POST', '/motions', {
    scope: { type: 'estate', id: estate.id },
    kind: 'ordinary',
    title: '键盘录入演练',
    text: '方案见公示。',
    opens_at: inDays(-0.01),
    closes_at: inDays(5),
  })
  path = '/motions/' + motion.id
  await call(token, 'POST', path + '/publish')
})
after(() => call(token, 'POST', path + '/cancel', { reason: '演练' }))

/** Returns the choice of each entered paper, by its home. */
async function readPapers() {
  const papers = {}
  for (const voter of (await call(token, 'GET', path + '/voters?status=unconfirmed')).items) {
    papers[voter.properties[0].label] = (await call(token, 'GET', `${path}/ballots/${voter.voter_id}`)).choice
  }
  return papers
}

async function openEntry() {
  const { page } = await at('street', path + '?do=enter_papers')
  await skipBatch(page)
  await page.locator('input.code:focus').waitFor()
  return { page, field: page.getByLabel('门牌', { exact: true }) }
}

test('papers typed faster than the server answers each reach their own home', async () => {
  const { page, field } = await openEntry()
  let answer
  const typed = new Promise((resolve) => (answer = resolve))
  await page.route(/voters\?/, (route) => typed.then(() => route.continue()))
  await page.keyboard.type('1-1-102\n1\n1.2.102\n2\n1 2 301\n3\n')
  answer()
  await waitForTyped(page, 3)
  await page.locator('input.code:focus').waitFor()
  assert.equal(await field.inputValue(), '')
  assert.deepEqual(await readPapers(), { '1栋1单元102': 'agree', '1栋2单元102': 'oppose', '1栋2单元301': 'abstain' })
})

test('after a slip the door stays, and the following keys enter nothing', async () => {
  const { page, field } = await openEntry()
  const papers = await readPapers()
  for (const [door, keys, reason] of [
    ['1-1-20', '1\n', '有 2 户可能相符'],
    ['1-1-909', '1\n', '名册中没有这个门牌'],
    ['1-1-201', '\n', '还未参与'], // no choice
    ['1-1-202', '2', '还未参与'], // no Enter
    ['1-1-301', '2311\n', '还未参与'], // no Enter before room 311
    ['1-1-102', '2\n', '又交来一张'],
  ]) {
    await page.keyboard.type(`${door}\n${keys}1-2-202\n1\n`)
    await page.getByText('其后的按键未录入').waitFor()
    await page.getByText(reason).first().waitFor()
    await page.keyboard.type('1-2-302\n1\n')
    assert.equal(await field.inputValue(), door)
    if (door === '1-1-102') await inspect(page, 'door-refused')
    await page.keyboard.press('Escape')
  }
  assert.deepEqual(await readPapers(), papers)
})

test('of several homes the clerk chooses one with the arrow keys', async () => {
  const { page } = await openEntry()
  await page.keyboard.type('201\n')
  await page.getByText('有 2 户可能相符').waitFor()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('ArrowDown')
  await inspect(page, 'door-offered')
  await page.keyboard.type('\n2\n')
  await waitForTyped(page, 4)
  assert.equal((await readPapers())['1栋2单元201'], 'oppose')
})

test('a proxy form finds 1号楼1单元101, and never guesses', async () => {
  const { page, dialog, click, send } = await at('street', '/representations')
  await click('登记委托书')
  await fill(dialog, { 哪一次表决: '键盘录入演练' })
  const door = dialog.getByLabel('门牌', { exact: true })
  for (const [typed, reason] of [
    ['101', '有 2 户可能相符'],
    ['9号楼101', '名册中没有这个门牌'],
  ]) {
    await door.fill(typed)
    await door.press('Tab')
    await dialog.getByText(reason).waitFor()
    assert.equal(await dialog.getByLabel('哪一户').inputValue(), '')
    assert.equal(await door.inputValue(), typed)
  }
  await inspect(page, 'door-proxy')
  await door.fill('1号楼1单元101')
  await fill(dialog, { 照委托书写全名: '测试甲', 代理人姓名: '测试丙', 代理人电话: '19900007301' })
  await dialog.locator('input[type=file]').setInputFiles(PICTURE)
  await dialog.locator('option:checked', { hasText: '1栋1单元101' }).waitFor({ state: 'attached' })
  await send('登记')
})

test('the search box and the list of homes read a door', async () => {
  const { page } = await at('street', '/homes?estate=' + estate.id)
  await page.getByLabel('查找门牌').fill('一栋二单元301')
  await page.keyboard.press('Enter')
  await page.getByRole('link', { name: '1栋1单元101' }).waitFor({ state: 'detached' })
  await page.getByRole('link', { name: '1栋2单元301' }).waitFor()
  await inspect(page, 'door-homes')
  await page.getByLabel('查找姓名、门牌').fill(estate.name.replace('小区', '宿舍') + ' 1号楼2单元302室')
  await page.getByRole('button', { name: /^1栋2单元302/ }).waitFor()
  await page.keyboard.press('Enter')
  await page.waitForURL(new RegExp(estate.homes.find((home) => home.label === '1栋2单元302').id))
})

test('a questionnaire is entered for a typed door, and the focus returns for the next', async () => {
  const { id } = await call(token, 'POST', '/surveys', {
    title: '键盘问卷',
    unit: 'household',
    anonymous: false,
    audience: { type: 'estate', id: estate.id },
    opens_at: inDays(-0.01),
    closes_at: inDays(5),
    questions: [{ code: 'wish', type: 'text', label: '您的意见' }],
  })
  await call(token, 'POST', `/surveys/${id}/publish`)
  const { page } = await at('street', `/surveys/${id}/doors`)
  await page.getByRole('heading', { name: '1栋1单元101' }).waitFor()
  await page.getByLabel('查找门牌').fill('1-2-202')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: '1栋2单元202' }).waitFor()
  await page.keyboard.type('1修路')
  await page.keyboard.press('Control+Enter')
  await page.getByText('1栋2单元202 已作答').waitFor()
  await page.keyboard.type('301\n')
  await page.getByText('请在左侧选择是哪一户').waitFor()
  await inspect(page, 'door-survey')
})
