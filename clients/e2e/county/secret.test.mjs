// A reporter who asks for secrecy stays unknown to the department and the community, on paper and to her neighbour.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { download, fill, inspect, makeEstate } from '../office/tasks.mjs'
import { inspect as inspectPhone, typeReport } from '../phone/reporter.mjs'
import { ask, bind, makePerson, office, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { pressCaseButton, takeStep } from './steps.mjs'

const street = await office()
const estate = await makeEstate(street, '守密', { rooms: [101, 301, 401] })
const at = deskOf('street', 'department', 'community')
const SMALL = { size: { width: 360, height: 720 }, isMobile: true }
const REPORTER = /王试兰|试兰|(?<!\d)301(?!\d)|(?<!\d)0771/

async function openPhone(t, home, name) {
  const openid = makePerson()
  const token = await bind(openid, estate.homes[home].id, 'tenant', name)
  const p = await phone(t, openid, SMALL)
  p.newestCase = async () => (await ask('GET', '/complaints', undefined, token)).items[0]
  return p
}

async function openCase(role, { id }) {
  const { page } = await at(role, '/complaints/' + id)
  await page.getByRole('heading', { name: '办理经过' }).waitFor()
  return page
}

const readCard = (page) => page.locator('main section.card:has(h2.words)').innerText()

test('she ticks 请为我保密, and the department, the 交办单 and a neighbour show neither name nor door', async (t) => {
  const her = await openPhone(t, 1, '王试兰')
  await typeReport(her, '王试兰，住1栋1单元301，楼上401把下水道堵了，电话199 0000 0771')
  await her.tap('请为我保密')
  await her.sees('社区和部门看不到您的姓名、电话、门牌')
  await her.sees('照片和录音原样转交')
  await her.settled()
  await savePicture(her.page, 'report-secret-ticked')
  await inspectPhone(her, 'secret')
  await her.tap(/^交上去$/)
  await her.sees('这件事为您保密')
  const filed = await her.newestCase()

  const neighbour = await openPhone(t, 0, '测试丙')
  await typeReport(neighbour, '')
  await neighbour.tap('我也遇到')
  await neighbour.sees('一步一步')

  const clerk = await openCase('street', filed)
  assert.match(await readCard(clerk), /保密[^]*王试兰，住1栋1单元301/)
  await takeStep(clerk, '受理')
  await takeStep(clerk, '派单', { 承办单位: '县自然资源局', 对外地点: '1栋1单元主管道' }, async (form) => {
    assert.equal(await form.getByLabel('对外事项').inputValue(), '××，住1栋1单元××，楼上401把下水道堵了，电话××')
    await inspect(clerk, 'secret-assign')
  })
  await clerk.getByText('部门和社区看到的').waitFor()
  await inspect(clerk, 'secret-assigned')
  const paper = await download(clerk, '打印交办单')
  assert.match(paper, /1栋1单元主管道[^]*楼上401把下水道堵了/)
  assert.doesNotMatch(paper, REPORTER)
  assert.match(paper, /诉求人：\s*保密/)
  await takeStep(clerk, '退回', { 为什么不归本单位: '归水务局' })
  await takeStep(clerk, '派单', { 承办单位: '水务' })

  const department = await openCase('department', filed)
  await takeStep(department, '签收')
  await takeStep(department, '答复居民', { '答复，': '已到301王试兰家查看，管道通了' })
  await department.getByText('管道通了').waitFor()
  assert.match(await readCard(department), /1栋1单元主管道[^]*楼上401把下水道堵了/)
  // It reads its own answer as it wrote it.
  assert.doesNotMatch((await department.locator('main').innerText()).replace('已到301王试兰家', ''), REPORTER)
  await inspect(department, 'secret-department')

  await neighbour.revisit('report/case?id=' + filed.id)
  await neighbour.sees('管道通了')
  assert.doesNotMatch(await neighbour.page.locator('body').innerText(), REPORTER)
  await her.revisit('report/case?id=' + filed.id)
  await her.sees('已到301王试兰家查看')
})

test('an ordinary report reaches its department with its place, without another tap or click', async (t) => {
  const p = await openPhone(t, 2, '测试丁')
  await typeReport(p, '401门口的下水道堵了')
  await p.tap(/^交上去$/)
  await p.sees('一步一步')
  const filed = await p.newestCase()
  const clerk = await openCase('street', filed)
  await takeStep(clerk, '受理')
  await takeStep(clerk, '派单')
  assert.match(await readCard(await openCase('department', filed)), /1栋1单元[^]*401门口的下水道堵了/)
})

test('a clerk ticks secrecy for a caller', async () => {
  const { page } = await at('street', '/complaints/new')
  const caller = { 事项: '周试兰家楼上在楼顶搭棚', 小区: estate.name, 具体地点: '1栋1单元301', 来源渠道: '来电' }
  await page.getByLabel('姓名', { exact: true }).fill('周试兰')
  await fill(page, { ...caller, 本人要求保密: true })
  await inspect(page, 'secret-caller')
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await takeStep(page, '受理', { 分类: '违' })
  await takeStep(page, '派单', {}, async (form) => {
    assert.equal(await form.getByLabel('对外事项').inputValue(), '××家楼上在楼顶搭棚')
    assert.equal(await form.getByLabel('对外地点').inputValue(), '1栋1单元××')
  })
})

test('the community gets a secret case from the street, and her later words once they are passed on', async (t) => {
  const her = await openPhone(t, 1, '王试兰')
  await typeReport(her, '我住301，楼道里堆满了纸箱，不要让社区知道是我')
  await her.tap(/^交上去$/)
  await her.sees('这件事为您保密')
  const filed = await her.newestCase()
  const { page: list } = await at('community', `/complaints?list=all&estate_id=${estate.id}`)
  await list.getByText('401门口的下水道堵了').first().waitFor()
  assert.doesNotMatch(await list.locator('main').innerText(), /纸箱/)

  const clerk = await openCase('street', filed)
  await takeStep(clerk, '受理', { 分类: '其他' })
  await takeStep(clerk, '派单', { 承办单位: '（交给社区）' })
  await her.tap('补充情况')
  await her.type('白天找我儿子钱试宝')
  await her.tap(/^交上去$/)
  await her.sees('一步一步')
  const community = await openCase('community', filed)
  assert.match(await readCard(community), /纸箱[^]*街道还没有转交/)

  const { page: today } = await at('street', '/')
  await today.getByRole('link', { name: /待看过后转交/ }).click()
  await today.getByLabel('转交的话').fill('白天家里有人')
  await inspect(today, 'secret-pass-on')
  await today.getByRole('button', { name: '转交', exact: true }).click()
  await today.getByLabel('转交的话').waitFor({ state: 'detached' })
  await community.reload()
  await community.getByText('白天家里有人').first().waitFor()
  assert.doesNotMatch(await readCard(community), /钱试宝|王试兰|(?<!\d)301(?!\d)/)
  await inspect(community, 'secret-community')

  const again = await openCase('street', filed)
  await pressCaseButton(again, '保密或对社区的意见')
  await inspect(again, 'secret-about-community')
  await again.getByRole('button', { name: '标为对社区的意见' }).click()
  await again.getByText('由街道重新安排').waitFor()
})

test('the community files a secret call for the street, and the street sees her home in a danger', async (t) => {
  const { page } = await at('community', '/complaints/new')
  await fill(page, { 事项: '办证跑了三趟', 小区: estate.name, 来源渠道: '来电', 反映的是社区: true })
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await page.getByText('社区不能查看对社区的意见').waitFor()
  await inspect(page, 'secret-handed-in')

  const p = await openPhone(t, 2, '测试丁')
  await typeReport(p, '我家厨房有煤气味')
  await p.sees('街道看得到您家门牌')
  await p.tap(/^交上去$/)
  await p.sees('已经报给社区和街道')
  const clerk = await openCase('street', await p.newestCase())
  await clerk.getByText(`反映人的家：${estate.name}1栋1单元401`).waitFor()
  await inspect(clerk, 'danger-home')
})
