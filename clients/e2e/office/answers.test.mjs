// What residents ask of the office, and what its people do for each other: each is
// answered where it waits, and the answer is then to be read.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { pressCaseButton } from '../county/steps.mjs'
import { BASE, open } from '../browser.mjs'
import { totpOf } from '../totp.mjs'
import { ask, freeVoter, login, makePerson, openMotion, ownerBound, rollUnderCheck } from '../phone/world.mjs'
import { thisYear } from '../dates.mjs'
import { deskOf } from './desk.mjs'
import { fillTimes } from './tasks.mjs'
import { call, logIn } from './staff.mjs'

const at = deskOf('street', 'community')
let vote, owner, home, token
before(async () => {
  token = await logIn('street')
  vote = await openMotion()
  owner = await ownerBound(vote.id)
  home = owner.voter.properties[0]
})

test('an objection and a suggestion to a notice are answered', async () => {
  const { id } = (await call(token, 'GET', '/notices')).items.find((n) => n.title.endsWith('停车位的公示'))
  await ask('POST', `/notices/${id}/objections`, { text: '停车位太少' }, owner.token)
  await ask('POST', `/notices/${id}/suggestions`, { text: '多种几棵树' }, owner.token)
  const { page, dialog, click } = await at('street', '/notices/' + id)
  const objection = page.locator('form').filter({ has: page.getByLabel('答复内容') }).last()
  await objection.getByLabel('办理状态').selectOption('negotiating')
  await objection.getByLabel('答复内容').fill('请设计单位再算一次')
  await objection.getByRole('button', { name: '保存' }).click()
  await page.getByText('请设计单位再算一次').waitFor()
  await click('答复：多种几棵树')
  await dialog.getByLabel('是否采纳').selectOption('adopted')
  await dialog.getByLabel('答复内容').fill('写进方案了')
  await dialog.getByRole('button', { name: '答复' }).click()
  await page.getByText('写进方案了').waitFor()
})

test('what an owner finds wrong in a roll under check is answered beside the draft', async () => {
  const draft = await rollUnderCheck(vote.id)
  await ask('POST', `/motions/${draft.id ?? draft.motion_id}/roll-reports`, { property_id: home.id, words: '面积少了两平方米' }, owner.token)
  const { page, click } = await at('street', `/motions/${draft.id ?? draft.motion_id}/draft`)
  await page.getByLabel('答复' + home.label).fill('和不动产权证一样')
  await click('名册无误')
  await page.getByText('未更正：和不动产权证一样').waitFor()
})

test('a resident asks for a correction and reads what came of it', async () => {
  await ask('POST', '/me/corrections', { property_id: home.id, words: '电话换了' }, owner.token)
  const { page, dialog, click } = await at('street', '/data-requests')
  await click('答复' + home.label)
  await dialog.getByRole('combobox').selectOption('done')
  await dialog.getByLabel('答复内容').fill('改好了')
  await dialog.getByRole('button', { name: '答复' }).click()
  await page.getByText('改好了').waitFor()
})

test('a home of a published roll follows the registry when another person has checked it', async () => {
  const { version } = await call(token, 'GET', '/properties/' + home.id)
  await call(token, 'PATCH', '/properties/' + home.id, { area_m2: 99.99, area_source: 'registry', version, reason: '不动产权证' })
  const street = await at('street', '/motions/' + vote.id)
  await street.page.getByText(/→ .*99\.99/).waitFor()
  const community = await at('community', '/motions/' + vote.id)
  await community.click('复核无误，更正')
  await community.page.getByText('已经更正 1 次').waitFor()
})

test('a report goes through all hands', async () => {
  const { id } = await call(token, 'POST', '/complaints', { channel: 'call', text: '楼上漏水，和邻居吵起来了', name: '测试人', phone: '19900000008' })
  const { page } = await at('street', '/complaints/' + id)
  const step = async (name, words, send = name) => {
    await pressCaseButton(page, name)
    const form = page.locator('form.step')
    await form.locator('textarea').fill(words)
    await form.getByRole('button', { name: send, exact: true }).click()
    await form.waitFor({ state: 'detached' })
    await page.getByText(words).first().waitFor()
  }
  await step('受理', '今天就安排')
  await step('派单', '请上门调解')
  await step('签收', '明天去')
  await step('已联系居民', '约在周四上午')
  await step('申请延期', '楼上的人出差了')
  await step('决定延期', '等人回来', '同意延期')
  await step('答复居民', '水管换好了')
  await step('写督办意见', '下周再看一次')
  await pressCaseButton(page, '查看联系方式')
  await page.getByLabel('查看用途').fill('回访')
  await page.getByRole('button', { name: '查看', exact: true }).click()
  await page.getByRole('cell', { name: '19900000008' }).waitFor()
})

test('a meeting is called with the notice that calls it; a questionnaire is sent out', async () => {
  const { page, dialog, click } = await at('street', '/meetings')
  await click('通知开会')
  await dialog.getByLabel('小区').selectOption({ label: '石岭小区' })
  await dialog.getByLabel('地点').fill('门卫室')
  await fillTimes(dialog, `${thisYear + 1}-03-02`, { 开始: '19:00', 结束: '21:00' })
  await dialog.getByRole('button', { name: '下一步，看通知' }).click()
  await page.getByRole('heading', { name: '石岭小区动员会', level: 1 }).waitFor()
  await at('street', '/surveys/new')
  await page.getByLabel('问卷内容').selectOption('household_wishes')
  await page.getByLabel('标题').fill('测试问卷')
  await page.getByLabel('调查范围').selectOption('520523001')
  await click('发布')
  await click('确认发布')
  await page.waitForURL(/surveys\/\w{26}$/) // the dialog has that heading too
  await page.getByRole('heading', { name: '测试问卷' }).waitFor()
})

test('papers that came in are noted, and a wrong line is struck', async () => {
  const { page, dialog, click } = await at('street', `/motions/${vote.id}?tab=receipts`)
  await click('改方式、时间')
  await page.getByLabel('方式').selectOption('visit')
  await page.getByLabel('这一批几张').fill('7')
  await page.getByLabel('地点').fill('3栋')
  await page.getByLabel('经手人一').fill('刘一')
  await page.getByLabel('经手人二').fill('陈二')
  await click('登记这一批')
  const row = page.getByRole('row', { name: /3栋.*刘一、陈二/ })
  await row.getByRole('button', { name: '作废' }).click()
  await dialog.getByLabel('作废的原因').fill('写错了')
  await dialog.getByRole('button', { name: '作废', exact: true }).click()
  await page.getByText('作废等同事确认').waitFor()
  const colleague = await at('community', `/motions/${vote.id}?tab=receipts`)
  await colleague.click('确认作废')
  await colleague.page.getByText('作废：写错了').waitFor()
})

test('somebody who is not the owner is refused, and reads why', async () => {
  const stranger = await login(makePerson())
  const { properties: [wanted] } = await freeVoter(vote.id)
  const { version } = await ask('GET', '/public/privacy')
  await ask('POST', '/me/bindings', { property_id: wanted.id, name: '测试生人', relation: 'owner', id_last6: '000000', privacy_version: version }, stranger)
  const { page, click } = await at('street', '/bindings?home=' + wanted.id)
  await page.getByRole('radio', { name: '不通过' }).check()
  await page.getByLabel('不通过的原因').fill('没有带证件')
  await click('不通过')
  await page.getByText('已将原因告知申请人').waitFor()
  const { bindings } = await ask('GET', '/me', undefined, stranger)
  assert.match(JSON.stringify(bindings), /没有带证件/)
})

test('a new colleague changes the first password and guards the account with a second factor', async (t) => {
  const admin = await logIn('admin')
  const [{ code: area }] = await call(token, 'GET', '/areas')
  await call(admin, 'POST', '/accounts', { name: '新同事', username: 'test-colleague', role: 'community', area, password: 'Gong-Di-2027' })
  const { browser, page } = await open({ width: 1366, height: 650 })
  t.after(() => browser.close())
  await page.goto(BASE + '/office/')
  await page.getByLabel('用户名').fill('test-colleague')
  await page.getByLabel('密码').fill('Gong-Di-2027')
  await page.getByRole('button', { name: '登录', exact: true }).click()
  await page.getByLabel('现在的密码').fill('Gong-Di-2027')
  await page.getByLabel('新密码').fill('kurz')
  await page.getByRole('button', { name: '修改密码' }).click()
  await page.getByRole('alert').waitFor()
  await page.getByLabel('新密码').fill('Gong-Di-2028')
  await page.getByRole('button', { name: '修改密码' }).click()
  await page.getByRole('link', { name: '新同事' }).click()
  await page.getByLabel('密码', { exact: true }).fill('Gong-Di-2028')
  await page.getByRole('button', { name: '启用动态口令' }).click()
  const secret = await page.locator('form b').textContent()
  await page.getByLabel('软件上的六位数字').fill(totpOf(secret))
  await page.getByRole('button', { name: '启用', exact: true }).click()
  await page.getByText('把下面的备用口令抄下来收好').waitFor()
  const { items } = await call(admin, 'GET', '/accounts')
  assert.ok(items.find((a) => a.username === 'test-colleague').totp)
})
