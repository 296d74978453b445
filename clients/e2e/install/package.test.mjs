// From the .deb to a published vote: one command, then only the browser.
// GONGDI_DEB names a built package; without it deploy/release builds one. GONGDI_SHOTS names a folder for pictures.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { open } from '../browser.mjs'
import { thisYear } from '../dates.mjs'
import { choose, goTo, openSettings } from '../office/menus.mjs'
import { workbookOf } from '../office/workbook.mjs'
import { buildPackage } from './machine.mjs'

const PASSWORD = 'Wen-Teng-2027'
const NOBODY = 65534
const root = mkdtempSync(join(tmpdir(), 'gongdi-package-'))
let server, link, browser, page, seen, state, program, env, passphrase

const readPairs = (path) =>
  Object.fromEntries([...readFileSync(path, 'utf8').matchAll(/^(\w+)=(.*)$/gm)].map((line) => line.slice(1)))

/** Starts what the unit starts, as a user who can write its state folder alone, and returns the printed link. */
async function startUnit(unpacked) {
  const unit = readPairs(join(unpacked, 'usr/lib/systemd/system/gongdi.service'))
  const writable = `/var/lib/${unit.StateDirectory}`
  assert.equal(unit.WorkingDirectory, writable)
  state = join(unpacked, writable)
  mkdirSync(state, { recursive: true })
  const user = process.getuid() === 0 ? { uid: NOBODY, gid: NOBODY } : {}
  if (user.uid) chownSync(state, NOBODY, NOBODY)
  env = { GONGDI_LISTEN: '127.0.0.1:0', TMPDIR: join(root, 'missing') }
  for (const [name, value] of Object.entries(readPairs(join(unpacked, 'usr/share/gongdi/gongdi.env')))) {
    assert.ok(!value.includes('/') || value.includes(`${writable}/`), `${name} lies outside ${writable}`)
    env[name] = value.replace(writable, state)
  }
  assert.equal(env.GONGDI_ENV, 'production')
  const [path, ...args] = unit.ExecStart.split(' ')
  program = join(unpacked, path)
  server = spawn(program, args, { cwd: state, env, stdio: ['ignore', 'pipe', 'inherit'], ...user })
  let printed = ''
  for await (const part of server.stdout.iterator({ destroyOnReturn: false })) {
    const found = (printed += part).match(/(http\S+)\n/)
    if (found) return found[1]
  }
  throw new Error(`no link was printed: ${printed}`)
}

before(async () => {
  chmodSync(root, 0o755)
  const unpacked = join(root, 'unpacked')
  execFileSync('dpkg-deb', ['--extract', buildPackage(root), unpacked])
  for (const name of ['THIRD-PARTY-NOTICES.txt', 'docs/operate/operations.md']) {
    assert.ok(existsSync(join(unpacked, 'usr/share/doc/gongdi', name)), `${name} is in the package`)
  }
  link = await startUnit(unpacked)
  ;({ browser, page, seen } = await open({ width: 1366, height: 650 }))
})

after(async () => {
  await browser?.close()
  if (server?.kill()) assert.equal((await once(server, 'exit'))[0], 0)
  rmSync(root, { recursive: true })
})

let communityPassword
const click = (name, role = 'button') => page.getByRole(role, { name, exact: true }).first().click()
const shoot = (name) =>
  process.env.GONGDI_SHOTS && page.screenshot({ path: join(process.env.GONGDI_SHOTS, `${name}.png`) })

async function logIn(username, password = PASSWORD) {
  await page.getByLabel('用户名').fill(username)
  await page.getByLabel('密码').fill(password)
  await click('登录')
}

async function logInFirstTime(username, password) {
  await logIn(username, password)
  await page.getByLabel('现在的密码').fill(password)
  await page.getByLabel('新密码').fill(`${PASSWORD}!`)
  await click('修改密码')
}

test('the link leads through county, accounts, backup, WeChat and communities, once', async () => {
  await page.goto(link.split('#')[0])
  await page.getByText('系统尚未初始化').waitFor()
  await page.goto(link)
  await page.getByLabel('县（区）名称').fill('织金县')
  await page.getByLabel('县级行政区划代码').fill('520524')
  await page.getByLabel('街道（乡镇）名称').fill('文腾街道')
  await page.getByLabel('街道代码').fill('520523002')
  await page.keyboard.press('Enter')
  await page.getByText('街道代码应为 9 位数字').waitFor()
  await shoot('area')
  await page.getByLabel('街道代码').fill('520524002')
  await click('下一步')

  for (const [title, username] of Object.entries({ 系统管理员: 'boss', 工作人员一: 'first', 工作人员二: 'second' })) {
    const account = page.getByRole('group', { name: title })
    await account.getByLabel('姓名').fill('测试')
    await account.getByLabel('用户名').fill(username)
    for (const field of [/^(初始)?密码/, '确认密码']) await account.getByLabel(field).fill(PASSWORD)
  }
  await shoot('accounts')
  await click('下一步')

  await click('检测')
  await page.getByText('与数据在同一磁盘').waitFor()
  await page.getByLabel('最后 4 位').fill('0000')
  await click('下一步')
  await page.getByText('最后 4 位不一致').waitFor()
  const sheet = execFileSync('pdftotext', ['-', '-'], { input: await page.pdf({ format: 'A4' }), encoding: 'utf8' })
  assert.ok(sheet.includes('织金县文腾街道') && !sheet.includes('下一步'), `the sheet alone is printed: ${sheet}`)
  passphrase = sheet.match(/(\w{4}-){5}\w{4}/)[0]
  await page.getByLabel('最后 4 位').fill(passphrase.slice(-4))
  await shoot('backup')
  await click('下一步')

  await page.getByLabel('AppID').waitFor()
  await shoot('wechat')
  await click('跳过，下一步')

  await page.getByLabel('社区名称').fill('城东社区')
  await page.getByLabel('工作人员姓名').fill('测试')
  await page.getByLabel('用户名').fill('first')
  await click('建立社区和账号')
  await page.getByText('请换一个用户名').waitFor()
  await page.getByLabel('用户名').fill('east')
  await click('建立社区和账号')
  communityPassword = await page.locator('td.password').innerText()
  const slips = execFileSync('pdftotext', ['-', '-'], { input: await page.pdf({ format: 'A4' }), encoding: 'utf8' })
  assert.ok(slips.includes(communityPassword) && !slips.includes('系统初始化'), `the slips alone are printed: ${slips}`)
  await shoot('communities')
  await click('前往登录', 'link')
  await page.getByLabel('用户名').waitFor()
  await page.goto(link)
  await page.getByText('系统已完成初始化').waitFor()
  await click('前往登录', 'link')
})

test('the status page shows the first backup, and takes a holiday notice as a file', async () => {
  await logIn('boss')
  await page.getByRole('heading', { name: '系统状态' }).waitFor()
  await page.getByRole('row', { name: /每日自动 校验通过/ }).waitFor({ timeout: 120_000 })
  await click('立即备份')
  await page.getByRole('row', { name: /手动 校验通过/ }).waitFor({ timeout: 120_000 })
  const year = thisYear + 1
  const notice = JSON.stringify({ year, days: [{ name: '元旦', date: `${year}-01-01`, isOffDay: true }] })
  const file = { name: 'a.json', mimeType: 'text/plain', buffer: Buffer.from(notice) }
  async function previewChanges() {
    await click('导入')
    await page.setInputFiles('input[type=file]', file)
    await click('预览')
    return page.getByText('和现在的日历比').innerText()
  }
  // The program may know that year already, so the status line alone does not show that the file was stored.
  const unchanged = /增加 0 天，更正 0 天，去掉 0 天/
  assert.doesNotMatch(await previewChanges(), unchanged)
  await click('确认无误，保存')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.getByText(`已导入 ${year} 年安排`).waitFor()
  assert.match(await previewChanges(), unchanged)
  await click('确认无误，保存')
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await shoot('status')
  await click('备份设置')
  await click('更换备份口令')
  await shoot('passphrase')
  await click('返回')
  await page.getByText('增量备份：').waitFor()
  await click('备份设置')
  await page.getByRole('dialog').getByText('完整备份', { exact: true }).click()
  await click('保存')
  await page.getByText('完整备份：').waitFor()
  await click('退出')
})

test('a street’s clerk imports a list, and the community publishes a vote', async () => {
  await logInFirstTime('first', PASSWORD)
  await click('导入名册', 'link')
  const homes = ['101', '102', '201'].map((room, i) => ['试点小区', '1栋', '1单元', room, '80', `${'赵钱孙'[i]}测试`])
  const head = ['小区', '楼栋', '单元', '房号', '建筑面积', '产权人']
  await page.setInputFiles('input[type=file]', workbookOf('名册.xlsx', [head, ...homes]))
  await page.getByLabel('试点小区属于哪个社区').selectOption('城东社区')
  await click('照这样再核对')
  await click(/^存入 3 户/)
  await click('进入试点小区', 'link')
  await page.getByRole('heading', { name: '试点小区' }).waitFor()
  await click('退出')

  await logInFirstTime('east', communityPassword)
  await page.getByRole('link', { name: '进入试点小区' }).waitFor()
  await goTo(page, '小区')
  await page.getByRole('link', { name: '试点小区', exact: true }).click()
  await choose(page, '新建', '表决')
  await page.getByLabel('表决事项').selectOption('scheme')
  await openSettings(page)
  await page.getByLabel('票箱地点').fill('门卫室')
  await click('发布')
  await page.getByRole('dialog').getByRole('button', { name: '发布' }).click()
  await page.getByRole('heading', { name: '参与情况' }).waitFor()
  assert.deepEqual(
    seen.errors.filter((error) => error.startsWith('page:')),
    [],
  )
})

test('the printed passphrase restores the backup on an empty machine', () => {
  const folder = join(state, 'backups')
  const fresh = Object.entries(env).map(([name, value]) => [name, value.replace(state, join(root, 'fresh'))])
  const backup = join(
    folder,
    readdirSync(folder).find((name) => name.endsWith('.age')),
  )
  execFileSync(program, ['restore', '--rehearse', backup], { env: Object.fromEntries(fresh), input: passphrase })
  assert.deepEqual(readFileSync(join(root, 'fresh/data.key')), readFileSync(join(state, 'data.key')))
})
