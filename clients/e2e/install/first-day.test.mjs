// The trial of docs/zh/trial.md: an empty folder, plain HTTP on the local network, and WeChat's two test accounts.
// GONGDI names a built program; GONGDI_SHOTS names a folder for pictures.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { launch, open } from '../browser.mjs'
import { choose } from '../office/menus.mjs'
import { startInternet } from './internet.mjs'

const require = createRequire(new URL('../../resident/', import.meta.url))
const Zip = require('adm-zip')
const HOST = '192.168.1.20:8080' // only a name for the proxy, which passes it to the local server
const SITE = `http://${HOST}`
const [APPID, PASSWORD] = ['wx0123456789abcdef', 'Wen-Teng-2027']

const root = mkdtempSync(join(tmpdir(), 'gongdi-first-day-'))
const program = process.env.GONGDI ?? join(root, 'gongdi')
const targets = { 'api.weixin.qq.com': '', 'open.weixin.qq.com': '' }
const running = []
let internet, browser, office, phone

/** Starts the program with these settings alone, and returns the first address that it prints. */
async function start(args, settings) {
  const env = { GONGDI_LOG_LEVEL: 'error', ...settings }
  const child = spawn(program, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  running.push(child)
  let said = ''
  for await (const part of child.stdout.iterator({ destroyOnReturn: false })) {
    const found = (said += part).match(/(http\S+)\n/)
    if (found) return new URL(found[1])
  }
  throw new Error(`no address was printed: ${said}`)
}

async function send({ url, method = 'POST', header, data }) {
  const { host, pathname, search } = new URL(url)
  const headers = { 'Content-Type': 'application/json', ...header }
  const answer = await fetch(targets[host] + pathname + search, { method, headers, body: JSON.stringify(data) })
  const text = await answer.text()
  return { statusCode: answer.status, header: Object.fromEntries(answer.headers), data: text && JSON.parse(text) }
}

const openBrowser = async (size, more) =>
  (await open(size, { proxy: { server: internet.proxy }, ignoreHTTPSErrors: true, ...more }, browser)).page
const click = (name, role = 'button') => office.getByRole(role, { name, exact: true }).click()
const sees = (words) => office.getByText(words).first().waitFor()
const shoot = (name) =>
  process.env.GONGDI_SHOTS && office.screenshot({ path: join(process.env.GONGDI_SHOTS, `${name}.png`) })
async function fill(fields) {
  for (const [label, value] of Object.entries(fields)) await office.getByLabel(label).fill(value)
}

before(async () => {
  if (!process.env.GONGDI)
    execFileSync('go', ['build', '-o', program, '.'], { cwd: new URL('../../..', import.meta.url) })
  internet = await startInternet(root, targets, () => '192.0.2.7')
  const manual = readFileSync(new URL('../../../docs/zh/trial.md', import.meta.url), 'utf8')
  const [, setting, file] = manual.match(/echo "(.+)" > (\S+)/)
  // Windows PowerShell writes the file in UTF-16.
  writeFileSync(join(root, file), `\ufeff${setting.replace(HOST, '127.0.0.1:0')}\r\n`, 'utf16le')
  const link = await start(manual.match(/^ *\.\/gongdi (.+)/m)[1].split(' '), {
    HTTPS_PROXY: internet.proxy,
    SSL_CERT_FILE: internet.certificate,
  })
  targets[HOST] = link.origin
  const standin = await start(['wechat-standin', '--listen', '127.0.0.1:0', '--push', link.origin], {
    GONGDI_PUBLIC_URL: SITE,
    GONGDI_WEB_APPID: 'wx-official',
    GONGDI_WEB_SECRET: 'official-secret',
    GONGDI_WECHAT_APPID: APPID,
    GONGDI_WECHAT_SECRET: 'mini-secret',
  })
  targets['api.weixin.qq.com'] = targets['open.weixin.qq.com'] = standin.origin
  const data = {
    code: link.hash.split('=')[1],
    area: { county_code: '520524', county_name: '织金县', street_code: '520524002', street_name: '文腾街道' },
    accounts: ['boss', 'first', 'second'].map((username) => ({ name: '测试', username, password: PASSWORD })),
    backup: { folder: join(root, 'backups'), passphrase: PASSWORD },
  }
  assert.equal((await send({ url: `${SITE}/api/v1/public/setup`, data })).statusCode, 204)
  browser = launch()
  office = await openBrowser({ width: 1366, height: 650 })
  await office.goto(`${SITE}/office/`)
  await fill({ 用户名: 'boss', 密码: PASSWORD })
  await click('登录')
})

after(async () => {
  await (await browser)?.close()
  for (const child of running) if (child.kill()) await once(child, 'exit')
  internet?.close()
  rmSync(root, { recursive: true })
})

test("the console's preview logs in before the release", async () => {
  await click('配置')
  await click('小程序', 'radio')
  await fill({ AppID: APPID, AppSecret: 'mini-secret' })
  await click('测试连接并保存')
  await sees('尚未发布：打印件不带码')
  await shoot('unreleased')
  await click('下载代码包')
  await click('正式发布', 'radio')
  await click('下载')
  await sees('正式发布须使用 HTTPS 和域名')
  await shoot('package-refused')
  await click('预览试用', 'radio')
  const [download] = await Promise.all([office.waitForEvent('download'), click('下载')])
  const project = join(root, 'project')
  new Zip(await download.path()).extractAllTo(project)

  const login = async () =>
    (await send({ url: 'https://api.weixin.qq.com/_standin/codes', data: { openid: 'zhao' } })).data.code
  const chosen = { login, debugging: true, version: 'develop' }
  phone = require('./test/wechat.cjs').start(project, { answer: (_, request) => send(request), chosen })
  phone.go('home/index')
  await phone.until('token', () => phone.stored.has('gongdi.token'))
  await phone.settled()
  assert.deepEqual(phone.faults, [])
})

test('the preview leads on to the self-check, and to a vote in the practice estate', async () => {
  await click('开始自检')
  await click('小程序开发版')
  await phone.tap('手机自检')
  await phone.sees('请输入自检码')
  phone.type((await office.locator('.digits').textContent()).replace(' ', ''))
  await phone.tap('开始自检')
  await sees('登录：通过')

  await choose(office, '更多', '微信审核说明')
  await click('生成说明')
  const text = await office.getByRole('dialog').getByRole('textbox').inputValue()
  await click('返回')
  phone.go('home/index')
  for (const [, button, ...typed] of text.matchAll(/“(.+?)”|姓名：(.+?)，身份证最后6位：(\d{6})/g)) {
    if (button) await phone.tap(button)
    else await phone.sees('身份证最后6位').then(() => typed.forEach((value, i) => phone.type(value, i)))
  }
  await phone.sees('这是练习')
  await phone.tap('同意')
  await phone.tap('提交：同意')
  await phone.sees('投好了')
  assert.deepEqual(phone.faults, [])
})

test('a test official account logs in without a domain or a certificate', async () => {
  await click('配置')
  await click('政务公众号', 'radio')
  await fill({ AppID: 'wx-official', AppSecret: 'official-secret', 居民访问地址: SITE })
  await click('测试连接并保存')
  await sees('公众号、小程序已连接')
  const page = await openBrowser({ width: 390, height: 844 }, { userAgent: 'Mobile MicroMessenger/8.0.50' })
  await page.context().addCookies([{ name: 'standin_person', value: 'zhao', url: 'https://open.weixin.qq.com' }])
  await page.goto(`${SITE}/phone/`, { waitUntil: 'commit' })
  await page.getByRole('link', { name: '用微信登录' }).click()
  const answered = page.waitForResponse((r) => r.url().includes('/api/v1/me') && r.status() === 200)
  await page.getByRole('link', { name: '允许' }).click()
  await answered
  assert.doesNotMatch(await page.evaluate(() => document.cookie), /token/)
})

test('the release is confirmed, and taken back', async () => {
  await click('发布状态')
  await click('已发布', 'radio')
  await office.getByLabel('线上版本号').selectOption({ index: 0 })
  await shoot('release')
  await click('向微信核实并保存')
  await sees('与本系统的代码包一致')
  await click('发布状态')
  await click('尚未发布', 'radio')
  await shoot('release-taken-back')
  await click('保存')
  await sees('仍使用公众号的二维码')
})

test("another installation's folder is a warning until it is taken over", async () => {
  const folder = join(root, 'used')
  const theirs = join(folder, 'gongdi-2026-10-01-020000.age')
  mkdirSync(folder)
  writeFileSync(theirs, 'a backup that this database has no record of')
  await sees('最近一次校验通过')
  await click('备份设置')
  await fill({ 备份目录: folder })
  await click('检测')
  await sees('这个目录属于另一套系统')
  await shoot('foreign-chosen')
  await office.getByRole('dialog').getByRole('button', { name: '保存' }).click()
  await sees('备份目录属于另一套系统')
  await sees(/installation-\w+\/gongdi-/)
  await shoot('foreign')
  await click('接管')
  await sees('另一套系统的 1 份备份')
  await office.getByLabel('本系统是正式使用的系统').check()
  await shoot('takeover')
  await click('确认接管')
  await office.getByText('备份目录属于另一套系统').waitFor({ state: 'hidden' })
  await sees('此处有其他系统的 1 份备份')
  assert.match(readFileSync(theirs, 'utf8'), /no record/)
})

test('a lost upload is a warning until its loss is accepted', async () => {
  const { data } = await send({ url: `${SITE}/api/v1/staff/session`, data: { username: 'first', password: PASSWORD } })
  const headers = { Authorization: `Bearer ${data.token}` }
  const passwords = { old_password: PASSWORD, new_password: `${PASSWORD}-2` }
  await send({ url: `${SITE}/api/v1/staff/password`, method: 'PUT', header: headers, data: passwords })
  const body = new FormData()
  body.append('file', new Blob([await office.screenshot()]), '照片.png')
  await office.getByRole('button', { name: '立即备份' }).waitFor()
  const uploaded = await fetch(`${targets[HOST]}/api/v1/staff/files`, { method: 'POST', body, headers })
  assert.equal(uploaded.status, 201)
  const { id } = await uploaded.json()
  const uploads = join(root, 'data/files')
  const stored = readdirSync(uploads, { recursive: true }).find((path) => path.endsWith(id))
  rmSync(join(uploads, stored))

  await click('立即备份')
  await sees('备份时发现部分文件或记录已丢失')
  await click('无法找回')
  await office.getByRole('dialog').getByText(id).waitFor()
  await shoot('loss')
  await click('不再警告')
  await sees(`已确认无法找回：${stored}`)
  await shoot('loss-accepted')
  assert.equal(await office.getByText('备份时发现').count(), 0)
  assert.equal(await office.getByRole('button', { name: '无法找回' }).count(), 0)
})
