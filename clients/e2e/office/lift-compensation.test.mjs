// A clerk enters a home's 补偿协议, takes it back, and records that the sum was paid.
import { test } from 'node:test'
import { asClerk, receive, residentOf, sign } from '../phone/renewal-world.mjs'
import { office } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { download, fill, inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('a compensation is answered on paper and paid out from its row', async () => {
  const { units, homes } = await makeEstate(await office(), '补偿协议')
  const plan = await asClerk('POST', '/lift-plans', {
    unit_id: units[0].id,
    title: '均摊',
    cost_fen: 58_000_000,
    compensation_fen: 2_000_000,
    sharing: { mode: 'equal' },
    works: { place: '单元门北侧，离101的窗户3米' },
    households: [
      { property_id: homes[0].id, coefficient: 0, compensation_fen: 1_000_000 },
      { property_id: homes[1].id, coefficient: 0, compensation_fen: 1_000_000, occupied: true },
    ],
  })
  const { page } = await at('street', '/lifts/' + units[0].id)
  const row = page.getByRole('row', { name: /^(1 层 )?101/ })
  const dialog = page.getByRole('dialog')
  async function enterPaper() {
    await row.getByRole('button', { name: '补偿协议' }).click()
    await download(page, '打印本户的协议')
    await inspect(page, 'lift-compensation-form')
    await dialog.getByRole('button', { name: '登记', exact: true }).click()
    await row.getByText('已接受').waitFor()
  }
  await enterPaper()
  await inspect(page, 'lift-compensation-accepted')
  await row.getByRole('button', { name: '撤回登记' }).click()
  await dialog.getByRole('button', { name: '撤回登记' }).click()
  await row.getByText('没答复').waitFor()
  await enterPaper()

  await sign(plan, await residentOf(homes[2].id))
  const { items } = await asClerk('GET', `/pledges?purpose_type=lift&purpose_id=${plan.id}`)
  await receive(items[0].id, 5_000_000)
  await page.reload()
  await row.getByRole('button', { name: '登记已付' }).click()
  await fill(dialog, { 发票或者流水号: 'BC-1' })
  await inspect(page, 'lift-compensation-expense')
  await dialog.getByRole('button', { name: '登记', exact: true }).click()
  await row.getByText('已付 10,000').waitFor()
  await inspect(page, 'lift-compensation-paid')
})
