// Two clerks have an estate, a home or a setting open. Neither undoes what the other has saved.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dayAhead } from '../dates.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street', 'community', 'admin')
const token = await logIn('street')
const colleagueToken = await logIn('community')
const admin = await logIn('admin')

/** Presses a dialog's button, which must not close it, and returns the conflict's line. */
async function meetConflict({ dialog }, deed = '保存') {
  await dialog.getByRole('button', { name: deed, exact: true }).click()
  return (await dialog.locator('.conflict').innerText()).replace(/\s+/g, ' ').trim()
}

async function openForm(role, address, button, values) {
  const clerk = await at(role, address)
  await (address.startsWith('/estates/') ? choose(clerk.page, '更多', button) : clerk.click(button))
  await fill(clerk.dialog, values)
  return clerk
}

test("an estate's day of acceptance leaves the colleague's year built", async () => {
  const path = '/estates/' + (await makeEstate(token, '同改年份')).id
  const clerk = await openForm('street', path, '修改年份', { 改造验收日期: dayAhead(-30), 修改依据: '验收报告' })
  const colleague = await openForm('community', path, '修改年份', { 建成年份: '1998', 修改依据: '房屋档案' })
  await colleague.send('保存')

  assert.match(await meetConflict(clerk), /刚才改了：建成年份 1995 → 1998。您改的「改造验收日期」「修改依据」还在/)
  await inspect(clerk.page, 'two-clerks-estate')
  await clerk.send('保存')
  const { estate } = await call(token, 'GET', path + '/page')
  assert.deepEqual([estate.built_year, estate.accepted_on], [1998, dayAhead(-30)])
})

test("the year and the findings are two writes, and leave the colleague's finding", async () => {
  const path = '/estates/' + (await makeEstate(token, '同改摸底')).id
  const readEstate = () => call(token, 'GET', path + '/eligibility')
  const [mine, hers] = (await readEstate()).conditions.filter(({ aspect }) => aspect !== 'built_before')
  const clerk = await openForm('street', path, '摸底排查', { 建成年份: '1996', 排查依据: '入户排查' })
  await clerk.dialog.getByRole('radiogroup', { name: mine.name }).getByLabel('是', { exact: true }).check()
  const findings = [{ aspect: hers.aspect, answer: 'no', words: '现场查看' }]
  await call(colleagueToken, 'PUT', path + '/findings', { findings })

  assert.match(await meetConflict(clerk), /未排查 → 不是/)
  await inspect(clerk.page, 'two-clerks-findings')
  await clerk.send('保存')
  const { built_year: year, conditions } = await readEstate()
  const answerTo = ({ aspect }) => conditions.find((condition) => condition.aspect === aspect).answer
  assert.deepEqual([year, answerTo(mine), answerTo(hers)], [1996, 'yes', 'no'])
})

test("a home's correction merges by field and by owner", async () => {
  const [{ id }] = (await makeEstate(token, '同改房屋')).homes
  const typed = { '面积（㎡）': '81', 电话: '19900007201', 更正依据: '不动产权证' }
  const clerk = await openForm('street', '/homes/' + id, /^(更正|补全)$/, typed)
  const hers = { '面积（㎡）': '82', 楼层: '2', 更正依据: '测绘报告' }
  const colleague = await openForm('community', '/homes/' + id, /^(更正|补全)$/, hers)
  await colleague.dialog.getByLabel('电话').first().fill('19900007202')
  await colleague.send('保存')

  assert.match(await meetConflict(clerk), /楼层 1 → 2；产权人 · \S+ · 电话 （空） → 199\*+7202。.*都改了「面积（㎡）」/)
  await inspect(clerk.page, 'two-clerks-home')
  await clerk.click('用我填的')
  await clerk.send('保存')
  const { area_m2: area, floor, owners } = await call(token, 'GET', '/properties/' + id)
  assert.deepEqual([area, floor, ...owners.map((owner) => owner.phone_masked)], [81, 2, '199****7202', '199****7201'])
})

test("of one owner's number she sees both, although it is only known masked", async () => {
  const [{ id }] = (await makeEstate(token, '同改号码')).homes
  const path = '/properties/' + id
  const typed = { 楼层: '3', 电话: '19900007221', 更正依据: '本人来电' }
  const clerk = await openForm('street', '/homes/' + id, '更正', typed)
  const [first, last] = (await call(token, 'GET', path)).owners
  const owners = [{ id: first.id }, { id: last.id, phone: '19900007222' }]
  await call(colleagueToken, 'PATCH', path, { owners, reason: '入户核对' })

  assert.match(await meetConflict(clerk), /都改了「产权人 · \S+ · 电话」/)
  assert.match(await clerk.dialog.getByRole('row', { name: '电话' }).innerText(), /199\*+7222[^]*19900007221/)
  await inspect(clerk.page, 'two-clerks-masked')
  await clerk.click('用同事填的')
  await clerk.send('保存')
  const home = await call(token, 'GET', path)
  assert.deepEqual([home.floor, home.owners[1].phone_masked], [3, '199****7222'])
})

test('a correction whose answer was lost is sent again, and is no conflict', async () => {
  const [{ id }] = (await makeEstate(token, '同改断网')).homes
  const clerk = await openForm('street', '/homes/' + id, '更正', { 楼层: '3', 更正依据: '测绘报告' })
  const isStoring = (url) => url.searchParams.get('dry_run') === 'false'
  await clerk.page.route(isStoring, (route) => route.fetch().then(() => route.abort()))
  await clerk.click('保存')
  await clerk.dialog.getByText('网络连接失败').waitFor()
  await clerk.page.unroute(isStoring)
  await clerk.send('保存')
  assert.equal((await call(token, 'GET', '/properties/' + id)).floor, 3)
})

test("a reload stores none of the owners' typed names and numbers", async () => {
  const [{ id }] = (await makeEstate(token, '同改刷新')).homes
  const typed = { 姓名: '测试丙', 电话: '19900007231', 证件号码: 'E00007232', 更正依据: '不动产权证' }
  const { page, click } = await openForm('community', '/homes/' + id, '更正', typed)
  await click('增加一位产权人') // the list is then kept as one field
  await page.addInitScript(() => (globalThis.handedOver = JSON.stringify(globalThis.sessionStorage)))
  page.once('dialog', (question) => question.accept())
  await page.reload()
  const stored = await page.evaluate(() => globalThis.handedOver)
  assert.match(stored, /不动产权证/)
  assert.doesNotMatch(stored, /测试丙|19900007231|E00007232/)
})

test('the number that she ticked is removed, although its position has moved', async () => {
  const [{ id }] = (await makeEstate(token, '同改电话')).homes
  const path = '/properties/' + id
  await call(token, 'PATCH', path + '/contacts', { add_other_phones: '19900007211、19900007212、19900007213' })
  const clerk = await openForm('street', '/homes/' + id, '修改其他电话', { '删除 199****7212': true })
  const { version } = await call(token, 'GET', path)
  await call(colleagueToken, 'PATCH', path + '/contacts', { version, remove_other_phones: [0] })

  assert.match(await meetConflict(clerk), /本户其他电话/)
  await clerk.send('保存')
  assert.deepEqual((await call(token, 'GET', path)).other_phones_masked, ['199****7213'])
})

test("a department's name leaves the colleague's wording of its duty", async (t) => {
  const code = 'dept_two_clerks'
  await call(token, 'PUT', '/departments/' + code, { name: '同改测试局', clause: '旧职责' })
  t.after(() => call(token, 'DELETE', '/departments/' + code))
  const clerk = await openForm('street', '/settings?section=departments', '修改同改测试局', { 名称: '同改测试办' })
  const colleague = await openForm('admin', '/settings?section=departments', '修改同改测试局', { 职责: '新职责' })
  await colleague.send('保存')

  assert.match(await meetConflict(clerk), /职责 旧职责 → 新职责。您改的「名称」还在/)
  await inspect(clerk.page, 'two-clerks-department')
  await clerk.send('保存')
  const { name, clause } = (await call(token, 'GET', '/departments')).items.find((row) => row.code === code)
  assert.deepEqual([name, clause], ['同改测试办', '新职责'])
})

test('a new emergency number does not replace one of the same name', async () => {
  const typed = { 险情类型: '燃气', 联系单位: '同改抢修', 电话: '0857-7200011' }
  const clerk = await openForm('street', '/settings?section=emergency', '增加电话', typed)
  await call(admin, 'PUT', '/emergency-numbers', { danger: 'gas', label: '同改抢修', number: '0857-7200012' })

  assert.match(await meetConflict(clerk), /同改抢修电话 （空） → 0857-7200012/)
  await clerk.click('保存')
  await clerk.dialog.getByText(/已有.*同改抢修电话 0857-7200012/).waitFor()
  await inspect(clerk.page, 'two-clerks-emergency')
})
