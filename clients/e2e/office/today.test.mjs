import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('estates with the same next step are one row, which opens to all of them', async () => {
  const token = await logIn('street')
  const findings = [{ aspect: 'worn', answer: 'yes', words: '外墙脱落' }]
  const names = []
  for (const prefix of ['待办甲', '待办乙', '待办丙', '待办丁', '待办戊']) {
    const { id, name } = await makeEstate(token, prefix)
    await call(token, 'PUT', `/estates/${id}/findings`, { findings })
    names.push(name)
  }
  const { page, dialog, click } = await at('street', '/today')
  const group = page.getByRole('region', { name: '小区改造' })
  const { count } = (await call(token, 'GET', '/todo')).items.find((job) => job.code === 'next_steps')
  await group.getByRole('heading', { name: `${count} 项` }).waitFor()
  assert.equal(await group.getByRole('link', { name: '去办理：摸底排查' }).count(), 0)
  await inspect(page, 'today')

  await click('展开：摸底排查')
  for (const name of names) await group.getByRole('row', { name }).getByRole('link').waitFor()
  await inspect(page, 'today-open')
  await group.getByRole('row', { name: names[0] }).getByRole('link').click()
  await dialog.getByLabel('排查依据').waitFor()
})
