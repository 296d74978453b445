// What staff enter in an owner's name leads her home screen, and every page says when it is denied or struck.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { call } from '../office/staff.mjs'
import { makeEstate } from '../office/tasks.mjs'
import { ownerWithPaper } from './papers.mjs'
import { asClerk, dayAhead, liftPlan, payerOf, uploadPicture } from './renewal-world.mjs'
import { newEstate } from './vote-news.mjs'
import { ask, colleague, office, phone } from './world.mjs'

async function strikeLatest(owner) {
  const { items } = await ask('GET', '/me/entries', undefined, owner.token)
  const path = `/doubts/${items[0].id}/decide`
  const decision = { outcome: 'struck', reason: '笔迹不符' }
  await asClerk('POST', path, decision)
  await call(await colleague(), 'POST', path, decision)
}

test('a paper that she put away can still be denied, and no page calls it counted after the strike', async (t) => {
  const owner = await ownerWithPaper({ door_list: true })
  const p = await phone(t, owner.openid)
  await p.go('home/index')
  await p.tap('看这张票的照片')
  await p.page.locator('.gallery-picture img').waitFor({ state: 'attached' })
  await savePicture(p.page, 'entry-page')
  for (const words of ['是我交的', /^好了$/]) await p.tap(words)
  await p.sees('今天没有要办的事')
  for (const words of ['我家', '替我登记的票和签字', /^\s*不是我签的/, '提交：不是我签的']) await p.tap(words)
  await p.sees('记下了，等街道核实')
  await strikeLatest(owner)

  const result = 'motion/result?id=' + owner.motion
  const pages = {
    result: [result],
    receipt: [result, '查查票数对不对', '核对我的票'],
    doors: [result, '查查票数对不对', '哪些家交了票'],
    archive: ['archive/list?section=motions'],
  }
  for (const [name, [page, way]] of Object.entries(pages)) {
    await p.revisit(page)
    if (way) await p.tap(way)
    await p.settled()
    await p.sees('这张票核实过了，不算数')
    assert.doesNotMatch(await p.page.locator('body').innerText(), /已计入|找到了|您家在纸上投了票/)
    await savePicture(p.page, 'entry-struck-' + name)
  }
})

test('a sum that changes under the card is asked again, and her money says that it is denied', async (t) => {
  const { owner } = await newEstate()
  const { estate_id } = await asClerk('GET', '/properties/' + owner.home)
  const enter = (amount_fen) =>
    asClerk('POST', '/pledges', {
      purpose: { type: 'estate', id: estate_id },
      contributor: { type: 'household', property_id: owner.home },
      source: 'cash',
      amount_fen,
    })
  await enter(50_000)
  const p = await phone(t, owner.openid)
  await p.go('home/index')
  await p.sees('500元')
  const pledge = await enter(4_117_647)
  await p.tap('是我答应的')
  await p.sees('41,176.47元')
  await p.sees('刚刚改过')
  await savePicture(p.page, 'entry-sum')
  for (const words of ['不是我签的', '提交：不是我签的']) await p.tap(words)
  await p.sees('记下了，等街道核实')
  await p.revisit('lift/pay?id=' + pledge.id)
  await p.sees('您家说没有签过，等街道核实')
  await p.sees('这笔钱在核实')
  await savePicture(p.page, 'entry-denied-pay')
  await strikeLatest(owner)
  await p.revisit('me/money')
  await p.sees('核实过了，这一项不算数')
  await savePicture(p.page, 'entry-struck-money')
})

test('the pages of a lift say that its signature is denied', async (t) => {
  const { units, homes } = await makeEstate(await office(), '代录')
  const plan = await liftPlan({ unit: units[0], homes })
  const owner = await payerOf(plan, 0)
  const sheet = await asClerk('POST', `/lift-plans/${plan.id}/sheets`, {
    kind: 'agreement',
    agreement_version: 1,
    accept: true,
    homes: [{ property_id: owner.home, signed_on: dayAhead(0) }],
    scan_file_ids: [await uploadPicture()],
  })
  await ask('POST', `/staff/lift-plans/${plan.id}/sheets/${sheet.id}/confirm`, undefined, await colleague())
  const p = await phone(t, owner.openid)
  await p.go('home/index')
  await p.sees('您家签的电梯协议')
  for (const words of ['不是我签的', '提交：不是我签的']) await p.tap(words)
  await p.sees('记下了，等街道核实')
  for (const page of ['steps', 'share', 'sign', 'pay']) {
    await p.revisit(`lift/${page}?id=${plan.id}`)
    await p.sees('您家说没有签过，等街道核实')
    assert.doesNotMatch(await p.page.locator('body').innerText(), /签好了|已经答应|已经签了字/)
    await savePicture(p.page, 'entry-denied-lift-' + page)
  }
})
