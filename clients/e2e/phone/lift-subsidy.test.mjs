// A lift whose homes advance the subsidy: every screen says what is paid first, what comes back and what remains.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inDays, makeEstate } from '../office/tasks.mjs'
import { savePicture } from '../pictures.mjs'
import { passLiftVote } from './lift-vote.mjs'
import { measure } from './measure.mjs'
import * as made from './renewal-world.mjs'
import { ask, office, phone } from './world.mjs'

const SUMS = /先交\s*70,000元\s*补贴到了以后退回\s*20,000元\s*最后实出\s*50,000元/
const QUESTION = { kind: 'special', subject: 'lift', title: '加装电梯', text: '您是否同意1栋1单元加装电梯？' }

/** planLift gives the first home 10,000 yuan. Each of the other five pays 70,000 first and gets 20,000 back. */
async function planLift(place, more) {
  const { units, homes } = place ?? (await makeEstate(await office(), '先垫'))
  const plan = await made.asClerk('POST', '/lift-plans', {
    unit_id: units[0].id,
    title: '方案一',
    cost_fen: 34_000_000,
    subsidy: { mode: 'fixed', amount_fen: 10_000_000 },
    advanced_by: 'homes',
    compensation_fen: 1_000_000,
    sharing: { mode: 'equal' },
    households: [{ property_id: homes[0].id, coefficient: 0, compensation_fen: 1_000_000 }],
    works: { place: '单元门北侧，离101的窗户3米' },
    ...more,
  })
  return { plan, units, homes }
}
const frameOf = (plan) => ({ scope: { type: 'unit', id: plan.unit_id }, opens_at: inDays(-0.01), closes_at: inDays(5) })

async function open(t, resident, route) {
  const p = await phone(t, resident.openid, { permissions: ['clipboard-read', 'clipboard-write'] })
  await p.go(route)
  return p
}

async function reads(p, words, picture) {
  await p.sees(words)
  await p.settled()
  await savePicture(p.page, 'lift-subsidy-' + picture)
  assert.deepEqual(await p.page.evaluate(measure, { large: false }), [], picture)
}

test('the ballot has her sum or her compensation as its large figure', async (t) => {
  const { plan, homes } = await planLift()
  const { id } = await made.asClerk('POST', '/motions', { ...frameOf(plan), ...QUESTION })
  await made.asClerk('PUT', `/lift-plans/${plan.id}/motion`, { motion_id: id })
  await made.asClerk('POST', `/motions/${id}/publish`)
  const figuresOf = (p) => p.page.locator('.term-sum:visible').allInnerTexts()

  const payer = await open(t, await made.residentOf(homes[5].id), 'motion/detail?id=' + id)
  await reads(payer, /您家先交\s*70,000元\s*补贴到了退\s*20,000元[^]*最后实出\s*50,000元/, 'ballot')
  assert.deepEqual(await figuresOf(payer), ['70,000元'])
  const ground = await open(t, await made.residentOf(homes[0].id), 'motion/detail?id=' + id)
  await reads(ground, /给您家补偿\s*10,000元\s*您家不用出钱/, 'ground')
  assert.deepEqual(await figuresOf(ground), ['10,000元'])
})

test('each option of an assembly has its own figure', async (t) => {
  const first = await planLift()
  const second = await planLift(first, { title: '方案二', advanced_by: 'firm' })
  const options = [first, second].map(({ plan }, i) => ({
    code: 'AB'[i],
    label: plan.title,
    ref: { type: 'lift_plan', id: plan.id },
  }))
  const motions = [{ ...QUESTION, method: 'choose_one', options }]
  const { id } = await made.asClerk('POST', '/assemblies', { ...frameOf(first.plan), title: '单元业主会议', motions })
  await made.asClerk('POST', `/motions/${id}/publish`)
  const p = await open(t, await made.residentOf(first.homes[5].id), 'motion/detail?id=' + id)
  await p.tap('去投票')
  await reads(p, '最后实出：50,000元', 'options')
  assert.deepEqual(await p.page.locator('.option-sum:visible').allInnerTexts(), ['70,000元', '50,000元'])
})

test('the question, the plan, the agreement and the bill say the same, and a lapse names its reason', async (t) => {
  const { plan, homes } = await planLift()
  const owner = await made.residentOf(homes[5].id)
  const p = await open(t, owner, 'lift/share?id=' + plan.id)
  await reads(p, SUMS, 'share')
  await p.tap('去说愿不愿意')
  await reads(p, '您家愿意出吗？', 'question')
  await p.sees(SUMS)
  await p.tap(/^\s*愿意/)
  await p.sees('记下了，您家愿意先交70,000元')

  await passLiftVote(made.asClerk, plan)
  const ledger = `/ledger/account?purpose_type=lift&purpose_id=${plan.id}`
  const { waiting } = await made.asClerk('PUT', ledger, { account: made.ACCOUNT, due_on: made.dayAhead(20) })
  await ask('POST', `/staff/ledger/accounts/${waiting.id}/confirm`, undefined, await office('community'))
  await p.revisit('lift/sign?id=' + plan.id)
  await reads(p, SUMS, 'sign')
  await p.tap('我签字')
  await p.sees('补贴到了退回20,000元，没发够就少退')
  await p.tap('确定签字')
  await p.sees('复制全部')
  await p.closePanel()
  await reads(p, SUMS, 'bill')

  const pledge = (await ask('GET', '/pledges', undefined, owner.token)).items.find((each) => each.bill)
  await made.receive(pledge.id, 3_000_000)
  await p.revisit('lift/pay?id=' + plan.id)
  await reads(p, /还要交\s*40,000元\s*一共先交\s*70,000元/, 'partly')
  await p.tap('发给孩子')
  await p.sees('复制好了')
  assert.match(
    await p.page.evaluate(() => navigator.clipboard.readText()),
    /还要交：40,000元\n一共先交：70,000元\n补贴到了以后退回：20,000元\n最后实出：50,000元\n补贴要等装好才发/,
  )

  const withdrawal = [`/staff/lift-plans/${plan.id}/withdraw`, { reason: '管线迁不了' }]
  await assert.rejects(ask('POST', ...withdrawal, await office()), /second_person_needed/)
  await ask('POST', ...withdrawal, await office('community'))
  await p.revisit('lift/pay?id=' + plan.id)
  await reads(p, '电梯方案撤回了，答应的钱作废了，30,000元要退给您', 'withdrawn')
  assert.equal(await p.page.locator('.advance:visible').count(), 0)
  assert.equal(await p.button('收回签字').count(), 0)
})
