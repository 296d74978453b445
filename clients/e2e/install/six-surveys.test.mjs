// A new clerk asks six finished estates how satisfied they are, and prints the county's page. The clock moves.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { scan } from './camera.mjs'
import { asClerk, bar, bindOwner, clicks, clock, comeToWork, dialog, download, expectButtons } from './clerk.mjs'
import { importEstates, inspect, openBoard, openOwner, page, press, print } from './clerk.mjs'
import { readPages, upload, warnings } from './clerk.mjs'

const MOST_CLICKS = 26
const ROOMS = ['101', '201', '301', '401']
const GAS = '厨房外面的燃气管漏气'

// The first digit on each paper, door by door: 1 is 非常满意, 3 基本满意, 4 不满意 and 6 不清楚.
const PAPERS = {
  东街11号院: '12',
  东街12号院: '223',
  东街13号院: '13',
  东街14号院: '1122',
  东街15号院: '246',
  东街16号院: '233',
}
const NAMES = Object.keys(PAPERS)
const [WITH_ACCEPTED, WITH_DISSATISFIED, WITH_LATE] = NAMES

const findRow = (name, within = page) => within.getByRole('row', { name })

async function importFinished(names) {
  const estates = await importEstates(names, ROOMS)
  const acceptedOn = clock.day(-30)
  const rows = names.map((name) => [name + '改造', acceptedOn.slice(0, 4), name, acceptedOn].join())
  await upload('/project-imports', ['项目名称,批次年份,小区,验收日期', ...rows])
  return estates
}

/** Returns the page that the code on the first notice opens. */
async function publishAndPost() {
  await openBoard()
  await page.getByLabel('全选本页').check()
  await expectButtons('发起满意度调查 6')
  await press('发起满意度调查 6', bar)
  await dialog.getByText('这次改造总体').waitFor()
  await inspect(page, 'surveys-form')
  await press('下一步')
  await press('发布 6 个小区')
  const notices = await download('打印公告')
  const forms = await print('打印问卷')
  await inspect(page, 'surveys-published')
  await press('关闭')
  await press('已张贴 6', bar)
  await expectButtons()

  const findName = (text) => NAMES.find((name) => text.includes(name))
  assert.deepEqual(readPages(notices).map(findName), NAMES)
  assert.deepEqual(
    forms.map(findName),
    NAMES.flatMap((name) => ROOMS.map(() => name)),
  )
  return scan(notices, '-r 100').replace('standin://pages/', '')
}

async function follow(phone, ...buttons) {
  for (const words of buttons) {
    await phone.tap(words)
    await phone.settled()
  }
}

async function gradeAll(phone, grade) {
  for (let n = 1; n <= 5; n++) {
    await phone.sees(`第${n}题`)
    await phone.tap(new RegExp('^\\s*' + grade))
  }
  await phone.sees('第6题')
}

async function answerUnverified(t, code) {
  const phone = await openOwner(t, 'newcomer', 'surveys', { number: '19900000999' }) // the list has her old number
  await phone.go(code)
  await follow(phone, '找到您家', '1单元', '401', '允许', '是，并同意条款', '允许')
  await phone.page.locator('input:visible').first().fill('李测试')
  await phone.tap('去填问卷')
  await gradeAll(phone, '满意')
  await follow(phone, '这题不答', '交上去')
  await phone.reads('收到了，社区核对后计入', 'waiting')
  await phone.context.close()
}

async function answerDissatisfied(t) {
  const owner = await openOwner(t, 'owner', 'surveys')
  await owner.begin('去填', 'asked')
  await gradeAll(owner, '非常不满意')
  await owner.type(GAS)
  await follow(owner, '下一步：核对', '交上去')
  await owner.reads('问卷交好了', 'danger')
  await owner.context.close()
}

async function fileRemark() {
  await page.getByRole('link', { name: /^去办理：问卷留言可能有险情/ }).click()
  await findRow(/1栋1单元401 非常不满意/)
    .getByRole('button', { name: '转为反映' })
    .click()
  await page.getByRole('link', { name: /^已有反映/ }).click()
  await page.waitForURL(/complaints\/\w{26}$/)
  const filed = await asClerk('GET', '/complaints/' + page.url().split('/').pop())
  assert.deepEqual([filed.text, filed.danger, filed.estate, filed.place], [GAS, 'gas', WITH_DISSATISFIED, '1栋1单元'])
}

async function acceptAnswer() {
  await page.getByRole('link', { name: /^去办理：.*手机作答/ }).click()
  await page.getByText(WITH_ACCEPTED).first().waitFor()
  await press('计入这 1 户', page)
  await page.getByText('已计入 1 户').waitFor()
}

async function typePaper(room, digit) {
  await page.getByLabel('门牌', { exact: true }).and(page.locator(':focus')).waitFor()
  await page.keyboard.type(`${room}\n${digit}2222\n`)
  await page.getByRole('button', { name: '撤回1栋1单元' + room }).waitFor()
}

/** Types every estate's papers, and goes from one estate to the next, without the mouse. */
async function typePapers() {
  await findRow(NAMES[0]).waitFor()
  await inspect(page, 'surveys-running')
  await findRow(NAMES[0]).getByRole('link', { name: '录入问卷' }).click()
  for (const name of NAMES) {
    await page.getByRole('heading', { level: 1, name }).waitFor()
    for (const [i, digit] of [...PAPERS[name]].entries()) await typePaper(ROOMS[i], digit)
    if (name !== NAMES.at(-1)) await page.keyboard.press('PageDown')
  }
}

test('six estates go from asking to the county’s page in at most 26 clicks', async (t) => {
  const estates = await importFinished(NAMES)
  await bindOwner(
    'owner',
    estates.find(({ name }) => name === WITH_DISSATISFIED),
    '401',
  )
  await comeToWork()
  const code = await publishAndPost()
  assert.deepEqual([...warnings], [])
  await answerUnverified(t, code)
  await answerDissatisfied(t)

  await clock.passDays(1, page)
  await comeToWork()
  await fileRemark()

  await clock.passDays(9, page)
  await comeToWork()
  await page.getByRole('link', { name: /等 6 个小区的满意度调查/ }).waitFor()
  await inspect(page, 'surveys-today')
  await acceptAnswer()
  await openBoard()
  await typePapers()

  await clock.passDays(5, page)
  await comeToWork()
  await openBoard()
  await findRow(WITH_LATE).getByRole('link', { name: '调查待出结果' }).click()
  await typePaper('301', 2)
  await inspect(page, 'surveys-counting')
  await openBoard()
  await page.getByLabel('全选本页').check()
  await press('问卷出结果 6', bar)
  await dialog.getByText('已录入纸质 4 份').waitFor()
  await inspect(page, 'surveys-results')
  await press('出结果 6 个小区')
  await press('关闭')
  await press('取消选择', bar)
  await findRow(WITH_LATE).getByText('66.67%').waitFor()
  await press('更多', page.getByRole('main'))
  await inspect(page, 'surveys-closed')
  const pages = readPages(await download('打印满意度汇总表（全辖区）', page), '-raw')

  t.diagnostic(`${clicks} clicks`)
  assert.ok(clicks <= MOST_CLICKS, `${clicks} clicks`)
  assert.equal(pages.length, 1)
  // Homes, answers, entered by staff, the rate without and with 基本满意, and the dissatisfied.
  for (const row of [
    '东街11号院 4 3 3 100.00% 3/3户 100.00% 3/3户 0',
    '东街12号院 4 4 3 50.00% 2/4户 75.00% 3/4户 1',
    '东街13号院 4 3 3 66.67% 2/3户 100.00% 3/3户 0',
    '东街14号院 4 4 4 100.00% 4/4户 100.00% 4/4户 0',
    '东街15号院 4 3 3 50.00% 1/2户 50.00% 1/2户 1',
    '东街16号院 4 3 3 33.33% 1/3户 100.00% 3/3户 0',
    '合计 24 20 19 68.42% 13/19户 89.47% 17/19户 2',
  ])
    assert.ok(pages[0].includes(row.replaceAll(' ', '')), `${row} in ${pages[0]}`)
})

test('the page and the workbook are also made of the ticked estates', async () => {
  for (const name of NAMES.slice(0, 2)) await page.getByLabel('选择' + name).check()
  await press('打印', bar)
  await inspect(page, 'surveys-print')
  assert.match(readPages(await download('打印满意度汇总表', bar), '-raw')[0], /合计87671\.43%5\/7户/)
  await press('打印', bar)
  assert.ok((await download('下载满意度汇总表', bar)).includes('xl/workbook.xml'))
})

test('every estate that is left out is named, and a lost answer starts nothing twice', async () => {
  const [running, fresh] = await importFinished(['西街11号院', '西街12号院'])
  await importEstates(['西街13号院'], ROOMS)
  await asClerk('POST', `/estates/${running.id}/satisfaction-surveys`, { closes_at: clock.day(9) + 'T10:00:00Z' })
  await page.reload()
  await page.getByLabel('全选本页').check()
  await press('发起满意度调查 1', bar)
  await dialog.getByRole('button', { name: '下一步' }).dblclick()
  await findRow(running.name, dialog).getByText('已经发布，不重复发起').waitFor()
  await findRow('西街13号院', dialog).getByText('还没有登记验收').waitFor()
  for (const name of NAMES) await findRow(name, dialog).getByText('已经调查过').waitFor()
  const publish = dialog.getByRole('button', { name: '发布 1 个小区' })
  await publish.waitFor()
  await inspect(page, 'surveys-left-out')

  await page.route('**/satisfaction-surveys', (route) => route.fetch().then(() => route.abort()))
  await publish.click()
  await press('重试 1 个')
  await findRow(fresh.name, dialog).getByText('已经发布，不重复发起').waitFor()
  const { items } = await asClerk('GET', '/surveys')
  assert.deepEqual(items.map(({ audience }) => audience.label).sort(), [...NAMES, '西街11号院', '西街12号院'])
})
