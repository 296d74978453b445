// The writes of the renewal's pages, for the test that cuts the line at each moment of each write.
import * as made from './renewal-world.mjs'
import { askedToTopUp } from './settled-lift.mjs'
import { ask, openMotion, ownerBound } from './world.mjs'

const taps =
  (...buttons) =>
  async (p) => {
    for (const button of buttons) await p.tap(button)
  }

let lift
async function ownLift() {
  if (lift) return lift
  const place = await made.stairwell('纺织厂宿舍', 2)
  return (lift = { ...place, plan: await made.liftPlan(place) })
}

/** askedIfWilling is the nth payer of a lift that has had no vote, with the page that asks her. */
export async function askedIfWilling(nth) {
  const { plan } = await ownLift()
  return { ...(await made.payerOf(plan, nth)), page: 'lift/wish?id=' + plan.id }
}

async function newcomer(nth) {
  const { estate, unit, homes } = await made.stairwell('东门新村', 0)
  return { ...(await made.residentOf(homes[nth].id)), estate, unit }
}

/** renewalWrites are named by their route; words after the route tell two pages with the same route apart. */
export const renewalWrites = {
  'PUT /lift-plans/{id}/consent/{property_id}': async () => {
    const { plan, homes } = await ownLift()
    return {
      ...(await made.residentOf(homes[0].id)),
      page: 'lift/consent?id=' + plan.id,
      act: taps('同意占用', '确定同意'),
      counts: '记下了，您家同意占用',
      kept: 'lift_signatures',
    }
  },
  'PUT /lift-plans/{id}/agreement/{property_id} taken back': async () => {
    const { plan } = await ownLift()
    const payer = await made.payerOf(plan, 0)
    await made.sign(plan, payer)
    return {
      ...payer,
      page: 'lift/sign?id=' + plan.id,
      act: taps('收回签字', '确定'),
      counts: '签字收回了',
      kept: 'lift_signatures',
      is: (signature) => !signature.accept,
    }
  },
  'POST /pledges/{id}/withdraw': async () => {
    const { plan } = await ownLift()
    const payer = await made.payerOf(plan, 1)
    return {
      ...payer,
      page: 'lift/pay?id=' + (await made.pledge(plan, payer)).id,
      act: taps('不想出了，收回', '收回，不出了'),
      counts: '收回了，不用出了',
      kept: 'pledges',
    }
  },
  'POST /pledges/{id}/top-up': async () => {
    const payer = await askedToTopUp()
    return {
      ...payer,
      page: 'lift/pay?id=' + payer.pledge,
      act: taps(/^\s*同意/, '确定'),
      counts: '电梯补钱，现在可以交',
      kept: 'top_ups',
    }
  },
  'POST /pledges/{id}/top-up/decline': async () => {
    const payer = await askedToTopUp()
    return {
      ...payer,
      page: 'lift/pay?id=' + payer.pledge,
      act: taps(/^\s*不同意/),
      counts: '这部分不会催您交',
      kept: 'top_ups',
    }
  },
  'PUT /collections/{id}/pledges/{property_id}': async () => ({
    ...(await made.askedToContribute()),
    act: taps('愿意出800.50元'),
    counts: '请到社区交',
    kept: 'pledges',
  }),
  'PUT /collections/{id}/pledges/{property_id} declined': async () => {
    const owner = await made.askedToContribute()
    const readAmounts = async () => (await ask('GET', '/me/home', undefined, owner.token)).collections
    return {
      ...owner,
      act: taps('这次不出'),
      counts: '记下了，您家这次不出',
      times: async () => (await readAmounts()).filter((amount) => amount.declined).length,
    }
  },
  'PUT /pledges/{id}/said-paid': async () => {
    const { owner, page } = await made.billedForLift()
    const readPledges = async () => (await ask('GET', '/pledges', undefined, owner.token)).items
    return {
      ...owner,
      page,
      act: taps('我交了'),
      counts: '记下了，等社区查账',
      times: async () => (await readPledges()).filter((pledge) => pledge.said_paid_on).length,
    }
  },
  'POST /pledges': async () => {
    const giver = await newcomer(0)
    async function act(p) {
      await p.tap('出钱')
      await p.page.locator('input:visible').first().fill('200.5')
      await p.tap('告诉社区：出200.50元')
    }
    return {
      ...giver,
      page: 'renewal/pledge?id=' + giver.estate.id,
      act,
      counts: '记下了，谢谢您',
      kept: 'pledges',
    }
  },
  'PUT /units/{unit_id}/lift-intents/{property_id} as a wish': async () => {
    const wisher = await newcomer(1)
    return {
      ...wisher,
      page: 'lift/wish?id=' + wisher.unit.id,
      act: taps(/^\s*想装/),
      counts: '记下了，您家想装',
      kept: 'lift_intents',
    }
  },
  'PUT /units/{unit_id}/organiser': async () => {
    const { homes, unit } = await ownLift()
    const owner = await made.residentOf(homes.at(-1).id)
    return {
      ...owner,
      page: 'lift/organiser?id=' + unit.id,
      act: taps('我愿意牵头'),
      counts: '等社区确认',
      kept: 'lift_organisers',
    }
  },
  'PUT /lift-plans/{id}/compensation/{property_id}': async () => {
    const { plan, homes } = await ownLift()
    return {
      ...(await made.residentOf(homes[0].id)),
      page: `lift/consent?id=${plan.id}&about=compensation`,
      act: taps(/^\s*接受/),
      counts: '记下了，您家接受补偿',
      kept: 'lift_compensations',
    }
  },
  'POST /units/{unit_id}/lift-campaigns': async () => {
    const starter = await newcomer(2)
    const intent = `/units/${starter.unit.id}/lift-intents/${starter.home}`
    await ask('PUT', intent, { stance: 'want', will_pay: 'yes' }, starter.token)
    return {
      ...starter,
      page: 'lift/wish?id=' + starter.unit.id,
      act: taps('请邻居也说说', /^\s*问问邻居/),
      counts: '已经在问邻居了',
      kept: 'lift_campaigns',
    }
  },
  'POST /notices/{id}/suggestions on a scheme': async () => {
    const owner = await ownerBound((await openMotion()).id)
    const [{ estate_id }] = (await ask('GET', '/me', undefined, owner.token)).bindings
    async function act(p) {
      await p.tap('我提一条建议')
      await p.type('门口多装一盏灯')
      await p.tap('交给社区')
    }
    await made.publiciseScheme(estate_id, owner.token)
    const page = 'renewal/suggestions?id=' + (await made.schemeOf(estate_id, owner.token)).id
    return { ...owner, page, act, counts: '您的建议，社区收到了', kept: 'suggestions' }
  },
  'POST /motions/{id}/confirmations': async () => {
    const checker = await made.scrutineer()
    const before = (await checker.papers()).length
    return {
      ...checker,
      page: 'scrutiny/papers?id=' + checker.motion.id,
      act: taps(/^\s*一样/, '提交：一样'),
      counts: before > 1 ? `还有${before - 1}张` : '您确认了1张',
      times: async () => before - (await checker.papers()).length,
    }
  },
  'DELETE /me/bindings/{id}': async () => {
    const mover = await newcomer(3)
    const [binding] = (await ask('GET', '/me', undefined, mover.token)).bindings
    return {
      ...mover,
      page: 'me/move?id=' + binding.id,
      act: taps('去掉', '确定'),
      counts: '这一户去掉了',
      kept: 'bindings',
      is: (b) => b.status === 'ended',
    }
  },
}
