// Who can be reached before an assembly is published, and its call list by keyboard alone.
import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inspect } from './tasks.mjs'

const at = deskOf('street', 'community')
const HOMES = [
  '101,60,测试甲,19900005301,自住',
  '102,120,测试乙,19900005302,出租',
  '201,90,测试丙,19900005303,',
  '202,60,测试丁,,',
  '301,100,测试戊,,空置',
  '302,110,测试己,,出租',
]
let token, assembly, single

before(async () => {
  token = await logIn('street')
  const place = `电话${Date.now() % 1_000_000}小区,临江社区,1栋,1单元,`
  const rows = ['小区,社区,楼栋,单元,房号,面积,产权人,联系电话,居住情况', ...HOMES.map((home) => place + home)]
  const body = new FormData()
  body.append('file', new Blob([rows.join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + token }
  const answer = await fetch(BASE + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  const scope = { type: 'estate', id: (await answer.json()).estates[0].id }
  const shared = { scope, opens_at: new Date(), closes_at: new Date(Date.now() + 9 * 86_400_000) }
  const motions = ['议事规则', '管理规约'].map((title) => ({
    kind: 'ordinary',
    subject: 'rules',
    title,
    text: title,
    question: `是否同意${title}？`,
  }))
  assembly = (await call(token, 'POST', '/assemblies', { ...shared, title: '年度业主大会', motions })).id
  single = (await call(token, 'POST', '/motions', { ...shared, ...motions[0] })).id
})

test('a draft shows who can be reached, against the quorum', async () => {
  for (const [kind, id] of Object.entries({ motions: single, assemblies: assembly })) {
    const { page, dialog, click } = await at('street', `/${kind}/${id}/draft`)
    const text = await page.getByRole('region', { name: '能联系到多少业主' }).innerText()
    assert.match(text, /已绑定微信\s+0\s+—\s+可打电话\s+3\s+270.00\s+只能上门\s+1\s+60.00\s+联系不上\s+2\s+210.00/)
    assert.match(text, /至少须 4 户、360.00 ㎡参与。\s*能联系到的全部参加，仍差 30.00 ㎡/)
    await page.getByText('2 户联系不上，其余业主全部参加也达不到参与要求').waitFor()
    await inspect(page, 'reach-' + kind)
    await click('联系不上')
    await dialog.getByText('空置').waitFor()
    assert.deepEqual(await dialog.getByRole('link').allInnerTexts(), ['1栋1单元301', '1栋1单元302'])
    await inspect(page, 'reach-homes')
  }
})

async function startCalling(role) {
  const desk = await at(role, `/motions/${assembly}?tab=reach`)
  await desk.page.getByRole('link', { name: '打电话', exact: true }).press('Enter')
  await desk.page.getByRole('button', { name: '开始拨打' }).waitFor()
  await desk.page.keyboard.press('Enter')
  return desk
}

async function pressAt(page, numberEnd, keys) {
  await page.getByText('199 0000 ' + numberEnd).waitFor()
  await page.getByRole('button', { name: '1 已提醒', disabled: false }).waitFor()
  await page.keyboard.type(keys)
}

test('two clerks work through the call list', async () => {
  await call(token, 'POST', `/assemblies/${assembly}/publish`)
  const { page } = await startCalling('street')
  await pressAt(page, '5302', '6')
  await page.getByText('1栋1单元102：号码有误').waitFor()
  await pressAt(page, '5303', '0')
  await pressAt(page, '5302', '911')
  await page.getByText('1栋1单元102：已提醒，不收短信').waitFor()

  const colleague = await startCalling('community')
  await pressAt(colleague.page, '5301', '2')
  await colleague.page.getByText('已打过 2 户，同事正在打 1 户，没有可用号码 3 户').waitFor()
  await colleague.click('结束拨打')
  await colleague.page.getByRole('button', { name: '开始拨打' }).waitFor()
  await inspect(colleague.page, 'calls-purpose')

  await page.reload()
  await pressAt(page, '5303', '')
  await inspect(page, 'calls')
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /1990000/)
  await call(token, 'POST', `/motions/${assembly}/cancel`, { reason: '另行召开' })
  await pressAt(page, '5303', '4')
  await page.getByText('不再显示号码').waitFor()
  await page.getByText('1栋1单元201：要纸质票').waitFor()
  assert.equal(await page.getByText('199 0000').count(), 0)
})
