// A community answers its own cases, and a handler hears every reporter of a merged one.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { download, inspect, makeEstate, PICTURE } from '../office/tasks.mjs'
import { ask, bind, makePerson, office, phone } from '../phone/world.mjs'
import { pressCaseButton, takeStep } from './steps.mjs'

const street = await office()
const estate = await makeEstate(street, '梅香')
const at = deskOf('street', 'community', 'department')

async function report(text, more = {}) {
  const openid = makePerson()
  const token = await bind(openid, estate.homes.pop().id)
  const { id, number } = await ask('POST', '/complaints', { text, estate_id: estate.id, ...more }, token)
  return { id, number, openid }
}

async function openCase(role, { id }) {
  const { page } = await at(role, '/complaints/' + id)
  await page.getByRole('heading', { name: '办理经过' }).waitFor()
  return page
}

const greenButtons = async (page) => (await page.locator('main .go:visible').allInnerTexts()).map((s) => s.trim())

test('from 今日待办 a community answers in four clicks, and the resident reads its name', async (t) => {
  const { openid } = await report('二单元门口的台阶裂了')
  const { page } = await at('community', '/today')
  await page.getByRole('link', { name: '去办理：投诉待办理' }).click()
  await page.locator('.pick-list').getByText('二单元门口的台阶裂了').click()
  await page.getByRole('heading', { name: '二单元门口的台阶裂了' }).waitFor()
  assert.deepEqual(await greenButtons(page), ['直接答复'])
  await inspect(page, 'answer-community')
  await takeStep(page, '直接答复', { '答复，': '台阶补好了', 现场照片: PICTURE }, () => inspect(page, 'answer-form'))
  await page.getByText(/社区：答复/).waitFor()
  assert.equal(await page.getByRole('button', { name: /更正：.*的记录/ }).count(), 0)

  const p = await phone(t, openid)
  await p.go('home/index')
  await p.tap('去说一声')
  await p.sees('社区说')
  await p.sees('台阶补好了')
})

test('the community returns a case, and is told why another is not for it to answer', async () => {
  const wall = await report('花坛的边沿缺了一块')
  const page = await openCase('street', wall)
  assert.deepEqual(await greenButtons(page), ['受理'])
  await takeStep(page, '受理', { 分类: '健身设施' })
  const { community } = await ask('GET', '/staff/complaints/' + wall.id, undefined, street)
  await takeStep(page, '派单', { 承办单位: community.name + '（交给社区）' })
  await takeStep(await openCase('community', wall), '退回', { 为什么: '社区没有材料' })
  await takeStep(await openCase('street', wall), '直接答复', { '答复，': '街道补好了' })
  await page.getByText('鼓场街道办事处：答复').waitFor()

  const barred = await openCase('community', await report('楼道里有煤气味'))
  await barred.getByText('这是险情，社区不能直接答复').waitFor()
  assert.deepEqual(await greenButtons(barred), [])
  await inspect(barred, 'answer-barred')
})

test('the handler reads, calls and asks a merged reporter, who answers on her phone', async (t) => {
  const host = await report('201厨房顶上滴水')
  const hers = await report('302卫生间漏水', { contact: 'phone', phone: '19900000302', place: '1栋302' })
  const act = (id, step, body) => ask('POST', `/staff/complaints/${id}/${step}`, { text: '请办理', ...body }, street)
  await act(host.id, 'accept')
  await act(host.id, 'assign', { department: 'water', co: ['urban_management'] })
  await takeStep(await openCase('street', hers), '并入另一件', { 并入哪一件的编号: host.number })

  const page = await openCase('department', host)
  const merged = page.locator('.merged', { hasText: '302卫生间漏水' })
  await merged.getByRole('button', { name: '给这位居民留言' }).click()
  await merged.getByRole('textbox').fill('几点在家？')
  assert.deepEqual(await greenButtons(page), ['询问居民'])
  await merged.getByRole('button', { name: '询问居民' }).click()
  await merged.locator('.story').getByText('几点在家？').waitFor()

  const p = await phone(t, hers.openid)
  await p.go('home/index')
  await p.tap(/去看看|有话问您/)
  await p.sees('几点在家？')
  await p.tap('去回话')
  await p.type('下午都在')
  await p.tap(/^(同意条款，)?交上去$/)
  await p.sees('您补充了情况')

  await openCase('department', host)
  await merged.getByText('下午都在').waitFor()
  await inspect(page, 'answer-merged')
  await pressCaseButton(page, '查看联系方式')
  await page.getByLabel('查看用途').fill('上门')
  await page.getByRole('button', { name: '查看', exact: true }).click()
  await page.getByRole('row', { name: new RegExp(hers.number + '.*19900000302') }).waitFor()
  assert.match(await download(await openCase('street', host), '打印交办单'), /19900000302[^]*卫生间漏水[^]*下午都在/)
})
