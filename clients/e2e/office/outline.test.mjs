// An estate without a list begins from its buildings, asks willingness, and is filled in by a later list.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'

const at = deskOf('street')
const ZERO_AREA = /(?<![\d,.])0\.00(?!\d*\s*[%元])/

test('an estate begins from its buildings, and a later list fills in the same homes', async (t) => {
  const { page, dialog, click, send } = await at('street', '/estates/import')
  const see = (text) => page.getByText(text).first().waitFor()
  async function look(name) {
    if (process.env.GONGDI_PICTURES) {
      await page.screenshot({
        path: new URL(`../pictures/outline-${name}.png`, import.meta.url).pathname,
        fullPage: true,
      })
    }
    assert.doesNotMatch(await page.locator('body').innerText(), ZERO_AREA)
  }
  async function upload(...lines) {
    await at('street', '/estates/import')
    const text = ['小区,楼栋,单元,楼层,房号,登记面积,产权人', ...lines.map((line) => '无册苑,' + line)].join('\n')
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
  }

  await page.getByRole('link', { name: '没有名册，按楼栋建立' }).click()
  await page.getByLabel('小区名称').fill('无册苑')
  await page.getByLabel('属于哪个社区').selectOption({ index: 1 })
  await page.getByLabel('1栋的单元数').fill('1')
  await page.getByLabel('1栋的最高层').fill('2')
  await page.getByLabel('1栋每层的门牌').fill('01、02')
  await click('再加一栋')
  await page.getByLabel('2栋的最高层').fill('3')
  await page.getByLabel('2栋每层的门牌').fill('东户、东户')
  await click('生成房屋并核对')
  await see('2栋的门牌“东户”填了两次')
  await look('form')
  await page.getByLabel('2栋每层的门牌').fill('东户/西户')
  await page.reload()
  await see('已找回您上次填写的内容')
  await click('生成房屋并核对')
  await see('无册苑2栋1单元3楼西户')
  assert.equal(await page.getByText('没有填写').count(), 0)
  await look('preview')
  await click('存入 10 户，待补的以后补')
  await see('10 户 面积不明')
  const estate = page.url().split('/').pop()
  await look('estate')

  await page.getByRole('main').getByText('更多', { exact: true }).first().click()
  await page.locator('.entries.open').getByRole('link', { name: '征询意愿' }).click()
  await click('发布')
  await dialog.getByLabel('将要发布的内容').waitFor()
  await look('publish')
  await send('发布')
  t.after(async () => {
    const token = await logIn('street')
    const vote = (await call(token, 'GET', '/motions?page_size=200')).items.find(({ scope }) => scope.id === estate)
    await call(token, 'POST', `/motions/${vote.id}/cancel`, { reason: '演练' })
  })
  await page.getByRole('region', { name: '张贴公告' }).getByRole('button', { name: '打印征询表' }).click()
  const [file] = await Promise.all([page.waitForEvent('download'), click('生成 PDF')])
  const printed = execFileSync('pdftotext', [await file.path(), '-']).toString()
  assert.match(printed.replace(/\s/g, ''), /2栋1单元3楼西户/)
  assert.doesNotMatch(printed, ZERO_AREA)
  await look('vote')

  await upload('1,1,1,左,80,赵试', '2,1,,西户,85,钱试')
  await see('与按楼栋建立的房屋对不上')
  await see('等 3 户中的一户')
  await look('unmatched')
  await upload('1,1,1,1号,80,赵试', '2,1,3,西,85,钱试')
  await see('新增 0 户，变更 2 户')
  await look('filled')
  await click('存入 2 户')
  await see('已保存 2 户')
  const { items } = await call(await logIn('street'), 'GET', `/properties?estate_id=${estate}`)
  assert.deepEqual(
    items.map((home) => home.area_m2),
    [80, ...Array(8).fill(null), 85],
  )
})

test('a list with other doors replaces the outlined homes, and its preview names them', async () => {
  const token = await logIn('street')
  const buildings = [{ label: '1栋', units: 2, floors: 3, doors: '01、02' }]
  const outline = await call(token, 'POST', '/roster-imports/outline', {
    estate: '换号苑',
    community: '临江社区',
    buildings,
  })
  const { estates } = await call(token, 'POST', `/roster-imports/${outline.id}/apply`, {})
  const rows = [1, 2].flatMap((unit) =>
    [1, 2, 3, 4, 5, 6].map((door) => `换号苑,1,${unit},${Math.ceil(door / 2)}楼${door}号,66,换试`),
  )
  const { page, click } = await at('street', '/estates/import')
  const buffer = Buffer.from(['小区,楼栋,单元,房号,面积,产权人', ...rows].join('\n'))
  await page.locator('input[type=file]').setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer })
  await page.getByText('新增 8 户，变更 4 户，删除 8 户').waitFor()
  await page.getByRole('cell', { name: '换号苑1栋2单元302' }).waitFor()
  await page.getByLabel('确实要换，写明原因').fill('门牌以名册为准')
  if (process.env.GONGDI_PICTURES) {
    await page.screenshot({
      path: new URL('../pictures/outline-replace.png', import.meta.url).pathname,
      fullPage: true,
    })
  }
  await click('存入 12 户')
  await page.getByText('已保存 12 户').waitFor()
  assert.equal((await call(token, 'GET', `/properties?estate_id=${estates[0].id}`)).total, 12)
})
