// What an owner reads on a narrow phone: a scheme's vote, doors inside sentences, and the first screen's motto.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { savePicture } from '../pictures.mjs'
import { brokenDoors, hiddenQuestion, measure } from './measure.mjs'
import { asClerk, residentOf, stairwell } from './renewal-world.mjs'
import { makePerson, office, phone } from './world.mjs'

const size = { width: 375, height: 667 }

/** Returns the faults of the open screen at three widths, in both sizes of type. */
async function findFaults(p, name) {
  const faults = []
  for (const large of [false, true]) {
    for (const width of [390, 360, 375]) {
      await p.page.setViewportSize({ ...size, width })
      const found = [...(await p.page.evaluate(brokenDoors)), ...(await p.page.evaluate(measure, { large }))]
      faults.push(...found.map((fault) => `${width}${large ? ', large' : ''}: ${fault}`))
    }
    faults.push(...(await p.page.evaluate(hiddenQuestion)))
    await savePicture(p.page, `plain-${name}${large ? '-large' : ''}`)
    await p.tap(large ? '小字' : '大字')
    await p.sees(large ? '大字' : '小字')
  }
  return faults
}

async function makeOwner(t) {
  const { name } = await makeEstate(await office(), '临江')
  const { estate, homes } = await stairwell(name, 0)
  const owner = await residentOf(homes.at(-1).id)
  return { estate, p: await phone(t, owner.openid, { size, isMobile: true }) }
}

test('the motto stays on one line', async (t) => {
  const p = await phone(t, makePerson(), { size, isMobile: true })
  await p.go('home/index')
  await p.sees('小区的事，大家一起定')
  assert.deepEqual(await findFaults(p, 'motto'), [])
})

test('a door stays on one line, beside the tools and anywhere in a sentence', async (t) => {
  const { estate, p } = await makeOwner(t)
  const sentences = Array.from({ length: 12 }, (_, n) => `${'请'.repeat(n)}1栋1单元501，家里留人。`)
  const draft = { kind: 'announcement', title: '上门检查1栋1单元501的水管', body: sentences.join('\n\n') }
  const { id } = await asClerk('POST', '/notices', { ...draft, audience: { type: 'estate', id: estate.id } })
  await asClerk('POST', `/notices/${id}/publish`, {})
  for (const [name, route] of Object.entries({ home: 'home/index', notice: 'text/index?notice=' + id })) {
    await p.go(route)
    await p.settled()
    assert.deepEqual(await findFaults(p, name), [], name)
  }
  const shown = await p.page.locator('.phone:visible').innerText()
  for (const sentence of sentences) assert.ok(shown.includes(sentence), `${sentence} is not in ${shown}`)
})

test("a scheme's vote shows the works, then what a home pays, then the cost", async (t) => {
  const { estate, p } = await makeOwner(t)
  const planned = (code) => ({ code, state: 'planned', quantity_hundredths: 40_000, estimate_fen: 11_000_000 })
  const scheme = await asClerk('POST', '/schemes', {
    scope: { type: 'estate', id: estate.id },
    title: '改造方案',
    starts_on: '2030-03-01',
    ends_on: '2030-09-30',
    contents: ['water', 'drainage', 'roof', 'road', 'fire', 'parking'].map(planned),
    funds: [
      { source: 'fiscal', ground: 'public_infrastructure', amount_fen: 64_800_000 },
      { source: 'cash', amount_fen: 1_200_000 },
    ],
  })
  await asClerk('POST', `/schemes/${scheme.id}/publish`, {})
  const period = { opens_at: new Date(Date.now() - 600_000), closes_at: new Date(Date.now() + 5 * 86_400_000) }
  const vote = await asClerk('POST', `/schemes/${scheme.id}/motion`, { kind: 'ordinary', ...period })
  await asClerk('POST', `/motions/${vote.id}/publish`)
  t.after(() => asClerk('POST', `/motions/${vote.id}/close`, { reason: '测试结束' }))

  await p.go('motion/detail?id=' + vote.id)
  await p.sees('每户')
  assert.deepEqual(await findFaults(p, 'scheme'), [])
  await p.sees(/供水管网[^]*每户出多少\s*约1,000元\s*总共\s*66万元\s*政府出64.8万元\s*什么时候\s*2030年3月到9月/)
  await p.tap('看图纸')
  await p.sees('平均每户约1,000元（按12户算）')
})
