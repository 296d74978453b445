// Every field of a long dialog outlasts F5, except those that identify a person.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pressCaseButton } from '../county/steps.mjs'
import { thisYear } from '../dates.mjs'
import { chooseForMoney } from './cash.mjs'
import { deskOf } from './desk.mjs'
import { choose, chooseInWorks } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { makeEstate } from './tasks.mjs'

const at = deskOf('street')
const token = await logIn('street')
const estate = await makeEstate(token, '刷新')
const project =
  '/projects/' + (await call(token, 'POST', '/projects', { estate_id: estate.id, batch_year: thisYear })).id
const filed = { text: '楼上漏水', channel: 'call', estate_id: estate.id }
const complaint = '/complaints/' + (await call(token, 'POST', '/complaints', filed)).id
const FIELDS = ':is(input:not([type=file], [type=checkbox], [type=radio], [role=combobox]), textarea, select):enabled'

/** Changes every field, also those that an earlier one brings up. */
async function changeFields(dialog) {
  for (const summary of await dialog.locator('summary').all()) await summary.click()
  for (const more of await dialog.getByRole('button', { name: '增加一项' }).all()) await more.click()
  for (let i = 0; i < (await dialog.locator(FIELDS).count()); i++) {
    const field = dialog.locator(FIELDS).nth(i)
    const type = await field.evaluate((element) => element.type)
    if (type === 'select-one') await field.selectOption({ index: 1 })
    else if ((await field.getAttribute('placeholder'))?.includes('1-1-101'))
      await field.fill('1栋1单元').then(() => field.blur())
    else await field.fill(type === 'date' ? '2025-03-04' : String(11 + i))
    // The server's answer inserts two fields after this one.
    if ((await field.inputValue()) === 'maintenance_fund') await dialog.getByLabel('账面余额').waitFor()
  }
}

const readFields = (dialog) =>
  dialog
    .locator(FIELDS)
    .evaluateAll((all) => all.map((e) => `${e.labels[0]?.firstChild.textContent.trim()}=${e.value}`))

const ledger = '/funds/estate/' + estate.id
for (const [path, button, personal] of [
  ['/assessments/meetings', '登记联席会议', /参加的单位/],
  ['/assessments/visits', '登记督查'],
  [project, '改造内容和其他信息', /责任人|电话/],
  [project, '立项、批复和招标日期'],
  [project, '上传进度'],
  [complaint, '登记一次调解', /参加人/],
  [complaint, /^更正：/, /姓名|电话/],
  ['/estates/' + estate.id, '登记管理方式', /名称|主任|委员|成员/],
  [ledger, '登记认缴'],
  [ledger, '登记支出', /收款/],
  ['/funds', '发起筹资'],
]) {
  test(`${button} outlasts F5`, async () => {
    const { page, dialog, click } = await at('street', path)
    async function openForm() {
      if (path === ledger) {
        await choose(page, '新建', '收支')
        return chooseForMoney(page, '登记收支', button)
      }
      if (path === complaint && button instanceof RegExp) return pressCaseButton(page, '更正')
      if (path === project && button !== '上传进度') return chooseInWorks(page, button)
      return button === '登记管理方式' ? choose(page, '更多', button) : click(button)
    }
    await openForm()
    await dialog.waitFor()
    await changeFields(dialog)
    const wanted = (await readFields(dialog)).map((field) =>
      personal?.test(field) ? field.split('=')[0] + '=' : field,
    )
    await page.reload()
    await openForm()
    await dialog.getByText('已找回').waitFor()
    const last = wanted.length - 1
    await dialog.locator(FIELDS).nth(last).waitFor({ state: 'attached' })
    for (const list of await dialog.locator('select').all())
      await list.locator('option').nth(1).waitFor({ state: 'attached' })
    assert.deepEqual(await readFields(dialog), wanted)
    await click('放弃这些内容')
  })
}
