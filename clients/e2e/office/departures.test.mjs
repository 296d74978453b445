// A stranger's binding is ended and his ballot voided; an owner dies and the heir is approved.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { BASE } from '../browser.mjs'
import { ask, colleague, login, makePerson, newNumber, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inDays, inspect, makeEstate, PICTURE, today } from './tasks.mjs'

const at = deskOf('street')
const number = newNumber()
let token, second, estate, motion
before(async () => {
  token = await logIn('street')
  second = await colleague()
  estate = await makeEstate(token, '变迁', { phones: [number] })
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const draft = { scope: { type: 'estate', id: estate.id }, kind: 'ordinary', subject: 'scheme', ...time }
  motion = (await call(token, 'POST', '/motions', { ...draft, title: '变迁小区方案', text: '是否同意？' })).id
  await call(token, 'POST', `/motions/${motion}/publish`)
})

async function confirmLatest(page, home) {
  const { items } = await call(second, 'GET', '/endings?of=' + home)
  await call(second, 'POST', `/endings/${items[0].id}/confirm`)
  await page.reload()
}

/** Has the holder of the listed number bind the home and vote. */
async function castByPhone(openid, property_id) {
  const made = await fetch(BASE + '/_standin/phone-codes', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ openid, phone: number }),
  })
  const { version } = await ask('GET', '/public/privacy')
  const resident = await login(openid)
  const body = { property_id, relation: 'owner', phone_code: (await made.json()).code, privacy_version: version }
  await ask('POST', '/me/bindings', body, resident)
  const [{ voter_id }] = (await ask('GET', '/motions/' + motion, undefined, resident)).my_ballots
  await ask('PUT', `/motions/${motion}/ballots/${voter_id}`, { choice: 'agree' }, resident)
}

test('a corrected phone leads to the stranger, whose binding is ended and whose ballot is voided', async (t) => {
  const [{ id }] = estate.homes
  const stranger = makePerson()
  await castByPhone(stranger, id)
  const { page, dialog, click, send } = await at('street', '/homes/' + id)
  await click('更正')
  await dialog.getByLabel('电话').first().fill('19900000799')
  await fill(dialog, { 更正依据: '业主来电' })
  await click('保存')
  await dialog.getByText('凭原电话号码绑定').waitFor()
  await send('确认保存')
  await page.getByText('请核实是否本人').waitFor()
  await click('解除绑定')
  await fill(dialog, { 事由: '账号不是本人的', 理由: '号码已易主' })
  await click('查看影响')
  await dialog.getByText('的表决票存疑').waitFor()
  await inspect(page, 'binding-end')
  await send('提交复核')
  await confirmLatest(page, id)
  await click('核实')
  await click('作废')
  await fill(dialog, { 理由: '已向业主核实' })
  await click('查看影响')
  await send('提交复核')
  await confirmLatest(page, id)
  await page.getByText('尚未投票').waitFor()
  await inspect(page, 'binding-struck')

  const own = await phone(t, stranger)
  await own.go('me/index')
  await own.page.getByText('社区停用了').waitFor()
})

test('a death is recorded by two people, or by approving the heir', async () => {
  const { id, label } = estate.homes[1]
  const { page, dialog, click, send } = await at('street', '/homes/' + id)
  await click('登记去世')
  await fill(dialog, { 去世日期: today, 理由: '死亡证明' })
  await click('查看影响')
  await send('提交复核')
  await confirmLatest(page, id)
  await page.getByRole('cell', { name: /20\d\d年.*去世/ }).waitFor()
  await inspect(page, 'owner-dead')

  await page.getByRole('link', { name: '登记为继承人' }).click()
  await click('登记监护人、代表人')
  await dialog.getByRole('textbox', { name: '门牌' }).fill(label)
  await fill(dialog, {
    姓名: '测试戊',
    哪一户: estate.name,
    代表依据: '继承人',
    说明: '公证书',
    证明材料: PICTURE,
  })
  await dialog.getByLabel('去世的产权人').selectOption({ index: 2 })
  await fill(dialog, { 去世日期: today })
  await inspect(page, 'heir')
  await send('登记')
  await page.getByText('通过即确认产权人').waitFor()
  const { items } = await call(second, 'GET', '/representations?status=pending')
  await call(second, 'POST', `/representations/${items.find((r) => r.property_id === id).id}/approve`)
  assert.deepEqual(Object.values((await call(token, 'GET', `/properties/${id}/page`)).deaths), [today, today])
  await call(token, 'POST', `/motions/${motion}/cancel`, { reason: '演练结束' })
})
