// A community's clerk makes a case of a survey's remark, and its author hears the answer.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { call } from '../office/staff.mjs'
import { inDays, inspect, makeEstate } from '../office/tasks.mjs'
import { bind, makePerson, office, phone } from '../phone/world.mjs'
import { pressCaseButton, takeStep } from './steps.mjs'

const street = await office()
const estate = await makeEstate(street, '留言', { phones: ['', '19900000702'] })
const at = deskOf('street', 'community')

const { items: templates } = await call(street, 'GET', '/survey-templates')
const survey = await call(street, 'POST', '/surveys', {
  title: estate.name + '改造满意度调查',
  audience: { type: 'estate', id: estate.id },
  unit: 'household',
  by_door: true,
  questions: templates.find(({ code }) => code === 'satisfaction_short').questions,
  opens_at: inDays(-0.01),
  closes_at: inDays(3),
})
const path = '/surveys/' + survey.id
await call(street, 'POST', path + '/publish')

async function typePaper(door, words, author) {
  const { page } = await at('community', path + '?do=enter_papers')
  await page.locator('.door-line input:focus:placeholder-shown').waitFor()
  await page.keyboard.type(door + '\n44444')
  await page.getByRole('textbox', { name: /想说的/ }).fill(words)
  await page.keyboard.press('Enter')
  await page.getByRole('group', { name: '填写人' }).locator('input:focus').waitFor()
  if (author) await page.keyboard.type(String(['产权人', '家里人', '租户'].indexOf(author) + 1))
  await page.getByText('产权人的留言可电话答复').waitFor()
  await inspect(page, 'remark-paper')
  await page.getByRole('button', { name: /^录入/ }).click()
  await page.locator('.door-line input:focus:placeholder-shown').waitFor()
}

async function answerRemark(words) {
  const { page } = await at('community', path + '?do=read_results')
  const row = page.getByRole('row', { name: words })
  await row.getByRole('button', { name: '转为反映' }).dblclick()
  await row.getByRole('link', { name: /^已有反映/ }).click()
  await page.getByRole('heading', { name: words }).waitFor()
  await takeStep(page, '直接答复', { '答复，': '施工单位已经修好了' }, () => inspect(page, 'remark-answer'))
}

async function openUntold(words) {
  const { page } = await at('community', '/today')
  await page.getByRole('link', { name: /待电话告知本人，或上门告知/ }).click()
  await page.locator('.pick-list').getByText(words).click()
  await page.getByRole('heading', { name: words }).waitFor()
  return page
}

async function recordTold(page, words) {
  await page.getByRole('button', { name: '已告知本人' }).click()
  await page.locator('.pick-list').getByText(words).waitFor({ state: 'detached' })
}

test('an owner’s remark becomes her case, and she reads and rates the answer on her phone', async (t) => {
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const p = await phone(t, openid)
  await p.go('home/index')
  await p.tap('去填')
  for (let n = 1; n <= 5; n++) {
    await p.sees(`第${n}题，共6题`)
    await p.tap(/^\s*不满意\s*$/)
  }
  await p.sees('第6题')
  await p.page.locator('textarea:visible').fill('顶楼还是漏水')
  await p.tap('下一步：核对')
  await p.tap('交上去')
  await p.sees('您家已经填好了')

  const today = await at('community', '/today')
  const task = today.page.locator(`a[href$="${path}?do=read_results"]`)
  await task.waitFor()
  await inspect(today.page, 'remark-task')
  await task.click()
  await today.page.getByText('还有 1 条没看过').waitFor()
  await inspect(today.page, 'remark-unread')
  await today.click('这一页看过了')
  await today.page.getByText('还有 1 条没看过').waitFor({ state: 'detached' })
  assert.doesNotMatch(JSON.stringify(await call(street, 'GET', '/todo')), new RegExp(survey.id + '/remarks'))

  await answerRemark('顶楼还是漏水')
  await p.go('home/index')
  await p.tap('去说一声')
  await p.sees('施工单位已经修好了')
  await p.tap('办好了，满意')
  await Promise.all([p.page.waitForResponse('**/rating'), p.tap('提交：办好了')])

  const { page } = await at('community', path + '?do=read_results')
  await page.getByRole('link', { name: /^已有反映/ }).click()
  await page.getByText('居民的评价：5星，已解决').waitFor()
})

test('an owner’s paper ends in a call, and another in a visit', async () => {
  await typePaper('1-1-102', '单元门关不上', '产权人')
  await answerRemark('单元门关不上')
  const page = await openUntold('单元门关不上')
  await page.getByRole('button', { name: '查看电话' }).click()
  await page.getByText('19900000702').waitFor()
  await inspect(page, 'remark-call')
  await recordTold(page, '单元门关不上')

  await typePaper('1-1-201', '楼道的灯不亮')
  await answerRemark('楼道的灯不亮')
  await openUntold('楼道的灯不亮')
  await page.getByText(`请上门告知：${estate.name}1栋1单元201`).waitFor()
  await inspect(page, 'remark-visit')
  await recordTold(page, '楼道的灯不亮')
})

test('the office finds the door of a remark’s case before it is answered', async () => {
  await typePaper('1-1-301', '下水道堵了')
  const { page } = await at('community', path + '?do=read_results')
  const row = page.getByRole('row', { name: '下水道堵了' })
  await row.getByRole('button', { name: '转为反映' }).click()
  await row.getByRole('link', { name: /^已有反映/ }).click()
  await page.getByRole('heading', { name: '下水道堵了' }).waitFor()
  await pressCaseButton(page, '查看联系方式')
  await page.getByLabel('查看用途').fill('上门查看')
  await page.keyboard.press('Enter')
  await page.getByRole('cell', { name: estate.name + '1栋1单元301' }).waitFor()
  await inspect(page, 'remark-door')
  await page.getByRole('dialog').getByText('关闭', { exact: true }).click()
})

test('a remark about the community goes to the street, and leaves the community’s sight', async () => {
  await typePaper('1-1-302', '说了半年没有下文')
  const { page } = await at('community', path + '?do=read_results')
  const row = page.getByRole('row', { name: '1栋1单元302' })
  await row.getByLabel('反映的是社区').check()
  await inspect(page, 'remark-about-community')
  await row.getByRole('button', { name: '转为反映' }).click()
  await row.getByText('已处理').waitFor()
  await row.getByText('只有街道能看到').waitFor()
  assert.equal(await row.getByRole('link', { name: /^已有反映/ }).count(), 0)
  await inspect(page, 'remark-hidden')

  const office = await at('street', path + '?do=read_results')
  await office.page
    .getByRole('row', { name: '说了半年没有下文' })
    .getByRole('link', { name: /^已有反映/ })
    .waitFor()
  await inspect(office.page, 'remark-secret')
})

test('a danger stays a task after it was read, until the street rules it out', async () => {
  await typePaper('1-1-202', '燃气管漏气')
  const clerk = await at('community', path + '?do=read_results')
  await clerk.page.getByText('请现在就联系这户').waitFor()
  assert.equal(await clerk.page.getByRole('button', { name: '不是险情' }).count(), 0)

  const { page, click } = await at('street', '/today')
  await page.locator(`a[href$="${path}?do=read_results"]`).first().click()
  await page.getByText('请现在就联系这户').waitFor()
  await inspect(page, 'remark-danger')
  await click('不是险情')
  await page.getByRole('row', { name: /街道确认不是险情/ }).waitFor()
  await click('这一页看过了')
  await page.getByText('没看过').first().waitFor({ state: 'detached' })
  assert.doesNotMatch(JSON.stringify(await call(street, 'GET', '/todo')), new RegExp(survey.id + '/remarks'))
  await call(street, 'POST', path + '/close')
})
