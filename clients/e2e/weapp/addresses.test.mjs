// Every page address that a release has put into a printed code, a message or a shared card. Paper and chats outlive
// the release, so an address never leaves this list: if its page is merged into another, it must forward there.
// The browser build has the same pages below /phone/#/.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownerWithPaper } from '../phone/papers.mjs'
import {
  answeredCase,
  ask,
  BASE,
  makePerson,
  meetingNow,
  office,
  openMotion,
  openSurvey,
  ownerBound,
} from '../phone/world.mjs'
import { weapp } from './phone.mjs'

// Where the address stands, the address, who opens it, and what that person must see.
const ADDRESSES = [
  ['code', 'door/index?scene=e:{estate}', 'stranger', '{estateName}'],
  ['code', 'door/index?scene=b:{building}', 'stranger', '{estateName}{buildingName}'],
  ['code', 'door/index?scene=u:{unit}', 'stranger', '{estateName}{buildingName}{unitName}'],
  ['code', 'door/index?scene=m:{motion}', 'owner', '弃权'],
  ['code', 'door/index?scene=n:{notice}', 'owner', '更换总阀门'],
  ['code', 'door/index?scene=q:{survey}', 'owner', '楼道的灯够亮吗'],
  ['code', 'door/index?scene=s:{meetingCode}', 'owner', '签到了'],
  ['code', 'door/index?scene=p:{sealed}', 'paperVoter', '您家在纸上投了票'],
  ['code', 'check/index?scene={checkCode}', 'stranger', '登录：通过'],

  ['message', 'inbox/index', 'owner', '楼道的灯坏了，办好了吗'],
  ['message', 'motion/detail?id={motion}', 'owner', '弃权'],
  ['message', 'motion/detail?id={sealed}', 'paperVoter', '通过'],
  ['message', 'notice/detail?id={notice}', 'owner', '更换总阀门'],
  ['message', 'report/case?id={report}', 'owner', '灯换好了'],
  ['message', 'survey/fill?id={survey}', 'owner', '楼道的灯够亮吗'],
  ['message', 'doubts/entered', 'paperVoter', '不是我签的'],
  ['message', 'inbox/index?about={report}&kind=complaint', 'owner', '灯换好了'],

  ['card', 'door/index?scene=m:{motion}', 'stranger', '去投票'],
  ['card', 'help/child?token={grant}', 'stranger', '请您帮忙投票'],
  ['card', 'door/index?scene=n:{notice}', 'stranger', '检修通知'],
  ['card', 'door/index?scene=q:{survey}', 'stranger', '楼道照明'],
  ['card', 'home/index', 'owner', '{estateName}'],
]

async function publishNotice(estate) {
  const audience = { type: 'estate', id: estate }
  const draft = { kind: 'announcement', title: '检修通知', body: '更换总阀门。', audience }
  const { id } = await ask('POST', '/staff/notices', draft, await office())
  await ask('POST', `/staff/notices/${id}/publish`, undefined, await office())
  return id
}

/** prepare makes one of each thing that an address names, and the people who open them. */
async function prepare(t) {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const paperVoter = await ownerWithPaper({ door_list: true })
  const [home] = (await ask('GET', '/me', undefined, owner.token)).bindings
  const { items: units } = await ask('GET', `/staff/estates/${home.estate_id}/units`, undefined, await office())
  const unit = units.find(({ id }) => id === home.unit_id)
  const meeting = await meetingNow(owner.token)
  const grant = { voter_id: owner.voter.voter_id, motion_id: motion.id, until: motion.closes_at }
  const check = await ask('POST', '/staff/system/phone-check-codes', { client: 'release' }, await office('admin'))
  const things = {
    estate: home.estate_id,
    estateName: home.estate,
    building: unit.building_id,
    buildingName: home.building,
    unit: unit.id,
    unitName: home.unit,
    motion: motion.id,
    sealed: paperVoter.motion,
    notice: await publishNotice(home.estate_id),
    survey: (await openSurvey(t, owner.token)).id,
    meetingCode: meeting.code,
    report: (await answeredCase(owner.token)).id,
    grant: (await ask('POST', '/me/grants', grant, owner.token)).token,
    checkCode: check.code,
  }
  const people = {
    owner: owner.openid,
    paperVoter: paperVoter.openid,
    stranger: makePerson(),
  }
  return { things, people }
}

test('the addresses of all releases open a fitting page', async (t) => {
  const { things, people } = await prepare(t)
  const fill = (text) => text.replace(/\{(\w+)\}/g, (_, name) => things[name] ?? assert.fail('no ' + name))

  for (const [where, address, who, words] of ADDRESSES) {
    await t.test(`${address} in a ${where}`, async (t) => {
      const p = weapp(t, people[who])
      p.go(fill(address).replace(':', '%3A')) // as a scanned code and a card hand a scene over
      await p.sees(fill(words))
    })
  }

  await t.test('a link for a chat group has its scene unescaped', async (t) => {
    const p = weapp(t, people.owner)
    p.go(fill('door/index?scene=m:{motion}'))
    await p.sees('弃权')
  })

  await t.test('the plain codes, /d/SCENE, name their thing or lead to its page', async () => {
    const doors = ADDRESSES.filter(([where, address]) => where === 'code' && address.startsWith('door/'))
    for (const [, address] of doors) {
      const scene = fill(address).split('scene=')[1]
      const { label } = await ask('GET', '/public/codes/' + scene)
      const answer = await fetch(`${BASE}/d/${scene}`, { redirect: 'manual' })
      const page = answer.headers.get('Location')
      if (page) assert.equal(page, '/phone/#/pages/door/index?scene=' + encodeURIComponent(scene))
      else assert.ok((await answer.text()).includes(`<h1>${label}</h1>`), scene)
    }
  })
})
