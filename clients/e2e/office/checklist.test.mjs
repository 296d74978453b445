// A clerk follows the checklist of an owners' vote from the estate's page, and the seal then warns of nothing.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call } from './staff.mjs'
import { download, fill, inDays, inspect, makeEstate, openPicture, PICTURE, today } from './tasks.mjs'

const at = deskOf('street', 'community')
const staff = async (...request) => call(await office(), ...request)
const lineOf = (page, code) => page.locator(`[data-line=${code}]`)
const wantDone = (page, code) => page.locator(`[data-line=${code}].done`).waitFor()
let estate, motion

async function publishVote(closes_at) {
  const scope = { type: 'estate', id: estate.id }
  const draft = {
    scope,
    kind: 'ordinary',
    subject: 'scheme',
    title: '改造方案',
    text: '是否同意？',
    paper_check: 'single',
  }
  motion = '/motions/' + (await staff('POST', '/motions', { ...draft, opens_at: inDays(-0.01), closes_at })).id
  await staff('POST', motion + '/publish', {})
}

test('the notice is posted, ballots are printed and the group is told, all on the estate’s page', async () => {
  estate = await makeEstate(await office(), '清单')
  await publishVote(inDays(10))
  const { page, dialog, send } = await at('street', '/estates/' + estate.id)
  await page.getByText('下一步：张贴公告').waitFor()
  await inspect(page, 'checklist-new')
  await lineOf(page, 'post_notice').getByRole('button', { name: '张贴公告' }).click()
  assert.match(await download(page, '打印公告'), /扫/)
  await dialog.getByLabel('贴了几处').fill('2')
  await dialog.getByLabel('张贴照片').setInputFiles(PICTURE)
  await inspect(page, 'checklist-posting')
  await send('已张贴')
  await page.getByText('2 处 · 有照片').waitFor()
  await page.getByRole('button', { name: '看照片' }).click()
  await openPicture(page, dialog.getByRole('button', { name: '查看照片' }))
  await send('返回')

  await lineOf(page, 'print_papers').getByRole('button', { name: '打印表决票' }).click()
  await send('生成 PDF')
  await wantDone(page, 'print_papers')
  await lineOf(page, 'tell_group').getByRole('button', { name: '复制通知' }).click()
  await send('复制')
  await page.getByText('下一步：上门送票，还有 12 户').waitFor()
  await inspect(page, 'checklist-serving')

  await page.getByRole('checkbox', { name: '发到群里已办' }).click()
  await page.getByText('下一步：发到群里').waitFor()
  await page.getByRole('checkbox', { name: '发到群里已办' }).click()
  await wantDone(page, 'tell_group')
})

test('the card’s button serves all homes at once', async () => {
  const { page, dialog, send } = await at('street', '/estates/' + estate.id)
  await page.getByRole('link', { name: '登记送票' }).click()
  await dialog.getByLabel('全选（12 户）').check()
  await inspect(page, 'checklist-serve')
  await send('登记已当面送达')
  await wantDone(page, 'serve_homes')
})

test('what the seal would warn of is mended from the checklist', async () => {
  const [{ voter_id }] = (await staff('GET', motion + '/voters')).items
  await staff('PUT', `${motion}/ballots/${voter_id}`, { channel: 'paper', choice: 'agree', signed_on: today })
  const { page, dialog, click, send } = await at('street', motion)
  await page.locator('[data-warning=papers_without_scan]').waitFor()
  await inspect(page, 'checklist-warnings')
  await click('补传照片')
  await dialog.getByLabel('1栋').setInputFiles(PICTURE)
  await send('保存')
  await click('登记抽查')
  await send('已抽查')
  await wantDone(page, 'tell_owners')
  await page.getByRole('link', { name: '收票登记' }).click()
  await page.getByLabel('方式').selectOption('box')
  await fill(page, { 张数: '1', 地点: '门厅', 经手人: '甲某、乙某' })
  await page.getByRole('checkbox', { name: '补登' }).check()
  await click('登记')
  await page.getByText('登记成功').waitFor()

  await at('street', motion)
  await wantDone(page, 'enter_papers')
  assert.deepEqual((await staff('GET', motion + '/seal-preflight')).warnings, [])
  await choose(page, '更多', '取消表决')
  await fill(dialog, { 取消原因: '另行安排' })
  await send('取消表决')
})

test('where no paper came back, two clerks say so and are led to the seal', async () => {
  const closesAt = new Date(Date.now() + 12_000)
  await publishVote(closesAt.toISOString())
  const items = (await staff('GET', motion + '/voters')).items.map(({ voter_id }) => ({ voter_id }))
  await staff('POST', motion + '/deliveries', { way: 'handed', items })
  const { page, dialog, send } = await at('street', motion + '?do=print_papers')
  await send('生成 PDF')
  await page.waitForTimeout(closesAt - Date.now())
  await at('street', '/estates/' + estate.id)
  await page.getByRole('link', { name: '没有收回纸质票' }).waitFor()
  await inspect(page, 'checklist-counting')
  await page.getByRole('link', { name: '没有收回纸质票' }).click()
  await page.getByRole('button', { name: '没有纸质的' }).click()
  await page.getByText('请同事登录确认').waitFor()
  const colleague = await at('community', motion)
  await colleague.click('确认属实')
  await colleague.page.getByText('已生效').waitFor()
  await at('street', '/estates/' + estate.id)
  await page.getByRole('link', { name: '封存结果' }).click()
  await dialog.getByText('封存后结果不能更改').waitFor()
  await send('封存结果')
})
