// An owner signs for a lift whose running cost is unknown, and pays without retyping.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dayAhead } from '../dates.mjs'
import { makeEstate } from '../office/tasks.mjs'
import { asClerk, receive, residentOf } from './renewal-world.mjs'
import { ask, office, phone } from './world.mjs'

const account = { holder: '测试小区1栋1单元共管户', bank: '某某银行金沙支行', number: '6200-0000-0000-0000-019' }

const fitsOneLine = (element) =>
  element.scrollWidth <= element.clientWidth &&
  element.clientHeight < 2 * parseFloat(getComputedStyle(element).fontSize)

test('no yearly 0 is promised, and each part of a transfer copies with one tap', async (t) => {
  const { units, homes } = await makeEstate(await office(), '转账')
  const owner = await residentOf(homes[0].id)
  const terms = { title: '均摊', cost_fen: 30_000_000, sharing: { mode: 'equal' } }
  const plan = await asClerk('POST', '/lift-plans', { unit_id: units[0].id, ...terms })
  const ledger = `/ledger/account?purpose_type=lift&purpose_id=${plan.id}`
  const { waiting } = await asClerk('PUT', ledger, { account, due_on: dayAhead(20) })
  await ask('POST', `/staff/ledger/accounts/${waiting.id}/confirm`, undefined, await office('community'))

  const permissions = ['clipboard-read', 'clipboard-write']
  const p = await phone(t, owner.openid, { size: { width: 320, height: 667 }, permissions })
  await p.go('lift/share?id=' + plan.id)
  await p.sees('以后每年出多少，还没有估算')
  await p.go('lift/sign?id=' + plan.id)
  await p.sees('每年的运行费用尚未估算')
  await p.tap('看完了')
  await p.sees('多少还没有估算')
  await p.tap('我签字')
  await p.tap('提交')
  await p.closePanel()
  await p.sees('签好了')

  const [pledge] = (await ask('GET', '/pledges', undefined, owner.token)).items
  await receive(pledge.id, 100_050)
  const copies = {
    交给谁: account.holder,
    哪家银行: account.bank,
    账号: '6200000000000000019',
    转多少: '48999.50',
    转账时写上: pledge.remit_code,
  }
  for (const large of [false, true]) {
    await p.page.evaluate((value) => localStorage.setItem('gongdi.large', value), large)
    await p.revisit('lift/pay?id=' + pledge.id)
    for (const [name, text] of Object.entries(copies)) {
      await p.tap(name)
      await p.button(name).getByText('已复制').waitFor()
      assert.equal(await p.page.evaluate(() => navigator.clipboard.readText()), text)
    }
    assert.equal(await p.page.locator('.phone.large').count(), large ? 1 : 0)
    assert.ok(await p.page.getByText('6200 0000 0000 0000 019').evaluate(fitsOneLine))
  }
})
