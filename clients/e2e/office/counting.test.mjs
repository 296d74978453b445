// Counting day on an office PC: the box is opened after the deadline.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { BASE } from '../browser.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { inspect } from './tasks.mjs'
import { findStep, skipBatch } from './typing.mjs'

const PAPERS = 60
const open = deskOf('street', 'community')
const folder = mkdtempSync(join(tmpdir(), 'counting-'))
const room = (i) => `${1 + Math.floor(i / 6)}0${1 + (i % 6)}`
const question = (title, more) => ({ kind: 'ordinary', title, text: '全文见公示。', ...more })
const options = (name, letters) => [...letters].map((letter, i) => ({ code: 'o' + i, label: name + letter }))
let token, assembly, single

/** Publishes a vote that closes in a moment, and prints its papers. */
async function publish(kind, body) {
  const period = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 6000) }
  const vote = await call(token, 'POST', kind, { ...body, ...period })
  await call(token, 'POST', `${kind}/${vote.id}/publish`)
  const input = Buffer.from(await call(token, 'POST', '/sheets/print', { motion_ids: [vote.id] }))
  return { ...vote, path: '/motions/' + vote.id, input }
}

/** Scans a vote's first papers, and finds by the PDF's own text how far down the page some words stand. */
function scan(vote, count) {
  const pages = execFileSync('pdftotext', ['-bbox', '-', '-'], { input: vote.input, maxBuffer: 2 ** 26 })
    .toString()
    .split('<page ')
  const first = pages.findIndex((text) => text.includes('交回截止'))
  const range = ['-f', `${first}`, '-l', `${first + count - 1}`]
  execFileSync('pdftoppm', ['-jpeg', '-gray', '-r', '90', ...range, '-', join(folder, vote.id)], { input: vote.input })
  vote.files = readdirSync(folder)
    .filter((name) => name.startsWith(vote.id))
    .map((name) => join(folder, name))
  vote.depthOf = (words) => pages[first].match(new RegExp(`yMax="([\\d.]+)">[^<]*${words}`))[1] / 842
}

before(async () => {
  token = await logIn('street')
  const name = `计票${Date.now() % 1_000_000}小区`
  const rows = Array.from(
    { length: PAPERS },
    (_, i) => `${name},临江社区,1栋,1单元,${room(i)},80,测试${String.fromCharCode(0x6797 + i)}`,
  )
  const body = new FormData()
  body.append('file', new Blob([['小区,社区,楼栋,单元,房号,面积,产权人', ...rows].join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + token }
  const answer = await fetch(BASE + '/api/v1/staff/roster-imports', { method: 'POST', headers, body })
  const scope = { type: 'estate', id: (await answer.json()).estates[0].id }
  const motions = [
    question('议事规则'),
    question('管理规约'),
    question('选聘物业', { method: 'choose_one', options: options('物业公司', '甲乙丙') }),
    question('选举委员', {
      subject: 'committee',
      method: 'election',
      seats: 5,
      options: options('候选', '甲乙丙丁戊己庚'),
    }),
  ]
  assembly = await publish('/assemblies', { scope, title: '首次业主大会', motions })
  single = await publish('/motions', question('修缮屋面', { scope }))
  scan(assembly, PAPERS)
  scan(single, 3)
  await sleep(Math.max(0, Date.parse(single.closes_at) - Date.now()))
})
after(() => rmSync(folder, { recursive: true }))

async function at(role, address) {
  const desk = await open(role, address)
  await desk.page.setViewportSize({ width: 1366, height: 650 })
  return desk
}

async function turnFile(page, file, quarters) {
  const turned = await page.evaluate(
    async ([base64, turns]) => {
      const image = await globalThis.createImageBitmap(
        new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]),
      )
      const [width, height] = turns % 2 ? [image.height, image.width] : [image.width, image.height]
      const context = Object.assign(globalThis.document.createElement('canvas'), { width, height }).getContext('2d')
      context.translate(width / 2, height / 2)
      context.rotate((turns * Math.PI) / 2)
      context.drawImage(image, -image.width / 2, -image.height / 2)
      return context.canvas.toDataURL('image/jpeg').split(',')[1]
    },
    [readFileSync(file, 'base64'), quarters],
  )
  writeFileSync(file, turned, 'base64')
}

async function logBox(page, sheets) {
  const fields = { 收票地点: '门卫室', 这一批几张: `${sheets}`, 经手人一: '刘一', 经手人二: '陈二' }
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(label).fill(value)
  await page.getByRole('button', { name: '确认是截止前收到的' }).click()
}

const waitForPaper = (page, i) =>
  page.waitForFunction(
    (label) => {
      const find = (selector) => globalThis.document.querySelector(selector)
      return find('.home')?.textContent.includes(label) && find('.asked :focus') && find('svg.signature')
    },
    '单元' + room(i),
    { timeout: 90_000 },
  )

/** Asserts that these words of the scan, its signature, the question's boxes and the buttons need no scrolling. */
async function assertInView(page, vote, words) {
  const spots = [
    ...words.map((w) => ['.question image', vote.depthOf(w)]),
    ['.signature image', vote.depthOf('产权人签名')],
    ['.signature image', vote.depthOf('产权人签名') + 0.05],
    ['.asked :focus', 0.05],
    ['.asked :focus', 0.95],
    ['.desk .enter', 0.9],
  ]
  const hidden = await page.evaluate((all) => {
    const { document, scrollY } = globalThis
    return all.filter(([selector, depth]) => {
      const element = document.querySelector(selector)
      const { x, y, width, height } = element.getBoundingClientRect()
      return scrollY || !element.contains(document.elementFromPoint(x + width / 2, y + height * depth))
    })
  }, spots)
  assert.deepEqual(hidden, [])
}

/** Asserts that the scan is upright: the code's dark squares are at its top right. */
async function assertUpright(page) {
  const grey = await page.locator('.signature image').evaluate(async (element) => {
    const image = Object.assign(new globalThis.Image(), { src: element.href.baseVal })
    await image.decode()
    const context = new globalThis.OffscreenCanvas(595, 842).getContext('2d')
    context.drawImage(image, 0, 0, 595, 842)
    const greens = context.getImageData(465, 80, 60, 60).data.filter((_, i) => i % 4 === 1)
    return greens.reduce((sum, value) => sum + value) / greens.length
  })
  assert.ok(grey < 170, 'the page is not upright')
}

/** Halfway the page is reloaded, and the link `wayBack` leads on to the next picture. */
async function keyInPile(page, name, wayBack) {
  for (let i = 0; i < PAPERS; i++) {
    await waitForPaper(page, i)
    if (i === PAPERS / 2) {
      await page.reload()
      await page.getByRole('link', { name: wayBack }).click()
      await waitForPaper(page, i)
    }
    if (i < 3) await assertUpright(page)
    await assertInView(page, assembly, ['议事规则', '不同意'])
    await page.keyboard.type(`${i % 4 ? 1 : 2}12`)
    await assertInView(page, assembly, ['候选甲', '候选庚'])
    if (i === 1) await inspect(page, name)
    await page.keyboard.type('47\n')
  }
}

test('60 assembly papers are entered and checked by keyboard, without scrolling and across a reload', async () => {
  const clerk = await at('street', assembly.path)
  await turnFile(clerk.page, assembly.files[1], 2)
  await turnFile(clerk.page, assembly.files[2], 1)
  await clerk.page.getByRole('link', { name: '开箱计票' }).click()
  const batch = clerk.page.getByRole('form', { name: '收票登记' })
  await batch.waitFor()
  await inspect(clerk.page, 'counting-box')
  await logBox(clerk.page, PAPERS)
  await batch.waitFor({ state: 'detached' })
  await choose(clerk.page, '更多', '连同照片录入')
  await clerk.page.setInputFiles('input[type=file]', assembly.files)
  await keyInPile(clerk.page, 'counting-entry', `录入这 ${PAPERS / 2} 张`)
  await clerk.page.getByText(`${PAPERS} 张已全部处理`).waitFor()

  const { page } = await at('community', assembly.path + '?do=check_papers')
  await keyInPile(page, 'counting-check', `核对这 ${PAPERS / 2} 张`)
  await findStep(page, '同事核对').getByText(`已核对 ${PAPERS}/${PAPERS} 张`).waitFor()
  await call(token, 'POST', assembly.path + '/close', { reason: '计票完毕' })
  const { participating, agree } = await call(token, 'GET', `/motions/${assembly.motions[0].id}/tally`)
  assert.deepEqual([participating.heads, agree.heads], [PAPERS, PAPERS * 0.75])
})

test('papers that were entered and checked without a receipt say so, and are attached at once', async () => {
  const clerk = await at('street', single.path + '?do=enter_scans')
  const { page } = clerk
  await skipBatch(page, '录入截止后才交来的')
  for (const [i, keys] of ['1\n', '1\n', '45\n'].entries()) {
    if (i) await clerk.click('清空') // the same files, chosen again, go on where they were left
    await page.setInputFiles('input[type=file]', single.files)
    await waitForPaper(page, i)
    await assertInView(page, single, ['不同意'])
    await page.keyboard.type(keys)
    await page
      .getByRole('row', { name: room(i) })
      .getByText(i < 2 ? '缺少收票登记' : '逾期交回，不计入')
      .waitFor()
    if (i === 1) await inspect(page, 'counting-unlogged')
  }

  const checker = await at('community', single.path + '?do=check_papers')
  for (const i of [0, 1, 2]) {
    await waitForPaper(checker.page, i)
    if (i) await checker.page.getByText('已核对，但缺少收票登记，尚未计入').waitFor()
    if (i === 1) await inspect(checker.page, 'counting-single')
    await checker.page.keyboard.type(i < 2 ? '1\n' : '4\n')
  }
  await findStep(checker.page, '还不能出结果').waitFor()
  assert.equal((await call(token, 'GET', single.path + '/papers?unchecked=true')).total, 0)

  await at('street', single.path)
  await page.getByText('2 张纸质票在截止后录入，还没有对应的收票登记').waitFor()
  await inspect(page, 'counting-vote')
  await at('street', '/today')
  await page
    .getByRole('row', { name: /修缮屋面.*还没有对应的收票登记/ })
    .getByRole('link')
    .click()
  await page.getByRole('link', { name: '补办登记' }).click()
  await page.getByText('截止后录入的 2 张还没有计入').waitFor()
  await inspect(page, 'counting-mend')
  await choose(page, '更多', '收票登记') // where she can choose among the papers
  await page.getByRole('heading', { name: '新增登记' }).waitFor()
  await logBox(page, 2)
  await clerk.click('对应收票登记')
  await clerk.dialog.getByLabel(room(1)).waitFor()
  await inspect(page, 'counting-attach')
  await clerk.send('对应这 2 张')
  await page.getByRole('row', { name: '已计入 2 张' }).waitFor()
  await call(token, 'POST', single.path + '/close', { reason: '计票完毕' })
  assert.equal((await call(token, 'GET', single.path + '/tally')).agree.heads, 2)
})
