// Reads /docs as another team's programmer would, and tries requests from it.
import assert from 'node:assert/strict'
import { after, afterEach, test } from 'node:test'
import { BASE, open } from '../browser.mjs'

const { browser, page, seen } = await open({ width: 1280, height: 900 })
page.setDefaultTimeout(60_000)
after(() => browser.close())
afterEach(() => assert.deepEqual([...seen.outside, ...seen.errors], []))

async function expand(id) {
  const operation = page.locator(`.opblock[id$="-${id}"]`)
  await operation.locator('.opblock-summary-method').click()
  await operation.locator('.responses-table').waitFor()
  return operation
}

async function logIn() {
  await page.getByRole('button', { name: '用演示账号登录' }).click()
  await page.getByText('已登录。').waitFor()
}

async function execute(id, { body, ...parameters } = {}) {
  const operation = await expand(id)
  await operation.getByRole('button', { name: 'Try it out' }).click()
  for (const [name, value] of Object.entries(parameters))
    await operation.getByPlaceholder(name, { exact: true }).fill(value)
  if (body) assert.deepEqual(JSON.parse(await operation.locator('textarea').inputValue()), body)
  await operation.getByRole('button', { name: 'Execute' }).click()
  return JSON.parse(await operation.locator('.live-responses-table .highlight-code pre').innerText())
}

test('it opens on the operations of residents, by task and in Chinese', async () => {
  await page.goto(BASE + '/docs')
  await page.getByText('微信登录', { exact: true }).waitFor()
  const tasks = await page.locator('.opblock-tag > a').allInnerTexts()
  assert.deepEqual(tasks.slice(0, 5), ['登录', '绑定房屋', '首页和消息', '投票', '核验回执和结果'])
  const summaries = await page.locator('.opblock-summary-description').allInnerTexts()
  assert.equal(summaries[0], '微信登录')
  assert.ok(summaries.length >= 130 && summaries.every((summary) => /\p{Script=Han}/u.test(summary)))
  assert.doesNotMatch(await page.locator('main').innerText(), /undefined|\/staff\//)
})

test('a ballot shows its parameters, fields and errors', async () => {
  const readOrder = () => page.locator('.opblock-summary-description').allInnerTexts()
  const order = await readOrder()
  const ballot = await expand('put-motions-id-ballots-voter_id')
  assert.deepEqual(await readOrder(), order)
  const shows = (part, text) => ballot.locator(part).filter({ hasText: text }).first().waitFor()
  await shows('[data-param-name="voter_id"]', /string.*path.*表决权人编号/s)
  await shows('[data-param-name="Idempotency-Key"]', /header.*重试时沿用/s)
  await shows('.opblock-section-request-body .json-schema-2020-12-property', /^choice.*oppose 不同意/s)
  await shows('[data-code="200"] .json-schema-2020-12-property', /^receipt.*带签名的回执/s)
  await shows('[data-code="default"] tr', /motion_not_open\s*409\s*\p{Script=Han}/u)
  assert.doesNotMatch(await ballot.innerText(), /undefined/)
})

test("the demo's owner casts the example ballot from the page", async () => {
  await page.goto(BASE + '/docs')
  await logIn()
  const motion = (await execute('get-motions')).items.find(({ status }) => status === 'open')
  const { voter_id } = motion.my_ballots[0]
  const cast = await execute('put-motions-id-ballots-voter_id', { id: motion.id, voter_id, body: { choice: 'agree' } })
  assert.equal(cast.receipt.motion_id, motion.id)
})

test("the office's operations, the error codes and the guide are one click away", async () => {
  await page.getByRole('link', { name: '工作台接口' }).click()
  await page.getByText('用账号和密码登录', { exact: true }).waitFor()
  const tasks = await page.locator('.opblock-tag > a').allInnerTexts()
  assert.deepEqual(tasks.slice(0, 2), ['入门', '我的账号'])
  assert.ok(!tasks.includes('绑定房屋'))
  const summaries = await page.locator('.opblock-summary-description').allInnerTexts()
  assert.deepEqual([summaries[0], summaries.at(-1)], ['用账号和密码登录', '答复诉求'], 'only the first task is open')
  await page.locator('.opblock-tag[data-tag="辖区和日历"]').click()
  await logIn()
  assert.match(JSON.stringify(await execute('get-staff-areas')), /鼓场街道/)
  for (const name of ['错误码', '对接指南']) {
    await page.locator('nav').getByRole('link', { name }).click()
    await page.getByRole('heading', { name, level: 1 }).waitFor()
    await page.goBack()
  }
})
