// An estate in which one person owns two homes.
import assert from 'node:assert/strict'
import { residentOf, stairwell } from './renewal-world.mjs'
import { api, ask, denyNamesakes, newNumber, office } from './world.mjs'

const DOCUMENT = 'E19900001'

/** manyBuildings are more rows than one page of a list holds. */
export const manyBuildings = Array.from({ length: 201 }, (_, i) => `${i + 2}栋,1单元,1,101,80,测试丙,,`)

/** makeEstate has two stairwells, in each of which one landlord owns the top flat. */
export async function makeEstate(moreRows = []) {
  const name = `两套${Date.now() % 1_000_000}小区`
  const number = newNumber()
  const owners = ['测试甲,,', '测试乙,,', `测试人,${DOCUMENT},${number}`]
  const rows = [1, 2].flatMap((unit) => owners.map((owner, i) => `1栋,${unit}单元,${i + 1},${i + 1}01,80,${owner}`))
  const lines = [...rows, ...moreRows].map((row) => `${name},临江社区,${row}`)
  const body = new FormData()
  body.set(
    'file',
    new Blob(['小区,社区,楼栋,单元,楼层,房号,面积,产权人,证件号码,电话\n' + lines.join('\n')]),
    '名册.csv',
  )
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const answer = await fetch(api + '/staff/roster-imports', { method: 'POST', headers, body })
  assert.equal(answer.status, 201, await answer.clone().text())
  await denyNamesakes((await answer.json()).estates[0].id, await office())
  return { name, number, near: await stairwell(name, 0), far: await stairwell(name, 1) }
}

export const landlordWrites = {
  'POST /me/other-homes': async () => {
    const { near } = await makeEstate()
    const owner = await residentOf(near.homes[2].id)
    const act = (p) => p.tap('加上这一户')
    const times = async () => (await ask('GET', '/me/bindings', undefined, owner.token)).total - 1
    return { ...owner, page: 'me/index', act, held: '还没有加上', again: act, counts: '301，加上了', times }
  },
}
