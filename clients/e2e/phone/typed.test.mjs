// Every character that a clerk types reaches the phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, office, openMotion, ownerBound, phone } from './world.mjs'

test('a notice keeps its numbers, with a table and without', async (t) => {
  const motion = await openMotion('willingness')
  const { openid } = await ownerBound(motion.id)
  const p = await phone(t, openid)
  const lines = ['每户补贴3*2*100元，2**3**4', '1~3栋、5~8栋', '3. 屋面', '- 5度 <b> [甲](乙)', 'W'.repeat(200)]
  for (const table of ['', '\n\n|楼层|金额|\n|-|-|\n|1~~3~~|`5`|']) {
    const notice = { kind: 'announcement', title: '补贴', audience: { type: 'estate', id: motion.estate_id } }
    const { id } = await ask('POST', '/staff/notices', { ...notice, body: lines.join('\n') + table }, await office())
    await ask('POST', `/staff/notices/${id}/publish`, {}, await office())
    for (const route of ['notice/detail?id=', 'text/index?notice=']) {
      await p.go(route + id)
      await p.sees('每户补贴')
      const shown = await p.page.locator('body').innerText()
      for (const line of [...lines, ...(table ? ['1~~3~~', '金额', '`5`'] : [])]) assert.ok(shown.includes(line), shown)
      assert.ok(await p.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
    }
    await ask('POST', `/staff/notices/${id}/withdraw`, { reason: '演练' }, await office())
  }
})
