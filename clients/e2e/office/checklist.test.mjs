// A clerk follows the steps of an owners' vote from the estate's page, and the seal then warns of nothing.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call } from './staff.mjs'
import { download, fill, inDays, inspect, makeEstate, openPicture, PICTURE, today } from './tasks.mjs'

const at = deskOf('street', 'community')
const staff = async (...request) => call(await office(), ...request)
const wantDone = (page, name) => page.getByRole('region', { name }).getByRole('img', { name: '已办' }).waitFor()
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

test('the estate’s page leads to the posting, where ballots are printed and the group is told', async () => {
  estate = await makeEstate(await office(), '清单')
  await publishVote(inDays(10))
  const { page, dialog, click, send } = await at('street', '/estates/' + estate.id)
  await page.getByText('下一步：张贴公告').waitFor()
  await inspect(page, 'checklist-new')
  await page.getByRole('link', { name: '张贴公告' }).click()
  assert.match(await download(page, '打印公告'), /扫/)
  await click('登记处数和照片')
  await dialog.getByLabel('贴了几处').fill('2')
  await dialog.getByLabel('张贴照片').setInputFiles(PICTURE)
  await inspect(page, 'checklist-posting')
  await send('已张贴')
  await wantDone(page, '张贴公告')
  await click('看照片')
  await dialog.getByText('2 处 · 有照片').waitFor()
  await openPicture(page, dialog.getByRole('button', { name: '查看照片' }))
  await send('返回')

  await click('打印表决票')
  assert.match(await download(page, '生成 PDF'), /1栋2单元302/)
  await click('复制群消息')
  await send('复制')
  await page.getByText('已复制，请粘贴').waitFor()
  await inspect(page, 'checklist-serving')
  await at('street', '/estates/' + estate.id)
  await page.getByText('下一步：上门送票，还有 12 户').waitFor()
})

test('the card’s button leads to serving some homes, and then the rest at once', async () => {
  const { page, dialog, click, send } = await at('street', '/estates/' + estate.id)
  await page.getByRole('link', { name: '登记送票' }).click()
  await click('只送了一部分，或不是今天')
  await dialog.getByLabel('全选（12 户）').check()
  await dialog.getByLabel('1栋2单元302').uncheck()
  await inspect(page, 'checklist-serve')
  await send('登记已当面送达')
  await click('这 1 户今天都已当面送到')
  await wantDone(page, '送票')
})

test('what the seal would warn of is mended from the vote’s page', async () => {
  const [{ voter_id }] = (await staff('GET', motion + '/voters')).items
  await staff('PUT', `${motion}/ballots/${voter_id}`, { channel: 'paper', choice: 'agree', signed_on: today })
  const listWarnings = async () => (await staff('GET', motion + '/seal-preflight')).warnings.map(({ code }) => code)
  assert.ok((await listWarnings()).includes('papers_without_scan'))
  const { page, dialog, click, send } = await at('street', motion)
  await page.locator('[data-warning=receipt_log_empty]').waitFor()
  await inspect(page, 'checklist-warnings')
  await choose(page, '更多', '补传照片')
  await dialog.getByLabel('1栋').setInputFiles(PICTURE)
  await send('保存')
  await choose(page, '更多', '登记抽查')
  await send('已抽查')
  await choose(page, '更多', '登记抽查')
  await send('撤销登记')
  assert.ok((await listWarnings()).includes('owners_not_told'))
  await choose(page, '更多', '登记抽查')
  await send('已抽查')
  await page.getByRole('link', { name: '收票登记' }).click()
  await page.getByRole('checkbox', { name: '补登' }).check()
  await fill(page, { 这一批几张: '1', 地点: '门厅', 经手人一: '甲某', 经手人二: '乙某' })
  await click('登记这一批')
  await page.getByRole('row', { name: /门厅.*甲某、乙某/ }).waitFor()

  assert.deepEqual(await listWarnings(), [])
  await choose(page, '更多', '取消表决')
  await fill(dialog, { 取消原因: '另行安排' })
  await send('取消表决')
  await page.getByText('这次表决已经取消').waitFor()
  await at('street', motion)
  await click('看照片')
  await openPicture(page, dialog.getByRole('button', { name: '查看照片' }))
  await send('关闭')
  await inspect(page, 'checklist-cancelled')
})

test('where no paper came back, two clerks say so and are led to the seal', async () => {
  const closesAt = new Date(Date.now() + 12_000)
  await publishVote(closesAt.toISOString())
  const items = (await staff('GET', motion + '/voters')).items.map(({ voter_id }) => ({ voter_id }))
  await staff('POST', motion + '/deliveries', { way: 'handed', items })
  const { page, dialog, click, send } = await at('street', motion + '?do=print_papers')
  await send('生成 PDF')
  await page.waitForTimeout(closesAt - Date.now())
  await at('street', '/estates/' + estate.id)
  await page.getByRole('link', { name: '去计票' }).click()
  await page.getByRole('link', { name: '开箱计票' }).waitFor()
  await inspect(page, 'checklist-counting')
  await click('没有纸质的')
  await page.getByText('请同事登录确认').waitFor()
  const colleague = await at('community', motion)
  await colleague.click('确认属实')
  await colleague.page.getByText('已生效').waitFor()
  await at('street', '/estates/' + estate.id)
  await page.getByRole('link', { name: '出结果' }).click()
  await click('出结果')
  await dialog.getByText('出结果后不能更改').waitFor()
  await send('出结果')
})
