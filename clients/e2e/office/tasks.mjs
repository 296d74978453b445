// What the tests of single tasks share: an estate of their own, files, and a look at the screen.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { findViolations } from '../axe.mjs'
import { BASE } from '../browser.mjs'
import { ask, bind, denyNamesakes, makePerson } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { call } from './staff.mjs'

const { unzipSync } = createRequire(new URL('../../office/', import.meta.url))('fflate')

export const PICTURE = {
  name: '材料.png',
  mimeType: 'image/png',
  buffer: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAQAAAC1HAwCAAAAC0lEQVR42mNk+A8AAQUBAScY42YAAAAASUVORK5CYII=',
    'base64',
  ),
}
export { today } from '../dates.mjs'
export const inDays = (n) => new Date(Date.now() + n * 86_400_000).toISOString()

/** Imports an estate of two stairwells with three floors of two homes each, unless other rooms are given. */
export async function makeEstate(
  token,
  prefix,
  { floors = true, phones, buildings = ['1栋'], rooms = [101, 102, 201, 202, 301, 302] } = {},
) {
  const name = `${prefix}${Date.now() % 1_000_000}小区`
  const stairwells = buildings.flatMap((building) => ['1单元', '2单元'].map((unit) => [building, unit]))
  const rows = stairwells.flatMap(([building, unit]) =>
    rooms.map((room) =>
      [
        name,
        '临江社区',
        building,
        unit,
        floors ? Math.floor(room / 100) : '',
        room,
        '住宅',
        80,
        '测试甲、测试乙',
        1995,
      ].join(),
    ),
  )
  const body = new FormData()
  const heading = '小区,社区,楼栋,单元,楼层,房号,用途,面积,产权人,建成年份'
  const lines = phones ? [heading + ',电话', ...rows.map((row, i) => [row, phones[i]].join())] : [heading, ...rows]
  body.append('file', new Blob([lines.join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + token }
  const answer = await fetch(BASE + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  assert.equal(answer.status, 201, await answer.clone().text())
  const [{ id }] = (await answer.json()).estates
  await denyNamesakes(id, token)
  const { items: units } = await call(token, 'GET', `/estates/${id}/units`)
  const { items: homes } = await call(token, 'GET', '/properties?estate_id=' + id)
  return { id, name, units, homes }
}

/** Has the owners of a stairwell pass a motion, and returns its id. */
export async function passMotion(token, unit, homes, kind, subject) {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(1) }
  const draft = { scope: { type: 'unit', id: unit.id }, kind, subject, title: '维修资金', text: '是否同意？', ...time }
  const { id } = await call(token, 'POST', '/motions', draft)
  for (const home of homes) home.owner ??= await bind(makePerson(), home.id, 'owner', '测试甲')
  await call(token, 'POST', `/motions/${id}/publish`)
  for (const { owner } of homes) {
    const [{ voter_id }] = (await ask('GET', '/motions/' + id, undefined, owner)).my_ballots
    await ask('PUT', `/motions/${id}/ballots/${voter_id}`, { choice: 'agree' }, owner)
  }
  await call(token, 'POST', `/motions/${id}/close`, { reason: '全部投完' })
  return id
}

/** Presses a button and returns the text of the PDF, workbook or table that it saves. */
export async function download(page, name) {
  const button = page.getByRole('button', { name, exact: true })
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()])
  const path = await file.path()
  if (file.suggestedFilename().endsWith('.pdf')) return execFileSync('pdftotext', ['-layout', path, '-']).toString()
  if (!file.suggestedFilename().endsWith('.xlsx')) return readFileSync(path, 'utf8')
  return Buffer.concat(Object.values(unzipSync(readFileSync(path)))).toString()
}

/** Presses a link to a stored file and checks that a picture opens. */
export async function openPicture(page, button) {
  const [tab] = await Promise.all([page.context().waitForEvent('page'), button.click()])
  await tab.waitForFunction(() => globalThis.document.images[0]?.naturalWidth > 0)
  await tab.close()
}

/** Fills fields by their labels; the value of a list is the text of its option, or a part of it. */
export async function fill(form, values) {
  for (const [label, value] of Object.entries(values)) {
    const field = form.getByLabel(label).last()
    const type = await field.evaluate((element) => element.type ?? element.getAttribute('role'))
    if (type === 'file') await field.setInputFiles(value)
    else if (type === 'radiogroup') await field.getByRole('radio', { name: value }).click()
    else if (type === 'checkbox') await field.setChecked(value)
    else if (type !== 'select-one') await field.fill(value)
    else {
      const option = field.locator('option', { hasText: value }).first()
      await field.selectOption({ index: await option.evaluate((element) => element.index) })
    }
  }
}

/** Opens 更多设置 on a lift plan's form, unless it is open. */
export async function openMoreTerms(page) {
  const fold = page.getByRole('button', { name: /^更多设置/ })
  if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.click()
}

/** Posts the sealed result whose page is open. */
export async function postResult(page) {
  await page.getByRole('button', { name: '公示结果' }).click()
  await page.getByRole('dialog').getByRole('button', { name: '公示', exact: true }).click()
  await page.getByRole('link', { name: '查看结果公示' }).waitFor()
}

/** Makes the open notice a publicity of that subject. */
export async function choosePublicity(page, subject) {
  await page.getByRole('radio', { name: '公示', exact: true }).click()
  await fill(page, { 公示事项: subject })
}

/** Types times of a day, such as 2027-03-02, into the fields of those labels. */
export async function fillTimes(form, day, times) {
  for (const [label, time] of Object.entries(times)) {
    await form.getByLabel(label, { exact: true }).fill(`${day}T${time}`)
  }
}

/** Checks a screen in the middle of a task: it must pass axe and fit the window. */
export async function inspect(page, name) {
  await savePicture(page, `task-${name}`, { fullPage: !(await page.getByRole('dialog').count()) })
  const violations = await findViolations(page)
  assert.deepEqual(
    violations.map((v) => `${v.id}: ${v.nodes.map((node) => node.target).join(' | ')}`),
    [],
  )
  assert.ok(await page.evaluate(() => globalThis.document.documentElement.scrollWidth <= globalThis.innerWidth))
}
