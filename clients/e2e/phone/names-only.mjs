// An estate whose list knows little more than names, and the answers that wait there.
import assert from 'node:assert/strict'
import { after } from 'node:test'
import { asClerk, stairwell } from './renewal-world.mjs'
import { applyFor } from './requests.mjs'
import { api, newNumber, office } from './world.mjs'

export const RECEIVED = '收到了，社区核对后计入'

/** Returns a stairwell. The list has only names for 101 and 201, an ID and an old number for 301, a number for 401. */
export async function makeThinList({ document = '11010519491231002X' } = {}) {
  const name = `邮电${Date.now() % 1_000_000}宿舍`
  const number = newNumber()
  const owners = ['赵测试,,', '钱测试,,', `孙测试,${document},19900000301`, `李测试,,${number}`]
  const rows = owners.map((owner, i) => `${name},临江社区,1栋,1单元,${i + 1}01,80,${owner}`)
  const body = new FormData()
  body.set('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人,证件号码,电话', ...rows].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const answer = await fetch(api + '/staff/roster-imports', { method: 'POST', headers, body })
  assert.equal(answer.status, 201, await answer.text())
  return { ...(await stairwell(name, 0)), number }
}

// Later journeys on the same demo would take one of these for the demo's own vote.
const published = []
after(async () => {
  for (const id of published) {
    const { status } = await asClerk('GET', '/motions/' + id)
    if (status === 'open') await asClerk('POST', `/motions/${id}/cancel`, { reason: '测试结束' })
  }
})

export async function publishPoll(estate, terms = {}, questions) {
  const time = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 5 * 86_400_000) }
  const scope = { type: 'estate', id: estate.id }
  const light = { kind: 'willingness', door_list: true }
  const words = { title: '改造意愿征询', question: '您家同意改造本小区吗？', text: '屋面防水、楼道照明。' }
  const { id } = await asClerk('POST', '/motions', { ...light, scope, ...words, ...time, ...terms })
  const form = { title: '改造意愿', audience: scope, unit: 'household', anonymous: false, motion_id: id, questions }
  if (questions) await asClerk('POST', '/surveys', { ...form, ...time })
  published.push(id)
  return asClerk('POST', `/motions/${id}/publish`)
}

/** Accepts or refuses all answers that wait in an estate, and returns them. */
export async function decideAll(estate, verb) {
  const { items } = await asClerk('GET', '/waiting-answers?estate_id=' + estate.id)
  await asClerk('POST', '/waiting-answers/decide', { [verb]: items.map(({ id }) => id) })
  return items
}

/** Returns somebody who has left her name, and the page of the poll that she came for. */
export async function applyToAnswer() {
  const { estate, homes } = await makeThinList()
  const poll = await publishPoll(estate)
  const applicant = await applyFor(homes[0].id, { name: '赵测试', relation: 'owner', to_answer: true })
  return { ...applicant, page: `motion/detail?id=${poll.id}&request=${applicant.id}` }
}
