// The Chinese manual, and its pictures from a fresh demo. GONGDI_MANUAL=1 replaces those in docs/.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { BASE, open } from '../browser.mjs'
import { call, logIn } from '../office/staff.mjs'
import { makePerson, phone } from '../phone/world.mjs'
import { pathInManual } from '../pictures.mjs'

const forReadme = (name) =>
  new URL((process.env.GONGDI_MANUAL ? '../../../docs/pictures/' : '../pictures/manual/') + name, import.meta.url)
    .pathname

async function openConsole(t) {
  const desk = await open({ width: 1366, height: 650 })
  t.after(() => desk.browser.close())
  await desk.page.goto(`${BASE}/office/?demo=street`)
  await desk.page.waitForURL(/#\/today/)
  return desk
}

test('each screen that the manual shows opens without an error', async (t) => {
  const token = await logIn('street')
  const list = async (path) => (await call(token, 'GET', path)).items
  const running = (await list('/motions?status=open')).find((motion) => motion.kind !== 'willingness')
  const sealed = (await list('/motions?status=closed')).find((motion) => motion.kind !== 'willingness')
  const estate = (await list('/estates')).find(({ name }) => name === '临江花园')
  const [lift] = await list('/lift-plans')
  const [notice] = await list('/notices')
  const { page, seen } = await openConsole(t)
  const shoot = async (name, address) => {
    await page.goto(`${BASE}/office/#${address}`)
    await page.reload()
    await page.locator('main h1').waitFor()
    await seen.settled()
    await page.screenshot({ path: pathInManual(name) })
  }
  await shoot('estate', `/estates/${estate.id}`)
  await shoot('roster', '/estates/import')
  await shoot('vote', `/motions/${running.id}`)
  await shoot('papers', `/motions/${running.id}?do=enter_scans`)
  await shoot('result', `/motions/${sealed.id}`)
  await shoot('notices', `/notices/${notice.id}`)
  await shoot('complaints', '/complaints')
  await shoot('lift', `/lifts/${lift.unit_id}`)
  await shoot('funds', `/funds/lift/${lift.id}`)
  await shoot('board', '/estates')
  const sheet = Buffer.from(await call(token, 'GET', `/motions/${running.id}/poster.pdf`))
  execFileSync('pdftoppm', ['-png', '-singlefile', '-scale-to', '900', '-', forReadme('wall')], { input: sheet })
  await shoot('draft', `/motions/${(await call(token, 'POST', `/motions/${running.id}/copy`)).id}/draft`)
  assert.deepEqual(seen.errors, [])
})

test('the console leads to the manual, whose pictures load and whose leaflet is one page', async (t) => {
  const { page, context } = await openConsole(t)
  const [manual] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('link', { name: '使用手册' }).click(),
  ])
  await manual.getByRole('link', { name: '使用手册' }).click()
  await manual.getByRole('heading', { name: '导入业主名册' }).waitFor()
  await manual.waitForLoadState()
  const widths = await manual.locator('img').evaluateAll((images) => images.map((image) => image.naturalWidth))
  assert.deepEqual([...new Set(widths)], [1366])
  await manual.goto(`${BASE}/manual/zh/leaflet.md`)
  const leaflet = await manual.pdf({
    preferCSSPageSize: true,
    path: new URL('../pictures/leaflet.pdf', import.meta.url).pathname,
  })
  assert.match(execFileSync('pdfinfo', ['-'], { input: leaflet, encoding: 'utf8' }), /Pages:\s+1\n/)
})

test('the demo has what the README says', async (t) => {
  const colleague = await call('', 'POST', '/session', { username: 'demo-colleague', password: 'Gong-Di-2026' })
  const list = async (path) => (await call(colleague.token, 'GET', path)).items
  const sources = new Set((await list('/board')).flatMap((row) => row.bar?.source ?? []))
  assert.deepEqual([...sources].sort(), ['buildings', 'outside', 'survey', 'vote'])
  assert.match((await list('/todo')).map((job) => job.code).join(), /papers.*bindings/)

  const p = await phone(t, makePerson())
  await p.go('home/index')
  await p.page.getByText('试一试').click()
  await p.sees('去投票')
  await p.settled()
  await p.page.screenshot({ path: forReadme('phone.png') })
  await p.tap('换一位示例业主')
  await p.sees('请您家签出资协议')
})
