// The longest that people may write, in one of each thing: no screen may break by it.
import { BASE } from '../browser.mjs'
import { thisYear } from '../dates.mjs'
import { denyNamesakes } from '../phone/world.mjs'
import { call } from './staff.mjs'

const WORDS = '关于金沙县鼓场街道一九八六年建成的原供销合作社联合社第二职工宿舍老旧小区改造及配套基础设施提升'
const long = (n) => WORDS.repeat(Math.ceil(n / WORDS.length)).slice(0, n)
const ESTATE = '原金沙县供销合作社联合社第二职工家属宿舍区东南北三院（含临街商铺与仓库）小区'
const OWNER = '贵州省毕节市金沙县鼓场街道老旧小区改造投资建设开发运营管理有限责任公司第一分公司'
const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()

/** Makes an estate and what an office does with it, and gives the addresses of its pages. */
export async function makeLongest(token) {
  const homes = Array.from({ length: 12 }, (_, i) => [ESTATE, '鼓场街道东南片区第一百零八社区', '1栋', '1单元', i + 1, `${i + 1}01`, '住宅', 78.5, i % 2 ? OWNER : '买买提江·阿不都热合曼·吐尔逊尼牙孜'])
  const list = new FormData()
  list.append('file', new Blob([['小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人', ...homes].join('\n')]), '名册.csv')
  await fetch(BASE + '/api/v1/staff/roster-imports?accept_valid=true', { method: 'POST', headers: { Authorization: 'Bearer ' + token }, body: list })
  const { id } = (await call(token, 'GET', '/estates?page_size=200')).items.find((e) => e.name === ESTATE)
  await denyNamesakes(id, token)
  const [unit] = (await call(token, 'GET', `/estates/${id}/units`)).items
  const [home] = (await call(token, 'GET', `/properties?estate_id=${id}`)).items
  const [scope, audience] = [{ type: 'estate', id }, { type: 'estate', id }]
  const time = { opens_at: inDays(-0.01), closes_at: inDays(20) }
  const make = async (path, body) => (await call(token, 'POST', path, body)).id

  const motion = await make('/motions', { scope, kind: 'willingness', title: long(100), question: long(100), summary: long(300), text: long(600), ballot_box: long(200), ...time })
  await call(token, 'POST', `/motions/${motion}/publish`)
  const notice = await make('/notices', { kind: 'announcement', title: long(100), body: long(500) + '\n\nhttps://' + 'x'.repeat(300), audience })
  const options = Array.from({ length: 9 }, (_, i) => ({ code: 'o' + i, label: long(40) + i }))
  const survey = await make('/surveys', { title: long(100), intro: long(800), audience, unit: 'household', anonymous: false, questions: [{ code: 'a', type: 'single', label: long(100), options }], ...time })
  await call(token, 'POST', `/surveys/${survey}/publish`)
  const report = await make('/complaints', { text: long(900) + 'https://' + 'x'.repeat(300), place: long(200), estate_id: id })
  const scheme = await make('/schemes', { scope, title: long(100), coverage: long(1000), funds: [{ source: 'donation', amount_fen: 99_999_999_999, note: long(300) }] })
  const project = await make('/projects', { estate_id: id, batch_year: thisYear, name: long(100), override_reason: long(400), designer: long(100), total_fen: 99_999_999_999 })
  await make('/lift-plans', { unit_id: unit.id, title: long(100), cost_fen: 99_900_000, sharing: { mode: 'equal' } })
  await make('/pledges', { purpose: audience, contributor: { type: 'social_capital', name: long(60) }, source: 'donation', amount_fen: 999_999_999_999 })
  await make('/meetings', { kind: 'council', title: long(100), place: long(100), audience, from: inDays(1), until: inDays(1.1) })
  return [
    `/motions/${motion}`, `/notices/${notice}`, `/surveys/${survey}`, `/surveys/${survey}/doors`, `/complaints/${report}`, `/schemes/${scheme}`, `/schemes/${scheme}/draft`,
    `/projects/${project}`, `/lifts/${unit.id}`, `/estates/${id}`, `/homes?estate=${id}`, `/homes/${home.id}`,
  ]
}
