// An owners' list is imported again after a sale and under other labels, and taken back.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'

const at = deskOf('street')

async function preview(estate, ...lines) {
  const desk = await at('street', '/estates/import')
  const text = ['小区,楼栋,房号,登记面积,产权人', ...lines.map((line) => `${estate},${line}`)].join('\n')
  await desk.page
    .locator('input[type=file]')
    .setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
  return desk
}

test('a later list keeps a sale, renumbers instead of adding, and is taken back', async () => {
  const first = ['1,101,80,赵试', '1,102,81,钱试', '1,103,79,冯试', '1,5011,82,孙试', '2,101,83,李试', '2,102,84,周试']
  const { page, dialog, click, send } = await preview('重导苑', ...first)
  const see = (text) => page.getByText(text).first().waitFor()
  const rename = async (words) => {
    await click(words)
    await dialog.getByLabel('理由').fill('按门牌核对')
    await click('查看影响')
    await send('确认')
    await page.getByRole('button', { name: words }).waitFor({ state: 'detached' })
  }
  await page.getByLabel('重导苑属于哪个社区').selectOption({ label: '暂不划入（社区账号看不到）' })
  await click('照这样再核对')
  await click('存入 6 户')
  await see('已保存 6 户')
  const token = await logIn('street')
  const estate = (await call(token, 'GET', '/estates')).items.find((e) => e.name === '重导苑')
  const homes = async () => (await call(token, 'GET', `/properties?estate_id=${estate.id}`)).items
  const sale = { owners: [{ name: '吴试' }], transferred_on: '2025-01-01', reason: '买卖' }
  await call(token, 'POST', `/properties/${(await homes())[0].id}/transfer`, sale)

  await preview('重导家园', ...first)
  await rename('给原小区改名')
  await preview('重导家园', first[0], '1,102,88,钱试', '1,501,82,孙试', '5,101,83,李试', '5,102,84,周试')
  await see('产权人：现为 吴*，表格里是 赵*')
  await rename('改原楼栋号')
  await rename('改原房号')
  await click('表格里没有 1')
  const [tab] = await Promise.all([page.waitForEvent('popup'), page.getByText('重导家园1栋103').click()])
  await tab.getByText('冯*').first().waitFor()
  await tab.close()
  await click('保留手工登记 1')
  await page.getByLabel('以表格为准').check()
  await see('新增 0 户，变更 2 户')
  await click('存入 5 户')
  await see('已保存 5 户')
  assert.equal((await homes()).length, 6)

  await at('street', '/estates/import')
  await page.getByRole('row', { name: /\d 演示账号 重导家园 0 2/ }).waitFor()
  await click('明细')
  await see('产权人：吴* → 赵*')
  await send('返回')
  await click('撤销')
  await dialog.getByLabel('撤销理由').fill('勾错了')
  await send('撤销')
  await see(/日已撤销/)
  assert.equal((await homes())[1].area_m2, 81)
})

test('the preview leads from a stored owner who is a tenant to the correction', async () => {
  const { page, click } = await preview('租住苑', '1,101,60,郑试', '1,102,61,吴租')
  await page.getByLabel('租住苑属于哪个社区').selectOption({ label: '暂不划入（社区账号看不到）' })
  await click('照这样再核对')
  await click('存入 2 户')
  await page.getByText('已保存 2 户').waitFor()

  await at('street', '/estates/import')
  const buffer = Buffer.from('小区,楼栋,房号,登记面积,姓名,身份,网格员\n租住苑,1,102,61,吴租,租户,李试')
  const upload = () =>
    page.locator('input[type=file]').setInputFiles({ name: '住户.csv', mimeType: 'text/csv', buffer })
  await upload()
  const row = page.getByRole('region', { name: '可能不是产权人' }).getByRole('row', { name: '租住苑1栋102 吴*' })
  const [tab] = await Promise.all([page.waitForEvent('popup'), row.getByRole('link').click()])
  const press = (name) => tab.getByRole('button', { name, exact: true }).click()
  await press('更正')
  await press('移除 吴*')
  await press('增加一位产权人')
  await tab.getByLabel('姓名', { exact: true }).fill('王试')
  await tab.getByLabel('更正依据').fill('不动产权证')
  await press('保存')
  await press('确认保存')
  await tab.getByRole('dialog').waitFor({ state: 'detached' })
  await tab.close()
  await upload()
  await page.getByText('与现有名册相比').waitFor()
  assert.equal(await row.count(), 0)
})

test('an organisation’s two homes are one head, and a lost character is pointed out', async () => {
  const { page, click } = await preview('同名苑', '1,101,70,金试县粮食局', '1,102,70,金试县粮食局', '1,103,70,吴试?')
  await page.getByLabel('同名苑属于哪个社区').selectOption({ label: '暂不划入（社区账号看不到）' })
  await click('照这样再核对')
  await page.getByText('导出时丢了生僻字').waitFor()
  const [stored] = await Promise.all([page.waitForResponse(/\/apply$/), click('存入 3 户')])
  assert.equal((await stored.json()).estates[0].heads, 2)
})
