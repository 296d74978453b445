// A stored draft is written only when somebody changes it: a write voids a notice's review.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { call, logIn } from './staff.mjs'

async function copyClosed(token, list, method) {
  const { items } = await call(token, 'GET', list + '?status=closed')
  return call(token, 'POST', `/motions/${items.findLast((m) => m.method === method && !m.assembly_id).id}/copy`)
}

async function draftNotice(token) {
  const [estate] = (await call(token, 'GET', '/estates')).items
  const audience = { type: 'estate', id: estate.id }
  return call(token, 'POST', '/notices', { kind: 'announcement', audience, title: '清理楼道', body: '请勿堆放杂物。' })
}

const drafts = {
  motions: { make: (token) => copyClosed(token, '/motions', 'yes_no'), field: '标题', shows: '发布前核对' },
  assemblies: { make: (token) => copyClosed(token, '/assemblies', 'assembly'), field: '名称', shows: '发布前核对' },
  notices: { make: draftNotice, field: '标题', shows: '打印预览，发布后可以打印' },
}

for (const [kind, { make, field, shows }] of Object.entries(drafts)) {
  test(`a draft of ${kind} is saved when it is changed, and not when it is opened`, async (t) => {
    const token = await logIn('street')
    const { id } = await make(token)
    const path = `/${kind === 'notices' ? kind : 'motions'}/${id}`
    const { browser, page, seen } = await open({ width: 1366, height: 650 })
    t.after(async () => {
      await browser.close()
      await fetch(BASE + '/api/v1/staff' + path, { method: 'DELETE', headers: { Authorization: 'Bearer ' + token } })
    })
    const writes = () => seen.calls.filter((c) => c.startsWith('PUT '))
    await page.clock.install()
    await page.goto(`${BASE}/office/?demo=street`)
    await page.waitForURL(/#\/\w/)
    await page.goto(`${BASE}/office/#/${kind}/${id}/draft`)
    await page.getByText(shows).first().waitFor()
    await seen.settled()
    await page.clock.runFor(5000)
    await seen.settled()
    assert.deepEqual(writes(), [])
    assert.equal(await page.getByText('已保存').count(), 1)
    if (kind !== 'notices') assert.ok(seen.calls.includes(`GET /api/v1/staff${path}/preflight`))

    await page.getByLabel(field, { exact: true }).fill('修改后的标题')
    await page.clock.runFor(5000)
    await seen.settled()
    assert.equal(writes().length, 1)
    assert.equal((await call(token, 'GET', path)).title, '修改后的标题')
  })
}
