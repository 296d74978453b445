// One form takes an owner's 有意见: as a case outside the publicity, and as the formal objection during it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { savePicture } from '../pictures.mjs'
import { asClerk, uploadPicture } from './renewal-world.mjs'
import { passedLift } from './settled-lift.mjs'
import { phone } from './world.mjs'

const { plan, payers } = await passedLift({ drawing_ids: [await uploadPicture()] })
const readConcerns = async () => (await asClerk('GET', `/lift-plans/${plan.id}/page`)).objections
let notice

test('before the publicity it is a case, and the lift’s next step', async (t) => {
  const p = await phone(t, payers[0].openid)
  await p.go('lift/object?id=' + plan.id)
  await p.sees('最迟5个工作日答复您')
  await savePicture(p.page, 'lift-objection-concern')
  await p.tap('挡光')
  await p.tap('交给社区')
  await p.sees('意见交给社区了')
  await savePicture(p.page, 'lift-objection-concern-sent')
  assert.equal((await asClerk('GET', `/lift-plans/${plan.id}/way`)).next.code, 'answer_concerns')
})

test('the publicity reminds her, and the same form takes her formal objection', async (t) => {
  notice = await asClerk('POST', '/notices', {
    kind: 'publicity',
    subject: 'lift_scheme',
    title: '加装电梯方案公示',
    body: '现将方案予以公示。',
    audience: { type: 'unit', id: plan.unit_id },
    about: { type: 'lift_plan', id: plan.id, version: 1 },
  })
  await asClerk('POST', `/notices/${notice.id}/publish`, {})
  const p = await phone(t, payers[0].openid)
  await p.go('notice/detail?id=' + notice.id)
  await p.sees('现在可以正式提')
  await p.sees('电梯的图纸')
  await savePicture(p.page, 'lift-objection-reminder')
  await p.tap('我有意见')
  await p.sees('现在提的是正式异议')
  await savePicture(p.page, 'lift-objection-formal')
  await p.tap('挡光')
  await p.tap('交给社区')
  await p.closePanel()
  await p.sees('正式异议交给社区了')
  await savePicture(p.page, 'lift-objection-formal-sent')
  await p.tap('看办到哪一步')
  await p.sees('您的意见，社区收到了')
  assert.equal((await readConcerns()).total, 1)
})

test('her objection stands among what she has reported, and says when it is late', async (t) => {
  const p = await phone(t, payers[0].openid)
  await p.context.route('**/api/v1/notices/' + notice.id, async (route) => {
    const json = await (await route.fetch()).json()
    json.my_objections[0].overdue = true // the journeys of this folder share one clock
    await route.fulfill({ ...OURS, json: { ...json, overdue_telephone: { office: 'street', number: '0857-7200002' } } })
  })
  await p.go('report/list')
  await p.sees('对公示的意见：挡光')
  await savePicture(p.page, 'lift-objection-listed')
  await p.tap('对公示的意见')
  for (const words of ['您的意见，已经超期', '还没有答复', '打给街道催一催']) await p.sees(words)
  assert.equal(await p.page.getByText('前答复您').count(), 0)
  await savePicture(p.page, 'lift-objection-late')
})

test('the form does not guess while it cannot learn whether a publicity runs', async (t) => {
  const p = await phone(t, payers[1].openid)
  await p.page.route(/lift_plan_id=/, (route) => route.abort())
  await p.go('lift/object?id=' + plan.id)
  await p.sees('再试一次')
  await p.page.unroute(/lift_plan_id=/)
  await p.tap('再试一次')
  await p.sees('现在提的是正式异议')
})

test('a danger in a formal objection is also reported', async (t) => {
  const p = await phone(t, payers[1].openid)
  await p.go('lift/object?id=' + plan.id)
  await p.sees('现在提的是正式异议')
  await p.type('楼道里有很重的煤气味')
  await p.tap('交给社区')
  await p.closePanel()
  await p.sees('您的正式异议也交上去了')
  assert.equal((await readConcerns()).items.filter((c) => c.danger === 'gas').length, 1)
})

test('if the publicity ends while she types, her words become a case', async (t) => {
  const p = await phone(t, payers[2].openid)
  await p.go('lift/object?id=' + plan.id)
  await p.sees('现在提的是正式异议')
  await p.tap('有噪声')
  await asClerk('POST', `/notices/${notice.id}/withdraw`, { reason: '方案要改' })
  await p.tap('交给社区')
  await p.closePanel()
  await p.sees('公示已经结束，这条不算正式异议')
  await savePicture(p.page, 'lift-objection-too-late')
  assert.equal((await readConcerns()).total, 3)
})
