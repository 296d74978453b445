// A collection in whole yuan passes its date. The clerk finds the task, and prints whom to ring.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import {
  base,
  clock,
  comeToWork,
  dialog,
  importEstates,
  inspect,
  openBoard,
  openTask,
  page,
  press,
  readPages,
} from './clerk.mjs'

const { fill } = await import('../office/tasks.mjs') // it reads BASE when it is loaded

async function printTable(picture) {
  await page.evaluate(() => (globalThis.print = () => {}))
  await press('打印此表', page)
  await page.emulateMedia({ media: 'print' })
  await savePicture(page, picture)
  await page.emulateMedia({ media: null })
  return readPages(await page.pdf({ format: 'A4' }), '-layout').join('')
}

test('the passed date is the task, and the printed list has the names and numbers that were opened', async () => {
  const [estate] = await importEstates(['东街01号院'], [101, 102, 201])
  await comeToWork()
  await page.goto(`${base}/office/#/funds/estate/${estate.id}?do=new_collection`)
  await fill(dialog, { 筹资事项: '屋面防水', 筹资方式: '总额按面积分摊' })
  await fill(dialog, { 筹资总额: '1000.45', 交款期限: clock.day(1) })
  await press('保存并预览')
  await dialog.getByText('不能带角、分').waitFor()
  await inspect(page, 'whole-yuan-form')
  await fill(dialog, { 筹资总额: '1000' })
  await press('保存并预览')
  await press('发布', page)
  await press('发布')
  await page.getByRole('form', { name: '登记交款' }).waitFor()

  await clock.passDays(2, page)
  await comeToWork()
  await inspect(page, 'late-collection-task')
  await openTask('筹资已过期限，待催缴或结束')
  await page.getByText('已过交款期限，还有 3 户共 1,000 元没有入账').waitFor()
  await inspect(page, 'late-collection')
  await press('未交齐 3', page)
  assert.match(await printTable('late-collection-doors'), /1栋1单元101334\.00334\.001栋1单元102333\.00/)

  await page.getByLabel('查看目的').selectOption('联系出资事宜')
  await page.getByText('孙测试 19901001201').waitFor()
  assert.match(await printTable('late-collection-names'), /101赵测试19901001101334\.00.*201孙测试19901001201333\.00/)
  await page.getByLabel('查看目的').selectOption('')
  assert.doesNotMatch(await printTable('late-collection-closed'), /测试|1990/)

  await openBoard()
  await page.getByRole('link', { name: '交款已过期限' }).waitFor()
  await inspect(page, 'late-collection-board')
})
