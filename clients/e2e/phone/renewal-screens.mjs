// The screens of the renewal, for the test that measures every screen.
import * as made from './renewal-world.mjs'
import { askedToTopUp, passedLift } from './settled-lift.mjs'
import { ask, colleague } from './world.mjs'

const typed = (words) => (p) => p.page.locator('input:visible').first().fill(words)

/** revisedScheme is a resident of a stairwell whose scheme has a second published version. */
async function revisedScheme() {
  const { estate, homes } = await made.stairwell('石岭小区', 0)
  const resident = await made.residentOf(homes[0].id, 'tenant')
  const scheme = await made.schemeOf(estate.id, resident.token)
  if (scheme.version === 1) await made.asClerk('POST', `/schemes/${scheme.id}/publish`)
  return { ...resident, estate, scheme }
}

async function publicSurvey() {
  const { items } = await made.asClerk('GET', '/surveys?page_size=200')
  const { id } = items.findLast((survey) => survey.status === 'closed' && !survey.motion_id)
  await made.asClerk('POST', `/surveys/${id}/results-page`, { open: true })
  return id
}

async function recordOutside(estateId) {
  const { id } = await made.asClerk('POST', '/outside-records', {
    kind: 'satisfaction',
    scope: { type: 'estate', id: estateId },
    began_on: made.dayAhead(-400),
    ended_on: made.dayAhead(-390),
    organiser: '临江社区居民委员会',
    roll: { heads: 12 },
    participating: { heads: 10 },
    agree: { heads: 9 },
    file_ids: [await made.uploadPicture()],
  })
  await ask('POST', `/staff/endings/${id}/confirm`, undefined, await colleague())
  return 'renewal/record?id=' + id
}

/** renewalScreens are [name, page, steps…] by who holds the phone. */
export async function renewalScreens() {
  const place = await made.stairwell('纺织厂宿舍', 1)
  const plan = await made.liftPlan(place)
  const [ground, payer, signer] = [
    await made.residentOf(place.homes[0].id),
    await made.payerOf(plan, 0),
    await made.payerOf(plan, 1),
  ]
  const pledge = await made.pledge(plan, payer)
  const purpose = { type: 'lift', id: plan.id }
  await made.asClerk('POST', `/pledges/${pledge.id}/confirm`, { due_on: made.dayAhead(5) })
  await made.receive(pledge.id, 1_234_567)
  await made.spend(purpose, '地质勘察和管线探测费', 300_025)
  const ledger = await made.asClerk('POST', '/ledger/publish', { purpose })
  await made.sign(plan, signer)
  await made.announceOutage(place.unit)
  const report = await made.caseWithPictures(signer.token)

  const asked = await askedToTopUp()
  const passed = await passedLift()
  const contributor = await made.askedToContribute()
  const billed = await made.billedForLift()
  const checked = await made.billedForLift()
  await made.enterReceipt(checked.pledge.id, checked.pledge.amount_fen)
  const checker = await made.scrutineer()
  const [binding] = (await ask('GET', '/me', undefined, checker.token)).bindings
  const scheme = await made.schemeOf(binding.estate_id, checker.token)
  await made.publiciseScheme(binding.estate_id, checker.token)
  const [meeting] = (await ask('GET', '/meetings', undefined, checker.token)).items
  const reader = await revisedScheme()
  const record = await recordOutside(place.estate.id)
  const [estate, lift, wish] = ['?id=' + place.estate.id, '?id=' + plan.id, 'lift/wish?id=' + binding.unit_id]

  return {
    [payer.openid]: [
      ['18a-home-outage', 'home/index'],
      ['18b-renewal', 'renewal/index' + estate],
      ['18b-record', record],
      ['18b-objection', record, '跟我知道的不一样'],
      ['18c-schemes', 'renewal/schemes' + estate],
      ['18l-no-committee', 'renewal/committee' + estate],
      ['18d-money', 'renewal/funds' + estate],
      ['18d-lift-money', 'lift/funds' + lift],
      ['18d-ledger', 'notice/detail?id=' + ledger.notice_id],
      ['18d-ledger-text', 'text/index?notice=' + ledger.notice_id],
      ['18e-lift-steps', 'lift/steps' + lift],
      ['08b-paid', 'lift/wish' + lift],
      ['18g-share', 'lift/share' + lift],
      ['18g-vote-first', 'lift/sign' + lift],
      ['18g-pay', 'lift/pay?id=' + pledge.id],
      ['18g-withdraw', 'lift/pay?id=' + pledge.id, '不想出了，收回', '先留着'],
      ['18h-pledge-form', 'renewal/pledge' + estate],
      ['18h-pledge-sum', 'renewal/pledge' + estate, '出钱', typed('200.505')],
      ['18h-pledge-labour', 'renewal/pledge' + estate, '出力'],
    ],
    [(await made.payerOf(plan, 2)).openid]: [
      ['08b-home', 'home/index'],
      ['08b-question', 'lift/wish' + lift],
      ['08b-conditions', 'lift/wish' + lift, '有条件地愿意'],
      ['08b-answered', 'lift/wish' + lift, '有条件地愿意', '告诉社区'],
      ['08b-lift', 'lift/steps' + lift],
    ],
    [passed.payers[2].openid]: [
      ['18e-lift-to-sign', 'lift/steps?id=' + passed.plan.id],
      ['18e-agreement', 'lift/sign?id=' + passed.plan.id],
      ['18e-refused', `lift/sign?id=${passed.plan.id}&again=1`, /^\s*不签/, '确定不签'],
      ['18e-lift-refused', 'lift/steps?id=' + passed.plan.id],
    ],
    [(await made.residentOf(contributor.home, 'family')).openid]: [['18m-collection-of-relative', contributor.page]],
    [(await made.residentOf(payer.home, 'tenant')).openid]: [
      ['18e-lift-of-tenant', 'lift/steps' + lift],
      ['18g-share-of-tenant', 'lift/share' + lift],
    ],
    [contributor.openid]: [
      ['18m-collection', contributor.page],
      ['18m-declined', contributor.page, '这次不出'],
      ['18m-counter', contributor.page, '改主意了'],
    ],
    [billed.owner.openid]: [
      ['18m-bill', billed.page],
      ['18e-lift-to-pay', 'lift/steps?id=' + billed.pledge.purpose.id],
      ['18m-housing-fund', billed.page, '想用公积金'],
      ['18m-said-paid', billed.page, '我交了'],
      ['18m-home-said-paid', 'home/index'],
    ],
    [billed.son.openid]: [['18m-relative', billed.page, '再看一下账号']],
    [checked.owner.openid]: [['18m-checking', checked.page]],
    [asked.openid]: [
      ['18k-own-money', 'me/money'],
      ['18g-settled', 'lift/pay?id=' + asked.pledge],
      ['18g-certificate', 'text/paper?pledge=' + asked.pledge],
      ['18g-top-up', 'lift/pay?id=' + asked.pledge, /^\s*同意/, '确定同意'],
    ],
    [ground.openid]: [
      ['18e-lift-of-nothing', 'lift/steps' + lift],
      ['18g-object', 'lift/object' + lift],
      ['18g-share-of-nothing', 'lift/share' + lift],
      ['18g-compensation', `lift/consent${lift}&about=compensation`],
      ['18g-consent', 'lift/consent' + lift],
      ['18g-consented', 'lift/consent' + lift, '同意占用', '确定同意'],
    ],
    [signer.openid]: [
      ['18g-signed', 'lift/sign' + lift],
      ['18g-unsign', 'lift/sign' + lift, '收回签字'],
      ['18i-case-pictures', 'report/case?id=' + report],
    ],
    [checker.openid]: [
      ['18d-money-of-the-demo', 'renewal/funds?id=' + binding.estate_id, (p) => p.sees('38,650.50元')],
      ['18c-scheme', 'renewal/scheme?id=' + scheme.id],
      ['18c-suggestions', 'renewal/suggestions?id=' + scheme.id],
      ['18c-suggest', 'renewal/suggestions?id=' + scheme.id, '我提一条建议'],
      ['18f-past', 'archive/index'],
      ['18f-notices', 'archive/list?section=notices'],
      ['18f-meeting', 'archive/meeting?id=' + meeting.id],
      ['18g-trial', 'lift/trial?id=' + binding.unit_id],
      ['18g-organiser', 'lift/organiser?id=' + binding.unit_id],
      ['18g-wish', wish],
      ['18g-wished', wish, /^\s*想装/],
      ['18g-invite', wish, '请邻居也说说', '先不问'],
      ['18j-papers', 'scrutiny/papers?id=' + checker.motion.id],
      ['18k-move', 'me/move?id=' + binding.id],
    ],
    [reader.openid]: [
      ['18c-schemes', 'renewal/schemes?id=' + reader.estate.id],
      ['18l-committee', 'renewal/committee?id=' + reader.estate.id],
      ['18f-survey', 'archive/survey?id=' + (await publicSurvey())],
      ['18c-changes', 'renewal/scheme?id=' + reader.scheme.id, '有什么不同'],
    ],
  }
}
