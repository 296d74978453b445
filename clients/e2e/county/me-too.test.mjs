// A neighbour writes and taps 我也遇到; the office reads it, and each reporter is asked in her own words.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { inspect, makeEstate, PICTURE } from '../office/tasks.mjs'
import { inspect as inspectPhone, typeReport } from '../phone/reporter.mjs'
import { ask, bind, makePerson, office, phone } from '../phone/world.mjs'
import { takeStep } from './steps.mjs'

const street = await office()
const estate = await makeEstate(street, '同遇', { rooms: [101, 201] })
const at = deskOf('street', 'department')

async function openPhone(t, home) {
  const openid = makePerson()
  const token = await bind(openid, estate.homes[home].id, 'tenant')
  return Object.assign(await phone(t, openid, { size: { width: 375, height: 667 }, isMobile: true }), { token })
}

async function openCase(role, { id }) {
  const { page } = await at(role, `/complaints/${id}?estate_id=${estate.id}`)
  await page.getByRole('heading', { name: '办理经过' }).waitFor()
  return page
}

test('her words and photo reach the office, and another reporter’s 没办好 leaves her no task', async (t) => {
  const first = await openPhone(t, 0)
  const drain = await ask('POST', '/complaints', { text: '一楼下水道堵了，地漏返水', place: '1栋' }, first.token)
  const her = await openPhone(t, 1)
  await typeReport(her, '我家地漏也返水')
  const [camera] = await Promise.all([her.page.waitForEvent('filechooser'), her.tap('拍张照片')])
  await camera.setFiles(PICTURE)
  await her.sees('传好了')
  await her.tap('我也遇到')
  await her.sees('您说：我家地漏也返水')
  await her.sees('和邻居说的是一件事')
  await inspectPhone(her, 'me-too')

  const clerk = await openCase('street', drain)
  const row = clerk.locator('.pick-list li', { hasText: '一楼下水道堵了' })
  await row.getByText('我家地漏也返水').waitFor()
  await row.getByText('1 位邻居也遇到').waitFor()
  await clerk.locator('h2.words').getByText('1 位邻居也遇到').waitFor()
  await clerk.locator('.merged', { hasText: '我家地漏也返水' }).getByRole('button', { name: '查看照片' }).waitFor()
  await inspect(clerk, 'me-too')
  await takeStep(clerk, '受理')
  await takeStep(clerk, '派单', { 承办单位: '水务' }, async (form) => {
    await form.getByLabel('复杂事项').check()
    await inspect(clerk, 'complex-assign')
  })
  await clerk.locator('.term').getByText('15个工作日内办结').waitFor()

  const department = await openCase('department', drain)
  assert.equal(await department.getByText('下载当前清单').count(), 0)
  await takeStep(department, '签收')
  await takeStep(department, '答复居民', { '答复，': '管道通了' }, async (form) => {
    await form.getByLabel('现场照片').setInputFiles(PICTURE)
    await inspect(department, 'answer-with-photo')
  })

  await her.revisit('inbox/index')
  await her.sees('等您办')
  await her.tap('我家地漏也返水，办好了吗？')
  await her.sees('办好了，满意')
  await her.sees(/水务局.+发的/)
  await inspectPhone(her, 'asked-in-her-words')

  await first.go('report/case?id=' + drain.id)
  await first.sees('一楼下水道堵了，地漏返水，办好了吗？')
  await first.tap('没办好')
  await first.type('又堵了')
  await first.tap('提交：没办好')
  await first.sees('您说没办好，重新办')

  await her.tap('办好了，满意') // on the screen that she still has open
  await her.tap('提交：办好了')
  await her.sees('有人说没办好，重新办')
  await inspectPhone(her, 'reopened-by-another')
  await her.revisit('inbox/index')
  await her.sees('还没办好，重新办了')
  await her.page.getByText('等您办').waitFor({ state: 'hidden' })
  assert.doesNotMatch(await her.page.locator('body').innerText(), /新编号|又堵了/)
})

test('signs of gas in several clauses, or a misspelt one, send her outside', async (t) => {
  for (const words of ['厨房有股气味，头晕，燃气表一直在转', '媒气味很重']) {
    const p = await openPhone(t, 0)
    await typeReport(p, words)
    await p.tap(/^交上去$/)
    await p.sees('已经报给社区和街道')
    await p.sees('先到楼外')
  }
})
