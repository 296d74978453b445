// A danger in a poll's questionnaire, or in an anonymous survey, reaches the office.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from '../office/desk.mjs'
import { call } from '../office/staff.mjs'
import { inspect, makeEstate } from '../office/tasks.mjs'
import { publishSurvey } from '../phone/surveys.mjs'
import { bind, formMotion, makePerson, office, ownerBound, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'

const street = await office()
const at = deskOf('street')
const questions = [{ code: 'words', type: 'text', label: '还有什么想说的？' }]

async function write(p, words) {
  await p.page.locator('textarea:visible').fill(words)
  await p.tap('下一步：核对')
  await p.sees('打 119')
  await p.tap('交上去')
  await p.sees('马上反映这件事')
}

async function openTask(surveyId, words) {
  const { page } = await at('street', '/today')
  await page.locator(`main a[href$="/surveys/${surveyId}?do=read_results"]`).first().click()
  const row = page.locator('.remarks').getByRole('row', { name: words })
  await row.waitFor()
  return { page, row }
}

test('a poll’s danger shows her whom to call, and the office her door without her choice', async (t) => {
  const poll = await formMotion({}, questions)
  const p = await phone(t, (await ownerBound(poll.id)).openid)
  await p.go('motion/detail?id=' + poll.id)
  await p.tap(/^\s*不同意/)
  await write(p, '楼道里有煤气味')
  await savePicture(p.page, 'poll-danger')
  await p.tap('没有危险，不用反映')
  await p.sees('投好了')

  const { survey_id } = await call(street, 'GET', '/motions/' + poll.id)
  const { page, row } = await openTask(survey_id, '楼道里有煤气味')
  assert.match(await row.innerText(), /单元/)
  assert.doesNotMatch(await page.locator('.remarks').innerText(), /同意/)
  await page.locator('.menu-dangers').getByText('条留言疑似危险').waitFor()
  await inspect(page, 'poll-danger')
  await row.getByRole('button', { name: '不是险情' }).click()
  await row.getByText('街道确认不是险情').waitFor()
  await call(street, 'POST', `/motions/${poll.id}/close`, { reason: '试一试' })
})

test('an anonymous danger is not copied into her report, and one that counts becomes a case', async (t) => {
  const estate = await makeEstate(street, '匿名')
  const { id } = await publishSurvey(estate, { anonymous: true, questions })
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const p = await phone(t, openid)
  await p.go('survey/fill?id=' + id)
  await p.tap('开始填')
  await write(p, '楼道里有煤气味')
  await savePicture(p.page, 'anonymous-danger')
  await p.tap('马上反映这件事')
  await p.tap('我来打字')
  assert.equal(await p.page.locator('textarea:visible').inputValue(), '')

  for (const words of ['大门口的电表箱着火了', '很好', '很好', '很好', '很好']) {
    await call(street, 'POST', `/surveys/${id}/papers`, { answers: { words } })
  }
  await call(street, 'POST', `/surveys/${id}/close`)
  const { page, row } = await openTask(id, '电表箱着火了')
  assert.doesNotMatch(await page.locator('.remarks').innerText(), /煤气|单元/)
  await inspect(page, 'anonymous-danger')
  await row.getByRole('button', { name: '转为反映' }).click()
  await row.getByRole('link', { name: /^已有反映/ }).click()
  await page.getByText('险情：火情').waitFor()
})
