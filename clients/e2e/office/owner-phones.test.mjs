// The numbers from the doors are typed on a bad day: slips, questions, a lost connection, and the way back.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { api, ask, login, makePerson, newNumber } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inspect } from './tasks.mjs'

const at = deskOf('street')
const token = await logIn('street')
const first = Number(newNumber())
const [HERS, COOWNERS, OLD, NEW, LATE] = [0, 1, 2, 3, 4].map((n) => String(first + n))
const OWNERS = ['赵测试,', '钱测试,', '孙测试、孙共有,', '李测试,' + OLD, '金试县粮食局,', '周测试,']

async function importEstate() {
  const name = `登记${Date.now() % 1_000_000}宿舍`
  const rows = OWNERS.map((owner, i) => `${name},临江社区,1栋,1单元,${i + 1}01,80,${owner}`)
  const body = new FormData()
  body.set('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人,电话', ...rows].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + token }
  const answer = await fetch(api + '/staff/roster-imports', { method: 'POST', headers, body })
  const [{ id }] = (await answer.json()).estates
  return { id, homes: (await call(token, 'GET', '/properties?estate_id=' + id)).items }
}

async function applyFor(home) {
  const openid = makePerson()
  const { code } = await ask('POST', '/_standin/phone-codes', { openid, phone: HERS })
  const { version } = await ask('GET', '/public/privacy')
  const request = {
    property_id: home.id,
    name: '赵测试',
    relation: 'owner',
    phone_code: code,
    privacy_version: version,
  }
  await ask('POST', '/me/bindings', request, await login(openid))
}

const estate = await importEstate()
await applyFor(estate.homes[0])
const readHome = (n) => call(token, 'GET', `/properties/${estate.homes[n].id}/page`)
const readEnds = async (n) => (await readHome(n)).contacts.map(({ numbers }) => numbers[0]?.phone_masked.slice(-4))

test('each line asks its own question, and every mistake has a way back', async () => {
  const { page } = await at('street', `/estates/${estate.id}/phones`)
  const lines = page.getByRole('region', { name: '刚录入的' }).getByRole('listitem')
  const line = (...words) => words.reduce((found, hasText) => found.filter({ hasText }), lines).first()
  const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
  await page.getByLabel('门牌').and(page.locator(':focus')).waitFor()
  await page.keyboard.type(`201\n${HERS}\n301\n${COOWNERS}\n401\n${NEW}\n501\n${LATE}\n999\n${LATE}\n601\n1990\n`)
  await page.getByText('有 5 行还没有存').waitFor()
  await line('单元501', '名册上这一户是单位的').getByRole('link', { name: '打开房屋页面' }).waitFor()
  await line('没有这个门牌').waitFor()
  await line('单元601', '11 位手机号').waitFor()
  await inspect(page, 'phones-questions')

  await line('单元301').getByRole('button', { name: '第 2 位' }).click()
  await line('单元301', '已存入名册').waitFor()
  assert.deepEqual(await readEnds(2), [undefined, COOWNERS.slice(-4)])
  await press(line('单元401', OLD.slice(-4)), '换成新号码')
  await line('单元401', '已存入名册').waitFor()
  await press(line('单元401'), '改')
  await press(page, '撤回这一行')
  await line('单元401', '已撤回').waitFor()
  assert.deepEqual(await readEnds(3), [OLD.slice(-4)])

  await press(line('单元201', '已存入名册'), '改') // her number went to the neighbour
  await page.keyboard.type('101\n\n')
  await line('单元101', '已核实').waitFor()
  assert.deepEqual([await readEnds(0), await readEnds(1)], [[HERS.slice(-4)], [undefined]])

  await page.setViewportSize({ width: 375, height: 667 })
  await page.route('**/owner-phone', (route) => route.abort(), { times: 1 })
  await press(line('单元601'), '改')
  await page.keyboard.type(`\n${LATE}\n`)
  await press(line('单元601', '网络连接失败'), '再存一次')
  await line('单元601', '已存入名册').waitFor()

  await press(line('单元101', '已核实'), '改')
  await page.getByText('凭这个号码绑定的微信随即解除').waitFor()
  await press(page, '撤回这一行')
  await line('单元101', '已撤回', '再录入一次就恢复').getByRole('link', { name: '打开房屋页面' }).waitFor()
  assert.deepEqual((await readHome(0)).bindings, [])
  await inspect(page, 'phones-narrow')
  await page.keyboard.type(`101\n${HERS}\n`)
  await line('单元101', '已核实').waitFor()
})
