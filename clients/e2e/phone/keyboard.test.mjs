// A resident who uses keys and accessible names alone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { passLiftVote } from './lift-vote.mjs'
import { asClerk, caseWithPictures, liftPlan } from './renewal-world.mjs'
import { byKeyboard, findBarriers } from './unsighted.mjs'
import { api, ask, login, makePerson, office, openMotion, ownerBound, phone } from './world.mjs'

/** Imports one stairwell, in which 301 has an owner with a document number. */
async function importStairwell() {
  const name = `读屏${Date.now() % 1_000_000}苑`
  const owners = ['1,101,孙测试,', '2,201,钱测试,', '3,301,赵测试,11010519491231002X']
  const rows = owners.map((owner) => `临江社区,${name},1栋,1单元,80,${owner}`)
  const body = new FormData()
  body.set('file', new Blob(['社区,小区,楼栋,单元,建筑面积,楼层,房号,产权人,身份证号\n', rows.join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const answer = await fetch(api + '/staff/roster-imports', { method: 'POST', headers, body })
  const [estate] = (await answer.json()).estates
  const [unit] = (await asClerk('GET', `/estates/${estate.id}/units`)).items
  return { estate, unit, homes: (await asClerk('GET', '/properties?estate_id=' + estate.id)).items }
}

async function publishVote(t, estate) {
  const { id } = await asClerk('POST', '/motions', {
    scope: { type: 'estate', id: estate.id },
    kind: 'ordinary',
    title: '更换单元门',
    text: '是否同意更换单元门？',
    opens_at: new Date(Date.now() - 600_000),
    closes_at: new Date(Date.now() + 5 * 86_400_000),
  })
  t.after(() => asClerk('POST', `/motions/${id}/close`, { reason: '测试结束' }))
  return asClerk('POST', `/motions/${id}/publish`)
}

test('a newcomer without sight', async (t) => {
  const place = await importStairwell()
  const vote = await publishVote(t, place.estate)
  const plan = await liftPlan(place)
  const person = makePerson()
  const p = await phone(t, person, { hasTouch: false, size: { width: 375, height: 667 } })
  const keys = byKeyboard(p)
  const read = async (path) => ask('GET', path, undefined, await login(person))
  await p.go('door/index?scene=m:' + vote.id)

  await t.test('binds', async () => {
    await keys.isOn('heading', '单元门')
    await keys.press('去投票')
    await keys.isOn('heading', '哪个单元')
    await keys.press('1栋1单元')
    await keys.isOn('heading', '哪一户')
    await keys.press('301')
    await keys.isOn('dialog', '微信')
    await keys.press('允许')
    for (const words of ['是，并同意条款', '拒绝']) await keys.press(words)
    await keys.type('您的姓名', '赵测试')
    await keys.type('身份证最后6位', '31002x')
    await keys.press('同意条款，核对')
    await keys.isOn('heading', '单元门')
    assert.equal((await read('/me')).bindings[0].status, 'verified')
  })

  await t.test('votes', async () => {
    await p.page.getByRole('button', { name: '先选一个', disabled: true }).waitFor()
    await keys.press(/^看完整方案$/)
    await keys.press('看完了')
    await keys.isOn('button', '看完整方案')
    await keys.check('radio', '不同意')
    await p.page.keyboard.press('ArrowLeft')
    await savePicture(p.page, 'keyboard-ballot')
    await keys.press('提交：同意')
    await keys.isOn('heading', '投好了')
    assert.equal((await read('/motions/' + vote.id)).my_ballots[0].choice, 'agree')
  })

  await t.test('signs', async () => {
    await keys.press('去说愿不愿意')
    await keys.isOn('heading', '加装电梯')
    await keys.press(/^愿意$/)
    await p.settled()
    await passLiftVote(asClerk, plan)
    await p.revisit('home/index')
    await keys.press('去签字')
    await keys.isOn('heading', '签电梯协议')
    await keys.press('我签字')
    await keys.isOn('alertdialog', '签了字，就是答应出')
    await keys.press('确定签字')
    await keys.press(/^好了/)
    const { homes } = (await asClerk('GET', `/lift-plans/${plan.id}/page`)).agreement
    assert.ok(homes.find((home) => home.property_id === place.homes[2].id).signed)
  })

  await t.test('complains', async () => {
    await keys.press('反映问题')
    await keys.press('我来打字')
    await keys.type('出了什么事', '楼道的灯 坏了')
    await keys.press('交上去')
    await keys.isOn('heading', /社区很快就看|正在办/)
    const [{ id }] = (await read('/complaints')).items
    assert.equal((await read('/complaints/' + id)).text, '楼道的灯 坏了')
  })
})

test('a refusal is an alert; a dialog takes the focus, keeps it and gives it back', async (t) => {
  const motion = await openMotion()
  const owner = await ownerBound(motion.id)
  const p = await phone(t, owner.openid)
  const keys = byKeyboard(p)
  const refusal = { status: 422, json: { code: 'invalid', detail: '请先到社区核实' } }
  await p.page.route('**/ballots/**', (route) => route.fulfill(refusal))
  await p.page.addInitScript(() => delete window.speechSynthesis)
  await p.go('door/index?scene=m:' + motion.id)
  await keys.check('radio', '弃权')
  await keys.press('提交')
  await keys.press('拒绝')
  await p.page.getByRole('alert').getByText('请先到社区核实').waitFor()
  await keys.isOn('button', '提交')

  await p.page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  await keys.press('大字')
  await keys.isOn('alertdialog', '手机存不下了')
  assert.deepEqual(await findBarriers(p.page), [])
  assert.equal(await p.page.getByRole('button').count(), 1)
  for (const key of ['Tab', 'Tab', 'Tab', 'Shift+Tab']) await p.page.keyboard.press(key)
  await keys.isOn('button', '知道了')
  await p.page.keyboard.press('Escape')
  await keys.isOn('button', '小字')

  await p.go('report/case?id=' + (await caseWithPictures(owner.token)))
  await p.settled()
  await keys.press('看大图')
  await keys.isOn('dialog', '大图')
  assert.deepEqual(await findBarriers(p.page), [])
  await keys.press('关闭大图')
  await keys.isOn('button', '看大图')
})
