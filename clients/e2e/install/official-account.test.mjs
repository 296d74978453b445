// A county in production with an official account: from a printed door code, through WeChat's log-in and the binding,
// to a counted ballot. GONGDI names a built program; GONGDI_SHOTS names a folder for pictures.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { launch, open } from '../browser.mjs'
import { totpOf } from '../totp.mjs'
import { workbookOf } from '../office/workbook.mjs'
import { scan } from './camera.mjs'
import { scanCheckCode } from '../phone/check-code.mjs'
import { startInternet } from './internet.mjs'

const HOST = 'gongdi.example.cn'
const SITE = `https://${HOST}`
const PASSWORD = 'Wen-Teng-2027'
const SPONSOR = '织金县住房和城乡建设局'
const FILING = '黔ICP备00000000号'
const [INSIDE, OUTSIDE] = ['192.0.2.7', '203.0.113.9']
const WECHAT = 'Mozilla/5.0 (Linux; Android 10) Mobile Safari/537.36 MicroMessenger/8.0.50'
const OWNERS = { 101: ['赵测试', '11010519491231002X'], 102: ['钱测试', '440524188001010014'] }

const root = mkdtempSync(join(tmpdir(), 'gongdi-official-'))
const targets = { [HOST]: '', 'api.weixin.qq.com': '', 'open.weixin.qq.com': '' }
const running = []
let internet, browser, setupLink, office, clerk, motion, printed

/** Starts the program with these settings alone, and returns the first address that it prints. */
async function start(program, args, env) {
  const child = spawn(program, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  running.push(child)
  let said = ''
  for await (const part of child.stdout.iterator({ destroyOnReturn: false })) {
    const found = (said += part).match(/(http\S+)\n/)
    if (found) return new URL(found[1])
  }
  throw new Error(`no address was printed: ${said}`)
}

before(async () => {
  const program = process.env.GONGDI ?? join(root, 'gongdi')
  if (!process.env.GONGDI)
    execFileSync('go', ['build', '-o', program, '.'], { cwd: new URL('../../..', import.meta.url) })
  internet = await startInternet(root, targets, ({ headers }) => (headers['user-agent'] === WECHAT ? OUTSIDE : INSIDE))
  setupLink = await start(program, ['serve'], {
    GONGDI_ENV: 'production',
    GONGDI_LISTEN: '127.0.0.1:0',
    GONGDI_LOG_LEVEL: 'error',
    GONGDI_DATA_KEY_CREATE: 'true',
    GONGDI_TRUSTED_PROXIES: '127.0.0.1',
    GONGDI_STAFF_NETWORKS: '192.0.2.0/24',
    GONGDI_ACCESS_LOG: join(root, 'access'),
    HTTPS_PROXY: internet.proxy,
    SSL_CERT_FILE: internet.certificate,
  })
  targets[HOST] = setupLink.origin
  const standin = await start(program, ['wechat-standin', '--listen', '127.0.0.1:0', '--push', setupLink.origin], {
    GONGDI_LOG_LEVEL: 'error',
    GONGDI_PUBLIC_URL: SITE,
    GONGDI_WEB_APPID: 'wx-official',
    GONGDI_WEB_SECRET: 'official-secret',
    GONGDI_WECHAT_APPID: 'wx-mini',
    GONGDI_WECHAT_SECRET: 'mini-secret',
  })
  targets['api.weixin.qq.com'] = targets['open.weixin.qq.com'] = standin.origin
  browser = launch()
  office = (await openBrowser({ width: 1366, height: 650 })).page
})

after(async () => {
  await (await browser)?.close()
  for (const child of running) if (child.kill()) await once(child, 'exit')
  internet?.close()
  rmSync(root, { recursive: true })
})

const openBrowser = (size, more) =>
  open(size, { proxy: { server: internet.proxy }, ignoreHTTPSErrors: true, ...more }, browser)

async function openWechat(person) {
  const phone = await openBrowser({ width: 390, height: 844 }, { userAgent: WECHAT, hasTouch: true })
  await phone.context.addCookies([{ name: 'standin_person', value: person, url: 'https://open.weixin.qq.com' }])
  return phone
}

async function ask(method, path, body, token, address = INSIDE) {
  const isForm = body instanceof FormData
  const headers = { 'X-Forwarded-For': address, Authorization: `Bearer ${token}` }
  if (!isForm) headers['Content-Type'] = 'application/json'
  const answer = await fetch(`${targets[HOST]}/api/v1${path}`, {
    method,
    headers,
    body: isForm ? body : JSON.stringify(body),
  })
  const content = Buffer.from(await answer.arrayBuffer())
  assert.ok(answer.ok, `${method} ${path}: ${answer.status} ${content}`)
  return answer.headers.get('Content-Type')?.includes('json') ? JSON.parse(content) : content
}

async function logInFirst(username) {
  const { token } = await ask('POST', '/staff/session', { username, password: PASSWORD })
  await ask('PUT', '/staff/password', { old_password: PASSWORD, new_password: `${PASSWORD}!` }, token)
  return token
}

const click = (page, name, role = 'button') => page.getByRole(role, { name, exact: true }).first().click()
const button = (page, words) => page.locator('uni-button:visible:not(.off)').filter({ hasText: words }).first()
const sees = (page, words) => page.getByText(words).filter({ visible: true }).first().waitFor()
const shoot = (page, name) =>
  process.env.GONGDI_SHOTS && page.screenshot({ path: join(process.env.GONGDI_SHOTS, `${name}.png`), fullPage: true })
const tokenOf = (page) => page.evaluate(() => JSON.parse(localStorage.getItem('gongdi.token')))

async function logIn(page, username, password) {
  await page.getByLabel('用户名').fill(username)
  await page.getByLabel('密码').fill(password)
  await click(page, '登录')
}

async function bindAndVote(page, room) {
  await button(page, '去投票').tap()
  await button(page, room).tap()
  await sees(page, '身份证最后6位')
  await shoot(page, 'phone-bind')
  assert.equal(await page.getByText(/微信手机号|演示/).count(), 0)
  const [name, number] = OWNERS[room]
  await page.locator('input:visible').first().fill(name)
  await page.locator('input:visible').last().fill(number.slice(-6))
  await button(page, '同意条款，核对').tap()
  await button(page, /^\s*同意(?!条款)/).tap()
  assert.equal(await page.getByText('请孩子帮我投').count(), 0)
  await button(page, '提交：同意').tap()
  await sees(page, '投好了')
}

test('the setup takes the sponsor and the official account', async () => {
  const fill = async (fields, within = office) => {
    for (const [label, value] of Object.entries(fields)) await within.getByLabel(label).fill(value)
  }
  await office.goto(`${SITE}/office/${setupLink.hash}`)
  await fill({
    '县（区）名称': '织金县',
    县级行政区划代码: '520524',
    '街道（乡镇）名称': '文腾街道',
    街道代码: '520524002',
  })
  await fill({ 主办单位: SPONSOR })
  await shoot(office, 'setup-area')
  await click(office, '下一步')
  for (const [title, username] of Object.entries({ 系统管理员: 'boss', 工作人员一: 'first', 工作人员二: 'second' })) {
    const account = office.getByRole('group', { name: title })
    await fill({ 姓名: '测试', 用户名: username, 确认密码: PASSWORD }, account)
    await account.getByLabel(/^(初始)?密码/).fill(PASSWORD)
  }
  await click(office, '下一步')
  const passphrase = await office
    .getByText(/(\w{4}-){5}\w{4}/)
    .first()
    .textContent()
  await fill({ '最后 4 位': passphrase.match(/(?:\w{4}-){5}(\w{4})/)[1] })
  await click(office, '下一步')
  await fill({ AppID: 'wx-official', AppSecret: 'wrong', 居民访问地址: SITE, 域名校验文件名: 'MP_verify_Ab12.txt' })
  await click(office, '测试连接')
  await sees(office, '无法连接公众号')
  await fill({ AppSecret: 'official-secret' })
  await click(office, '测试连接')
  await sees(office, '连接正常')
  await shoot(office, 'setup-wechat')
  await click(office, '保存，下一步')
  await click(office, '以后再建，前往登录', 'link')
  await sees(office, `主办单位：${SPONSOR}`)
  assert.equal(await (await fetch(`${targets[HOST]}/MP_verify_Ab12.txt`)).text(), 'Ab12')
  for (const path of ['/MP_verify_other.txt', '/_standin/', '/_demo/logins'])
    assert.equal((await fetch(targets[HOST] + path)).status, 404, path)
})

test('the status page takes the filing number', async () => {
  await logIn(office, 'boss', PASSWORD)
  await sees(office, '公众号已连接')
  await click(office, '填写')
  await office.getByLabel('ICP 备案号').fill(FILING)
  await shoot(office, 'site-dialog')
  await click(office, '保存')
  await office.getByRole('link', { name: FILING }).waitFor()
  await office.getByRole('row', { name: /访问日志 正常/ }).waitFor()
  await shoot(office, 'status')
})

test('the self-check reports a log-in that does not come back, and then one that does', async () => {
  const address = await scanCheckCode(office)
  const fault = { method: 'POST', body: JSON.stringify({ path: '/sns/oauth2/access_token', errcode: 40029 }) }
  assert.ok((await fetch(`${targets['api.weixin.qq.com']}/_standin/faults`, fault)).ok)
  const { page } = await openWechat('tester')
  await page.goto(address, { waitUntil: 'commit' })
  await sees(page, '没有登录上')
  await sees(office, '没有登录成功')
  await click(page, '再试一次', 'link')
  await sees(page, '核对签名：通过')
  await button(page, '登录：未通过').tap()
  for (const words of ['登录：通过', '显示图片：通过', '网页版不发微信提醒', '网页版不用微信手机号'])
    await sees(office, words)
})

test('a printed door code leads through the log-in and the binding to a counted ballot', async () => {
  clerk = await logInFirst('first')
  const head = ['社区', '小区', '楼栋', '单元', '房号', '建筑面积', '产权人', '身份证号']
  const homes = Object.entries(OWNERS).map(([room, owner]) => [
    '城东社区',
    '试点小区',
    '1栋',
    '1单元',
    room,
    '80',
    ...owner,
  ])
  const form = new FormData()
  form.append('file', new Blob([workbookOf('', [head, ...homes]).buffer]), '名册.xlsx')
  await ask('POST', '/staff/roster-imports', form, clerk)
  const [estate] = (await ask('GET', '/staff/estates', undefined, clerk)).items
  const units = await ask('GET', `/staff/estates/${estate.id}/units`, undefined, clerk)
  const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString()
  const draft = {
    title: '试点小区改造',
    text: '是否同意改造',
    kind: 'ordinary',
    scope: { type: 'estate', id: estate.id },
  }
  motion = await ask('POST', '/staff/motions', { ...draft, opens_at: inHours(-0.1), closes_at: inHours(48) }, clerk)
  await ask('POST', `/staff/motions/${motion.id}/publish`, undefined, clerk)
  const card = await ask('GET', `/staff/codes/unit/${units.items[0].id}/card.pdf`, undefined, clerk)
  if (process.env.GONGDI_SHOTS) writeFileSync(join(process.env.GONGDI_SHOTS, 'card.pdf'), card)
  printed = scan(card)
  const ballots = await ask('POST', '/staff/sheets/print', { motion_ids: [motion.id] }, clerk)
  assert.equal(scan(ballots, '-r 144 -f 2 -x 800 -H 600'), `${SITE}/d/m:${motion.id}`)

  const { page, seen } = await openWechat('zhao')
  const atWechat = page.waitForRequest(/open\.weixin\.qq\.com.*scope=snsapi_base/)
  await page.goto(printed, { waitUntil: 'commit' })
  await atWechat
  await button(page, '去投票').waitFor()
  await sees(page, `主办单位：${SPONSOR}`)
  await shoot(page, 'phone-door')
  await bindAndVote(page, '101')
  const token = await tokenOf(page)
  assert.ok(!seen.outside.some((address) => address.includes(token)), 'the token is in no address')
  assert.deepEqual(
    seen.errors.filter((error) => error.startsWith('page:')),
    [],
  )
  await page.goto(SITE)
  await sees(page, FILING)
  await shoot(page, 'phone-home')
  await button(page, '我家').tap()
  await sees(page, '房主，已核对')
  assert.equal(await page.getByText(/微信提醒|请孩子|试一试/).count(), 0)
})

test('a replayed and a foreign state are refused', async () => {
  const [own, other] = [await openWechat('sun'), await openWechat('li')]
  const [atWechat, back] = [/open\.weixin/, /oauth\/callback\?/].map((address) => own.page.waitForRequest(address))
  await own.page.goto(printed, { waitUntil: 'commit' })
  await button(own.page, '去投票').waitFor()
  const token = await tokenOf(own.page)
  assert.equal((await other.page.goto((await back).url())).status(), 403)
  assert.equal((await own.page.goto((await atWechat).url())).status(), 403) // it gives the used state a fresh code
  await sees(own.page, '没有登录上')
  await shoot(own.page, 'phone-refused')
  await click(own.page, '再试一次', 'link')
  await button(own.page, '去投票').waitFor()
  assert.equal(await tokenOf(own.page), token)

  const begun = await fetch(`${targets[HOST]}/oauth/start`, { headers: { 'User-Agent': WECHAT }, redirect: 'manual' })
  assert.equal((await other.page.goto(begun.headers.get('Location'))).status(), 403)
  assert.deepEqual(await other.context.cookies(SITE), [])
  assert.equal(await tokenOf(other.page), null)
})

test('without a number button, her name alone leads to a poll, and the code leads back to her answer', async () => {
  const { title, text, opens_at, closes_at, scope } = motion
  const draft = { title, text, opens_at, closes_at, kind: 'willingness', scope: { type: 'estate', id: scope.id } }
  const poll = await ask('POST', '/staff/motions', { ...draft, door_list: true }, clerk)
  await ask('POST', `/staff/motions/${poll.id}/publish`, undefined, clerk)
  const { page } = await openWechat('zhou')
  await page.goto(`${SITE}/d/m:${poll.id}`, { waitUntil: 'commit' })
  for (const words of ['去投票', '1单元', '102']) await button(page, words).tap()
  await page.locator('input:visible').first().fill('周测试')
  for (const words of ['同意条款，去投票', /^\s*同意(?!条款)/]) await button(page, words).tap()
  // She leaves before the page has read her answer back, so the phone's cache still has the open question.
  await page.route(/\/answer\?(?!_method)/, (route) => route.abort())
  await button(page, '提交：同意').tap()
  await sees(page, '核对完，在首页的“消息”里看')
  await page.goto('about:blank')
  await page.unrouteAll()
  await page.goto(`${SITE}/d/m:${poll.id}`, { waitUntil: 'commit' })
  await sees(page, '您选了：同意')
  await ask('POST', `/staff/motions/${poll.id}/cancel`, { reason: '测试' }, clerk)
})

test('with a mini-program the printed code still works, and the unionid joins the identities', async () => {
  await click(office, '配置')
  await click(office, '小程序', 'radio')
  await office.getByLabel('AppID').fill('wx-mini')
  await office.getByLabel('AppSecret').fill('mini-secret')
  await shoot(office, 'wechat-dialog')
  await click(office, '测试连接并保存')
  await sees(office, '公众号、小程序已连接')
  const printCard = () => ask('GET', `/staff/codes/motion/${motion.id}/card.pdf`, undefined, clerk)
  assert.equal(scan(await printCard()), `${SITE}/d/m:${motion.id}`, 'before the release')
  await click(office, '发布状态')
  await click(office, '已发布', 'radio')
  await office.getByLabel('线上版本号').selectOption('其他')
  await click(office, '向微信核实并保存')
  await sees(office, '已发布，打印件使用小程序码')
  assert.equal(scan(await printCard()), `standin://pages/door/index?scene=m:${motion.id}`)
  const { page } = await openWechat('qian')
  await page.goto(printed, { waitUntil: 'commit' })
  await sees(page, '先用微信登录')
  await shoot(page, 'phone-consent')
  await click(page, '用微信登录', 'link')
  await click(page, '允许', 'link')
  await bindAndVote(page, '102')
  const order = { method: 'POST', body: JSON.stringify({ openid: 'qian' }) }
  const { code } = await (await fetch(`${targets['api.weixin.qq.com']}/_standin/codes`, order)).json()
  const { token } = await ask('POST', '/auth/wechat', { code }, '', OUTSIDE)
  assert.match((await ask('GET', '/me', undefined, token, OUTSIDE)).bindings[0].label, /102/)
})

test('both ballots are counted, and the access log holds neither choice nor code', async () => {
  for (const token of [clerk, await logInFirst('second')])
    await ask('PUT', `/staff/checklists/${motion.id}/enter_papers`, { done: true }, token) // no printed ballot came back
  await ask('POST', `/staff/motions/${motion.id}/close`, { reason: '全体业主已投票' }, clerk)
  const tally = await ask('GET', `/staff/motions/${motion.id}/tally`, undefined, clerk)
  assert.equal(tally.agree.heads, 2)
  const log = readdirSync(join(root, 'access'))
    .map((name) => readFileSync(join(root, 'access', name), 'utf8'))
    .join('')
  const ballots = log
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter((line) => line.route.includes('/ballots/') && line.method === 'PUT')
  assert.deepEqual(
    ballots.map((line) => [line.address, line.status, line.account_id.length]),
    Array(2).fill([OUTSIDE, 200, 26]),
  )
  assert.doesNotMatch(log, new RegExp(`agree|[?]|${motion.id}`))
})

test('a grid worker enrols a second factor in the office, and only then works outside', async () => {
  const admin = await ask('POST', '/staff/session', { username: 'boss', password: PASSWORD })
  const account = { username: 'walker', password: PASSWORD, name: '测试', role: 'grid', area: '520524002' }
  await ask('POST', '/staff/accounts', account, admin.token)
  await logInFirst('walker')
  const { page: outside } = await openWechat('walker')
  await outside.goto(`${SITE}/office/`)
  await logIn(outside, 'walker', `${PASSWORD}!`)
  await sees(outside, '请在单位的办公网络内使用')

  const { page } = await openBrowser({ width: 390, height: 844 })
  await page.goto(`${SITE}/office/`)
  await sees(page, FILING)
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390)
  await shoot(page, 'log-in')
  await logIn(page, 'walker', `${PASSWORD}!`)
  await click(page, '账号', 'link')
  await page.getByLabel('密码').fill(`${PASSWORD}!`)
  await click(page, '启用动态口令')
  const secret = new URL(await page.getByRole('link', { name: '直接添加' }).getAttribute('href')).searchParams.get(
    'secret',
  )
  await page.getByLabel('软件上的六位数字').fill(totpOf(secret))
  await shoot(page, 'grid-account')
  await click(page, '启用')
  await click(page, '已抄录')

  await click(outside, '登录')
  await outside.getByLabel('动态口令').fill(totpOf(secret, Date.now() + 30_000))
  await click(outside, '登录')
  await sees(outside, '尚未分配楼栋')
})
