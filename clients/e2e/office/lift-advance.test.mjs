// Half of a lift's cost is paid before any works are recorded.
import { test } from 'node:test'
import { receive, sign } from '../phone/renewal-world.mjs'
import { passedLift } from '../phone/settled-lift.mjs'
import { ask } from '../phone/world.mjs'
import { bookOnly } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { fill, inspect } from './tasks.mjs'

const at = deskOf('street', 'community')

test('both clerks are warned of an advance, and the board and 今日待办 name it', async () => {
  const { plan, payers } = await passedLift()
  for (const payer of payers) {
    await sign(plan, payer)
    await receive((await ask('GET', '/pledges', undefined, payer.token)).items[0].id, payer.share)
  }
  const ledger = '/funds/lift/' + plan.id
  const { page, dialog, click, send } = await at('street', ledger)
  await click('登记支出')
  await fill(dialog, { 金额: '200000', 收款方: '某电梯公司', 发票或者流水号: '预付款', 支出用途: '预付款' })
  await dialog.getByRole('button', { name: '登记', exact: true }).click()
  await dialog.getByText('尚未登记开工').waitFor()
  await inspect(page, 'advance-warning')
  await dialog.getByLabel('已核实，仍然登记').check()
  await send('登记')

  const second = await at('community', ledger)
  await second.page.getByRole('row', { name: '尚未登记开工' }).waitFor()
  await inspect(second.page, 'advance-check')
  await bookOnly(second.page, '预付款')
  await at('street', '/lifts')
  await page.getByRole('row', { name: plan.unit }).getByText('已付款，未登记开工').waitFor()
  await inspect(page, 'advance-board')
  await at('street', '/today')
  await page.getByText('（已付款，未登记开工）').first().waitFor({ state: 'attached' })
  await inspect(page, 'advance-today')
})
