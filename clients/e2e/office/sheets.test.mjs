// A clerk's own workbook: a sheet for each estate, a column that it lacks, and areas without a source.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { workbookOfSheets } from './workbook.mjs'

const at = deskOf('street')
const sheet = (owner) => [
  ['房号', '面积', '产权人'],
  ...['甲', '乙', '丙'].map((name, i) => [`10${i + 1}`, `8${i}`, owner + name]),
]
async function look(page, name) {
  if (!process.env.GONGDI_PICTURES) return
  await page.screenshot({ path: new URL(`../pictures/sheets-${name}.png`, import.meta.url).pathname, fullPage: true })
}
async function upload(sheets) {
  const desk = await at('street', '/estates/import')
  await desk.page.locator('input[type=file]').setInputFiles(workbookOfSheets('名册.xlsx', sheets))
  return desk
}

async function storeBuildings() {
  const { page, click } = await upload({ '1栋': sheet('赵试'), '2栋': sheet('钱试') })
  await page.getByLabel('这份名册是哪个小区的').fill('粮试小区')
  await look(page, 'buildings')
  await click('照这样再核对')
  await page.getByLabel('粮试小区属于哪个社区').selectOption('临江社区')
  await click('照这样再核对')
  await page.getByText('没有发现错误').waitFor()
  await click('存入 6 户')
  await page.getByText('已保存 6 户').waitFor()
}

async function storeEstates() {
  const { page, click } = await upload({
    锦试江南: sheet('孙试'),
    粮试家属院: [
      ['楼栋', '房号', '产权人'],
      ...['甲', '乙', '丙'].map((name, i) => ['3', `10${i + 1}`, '李试' + name]),
    ],
    Sheet3: sheet('周试'),
  })
  const field = (name) => page.getByLabel(`工作表“${name}”是哪个小区的`)
  assert.equal(await field('锦试江南').inputValue(), '锦试江南')
  assert.equal(await field('粮试家属院').inputValue(), '粮试小区')
  assert.equal(await field('Sheet3').inputValue(), '')
  await look(page, 'proposed')
  await field('Sheet3').fill('供试社宿舍')
  await field('锦试江南').fill('锦试花园')
  await click('照这样再核对')
  await page.getByLabel('锦试花园属于哪个社区').waitFor()
  for (const select of await page.getByLabel(/属于哪个社区/).all()) await select.selectOption('临江社区')
  await click('照这样再核对')
  await page.getByText('新增 9 户').waitFor()
  const findings = page.getByRole('region', { name: '错误和提醒' }).locator('tbody tr')
  assert.equal(await findings.count(), 1)
  assert.match(await findings.innerText(), /粮试[^]*没有面积一列/)
  assert.equal(await page.getByText('面积来源').count(), 0)
  await look(page, 'checked')
  await click('存入 9 户，待补的以后补')
  await page.getByText('已保存 9 户').waitFor()
}

async function nameSource() {
  const token = await logIn('street')
  const [estate] = (await call(token, 'GET', '/estates?q=锦试花园')).items
  const { page, dialog, click, send } = await at('street', '/motions/new?estate=' + estate.id)
  await page.getByLabel('表决事项').selectOption('scheme')
  await page.getByText('3 套房屋的面积没有注明').waitFor()
  await click('注明面积来源')
  await dialog.getByLabel('这 3 套房屋的面积来自').selectOption('survey')
  await look(page, 'source')
  await send('保存')
  await page.getByText('面积没有注明').waitFor({ state: 'detached' })
  const { items } = await call(token, 'GET', '/properties?estate_id=' + estate.id)
  assert.deepEqual(
    items.map((home) => home.area_source),
    ['survey', 'survey', 'survey'],
  )
}

test('a clerk’s workbooks are stored as they are', async (t) => {
  await t.test('sheets that are buildings are asked for one estate', storeBuildings)
  await t.test('sheets’ names are proposed as estates, and a missing column is one finding', storeEstates)
  await t.test('an owners’ vote asks where the areas come from', nameSource)
})
