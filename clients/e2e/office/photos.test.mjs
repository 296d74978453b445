// A clerk on a building site sends photos from a phone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { OURS } from '../calls.mjs'
import { thisYear } from '../dates.mjs'
import { drawPhoto, noteUploads } from '../phone/photos.mjs'
import { asClerk } from '../phone/renewal-world.mjs'
import { BASE, makePerson, office, phone } from '../phone/world.mjs'
import { makeEstate } from './tasks.mjs'

test('on a touch screen photos are shrunk, and a second try sends only the lost one', async (t) => {
  const estate = await makeEstate(await office(), '照片')
  const project = await asClerk('POST', '/projects', { estate_id: estate.id, batch_year: thisYear })
  const { page } = await phone(t, makePerson(), { size: { width: 1366, height: 650 }, serviceWorkers: 'block' })
  const photo = await drawPhoto(page, { width: 1800, height: 1350 })
  assert.ok(photo.buffer.length > 1e6)
  let sent = 0
  await page.route('**/staff/files', (r) =>
    ++sent === 2 ? r.fulfill({ ...OURS, status: 500, json: {} }) : r.continue(),
  )
  await noteUploads(page)
  await page.goto(`${BASE}/office/?demo=street#/projects/${project.id}`)
  await page.getByRole('button', { name: '上传进度' }).tap()
  const dialog = page.getByRole('dialog')
  const send = () => dialog.getByRole('button', { name: '上传', exact: true }).tap()
  await dialog.getByLabel('现场照片').setInputFiles([photo, photo])
  await send()
  await dialog.getByText('操作失败').waitFor()
  const [report] = await Promise.all([page.waitForResponse('**/reports'), send()])
  assert.ok(report.ok())
  assert.equal(report.request().postDataJSON().file_ids.length, 2)
  const sizes = await page.evaluate(() => window.uploads)
  assert.ok(sizes.length === 3 && Math.max(...sizes) < 1e6, String(sizes))
})
