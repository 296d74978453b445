// The main jobs behind a county's firewall: nginx with ModSecurity, the default OWASP rules and our exceptions.
// Every request passes it. The office's publishing is set up by API. GONGDI names a built program.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { dayAhead } from '../dates.mjs'
import { startFirewall } from './modsecurity.mjs'

const FIRST_PASSWORD = 'Wen-Teng-2027'
const PASSWORD = 'Wen-Teng; ls ../2028'
const GAS = '楼道里煤气味很重' // the default rules take it for a script
const EXCEPTIONS = new URL('../../../deploy/modsecurity.conf', import.meta.url).pathname

const root = mkdtempSync(join(tmpdir(), 'gongdi-behind-'))
const running = []

/** Starts the program, and returns the first address that it prints. */
async function start(args, settings) {
  const env = { GONGDI_LOG_LEVEL: 'error', GONGDI_WECHAT_APPID: 'wx-test', GONGDI_WECHAT_SECRET: 'secret', ...settings }
  const child = spawn(process.env.GONGDI, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'inherit'] })
  running.push(child)
  let printed = ''
  for await (const part of child.stdout.iterator({ destroyOnReturn: false })) {
    const address = (printed += part).match(/(http\S+)\n/)?.[1]
    if (address) return new URL(address)
  }
  throw new Error('no address was printed: ' + printed)
}

const standin = await start(['wechat-standin', '--listen', '127.0.0.1:0'])
const setupLink = await start(['serve'], {
  GONGDI_LISTEN: '127.0.0.1:0',
  GONGDI_WECHAT_BASE_URL: standin.origin,
  GONGDI_ACCESS_LOG: join(root, 'access'),
})
const firewall = await startFirewall({ after }, setupLink.origin, [EXCEPTIONS])
process.env.BASE = firewall.address

// These read BASE when they are loaded.
const { open } = await import('../browser.mjs')
const { fill, inDays } = await import('../office/tasks.mjs')
const { workbookOf } = await import('../office/workbook.mjs')
const { drawPhoto } = await import('../phone/photos.mjs')
const { ask, phone } = await import('../phone/world.mjs')

const { browser, page } = await open({ width: 1366, height: 768 })
page.setDefaultTimeout(30_000)

after(async () => {
  await browser.close()
  for (const child of running) if (child.kill()) await once(child, 'exit')
  rmSync(root, { recursive: true })
})

let token, scope
const asClerk = (method, path, body) => ask(method, '/staff' + path, body, token)
const openPage = (path) => page.goto(`${firewall.address}/office/#${path}`)
const openOwner = (t) => phone(t, 'zhao', { number: '19900000101' })

function press(name) {
  const named = { name, exact: true }
  return page.getByRole('button', named).or(page.getByRole('link', named)).first().click()
}

async function publish(kind, draft) {
  const { id } = await asClerk('POST', '/' + kind, draft)
  await asClerk('POST', `/${kind}/${id}/publish`)
  return id
}

test('the default rules refuse PUT and ordinary Chinese, and pass _method', async (t) => {
  const { address } = await startFirewall(t, setupLink.origin)
  async function send(method, query, text) {
    const options = { method, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ text }) }
    const answer = await fetch(`${address}/api/v1/motions/m/ballots/v${query}`, options)
    return [answer.status, answer.headers.has('X-Gongdi')]
  }
  assert.deepEqual(await send('PUT', '', 'agree'), [403, false])
  assert.deepEqual(await send('POST', '?_method=PUT', 'agree'), [401, true])
  assert.deepEqual(await send('POST', '?_method=PUT', GAS), [403, false])
})

test('the audit log does not quote a blocked text', async (t) => {
  const { address, readAuditLog } = await startFirewall(t, setupLink.origin, [EXCEPTIONS])
  const body = JSON.stringify({ text: '电话19900000771<script>alert(1)</script>' })
  const options = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body }
  assert.equal((await fetch(address + '/api/v1/complaints?q=19900000771', options)).status, 403)
  await fetch(address + '/healthz') // nginx has one worker, which has then written the entry
  assert.match(readAuditLog(), /-Z--/)
  assert.doesNotMatch(readAuditLog(), /19900000771|script/)
})

test('the installation is set up, and a clerk changes her first password', async () => {
  await page.goto(firewall.address + setupLink.pathname + setupLink.hash)
  await fill(page, {
    '县（区）名称': '织金县',
    县级行政区划代码: '520524',
    '街道（乡镇）名称': '文腾街道',
    街道代码: '520524002',
  })
  await press('下一步')
  for (const [title, username] of Object.entries({ 系统管理员: 'boss', 工作人员一: 'first', 工作人员二: 'second' })) {
    const account = page.getByRole('group', { name: title })
    await fill(account, { 姓名: '测试', 用户名: username })
    for (const field of [/^(初始)?密码/, '确认密码']) await account.getByLabel(field).fill(FIRST_PASSWORD)
  }
  await press('下一步')
  await page.getByLabel('最后 4 位').waitFor()
  const [passphrase] = (await page.locator('body').textContent()).match(/(\w{4}-){5}\w{4}/)
  await fill(page, { '最后 4 位': passphrase.slice(-4) })
  await press('下一步')
  await press(/下一步$/)
  await press('以后再建，前往登录')
  await fill(page, { 用户名: 'first' })
  await page.getByLabel('密码', { exact: true }).fill(FIRST_PASSWORD)
  await press('登录')
  await fill(page, { 现在的密码: FIRST_PASSWORD, 新密码: PASSWORD })
  await press('修改密码')
  await page.getByText('导入名册').first().waitFor()
  token = (await ask('POST', '/staff/session', { username: 'first', password: PASSWORD })).token
})

test('a list of owners is imported', async () => {
  await press('导入名册')
  const head = '社区,小区,楼栋,单元,房号,建筑面积,产权人,联系电话'
  const homes = ['101', '102', '201'].map(
    (room, i) => `城东社区,试点小区,1栋,1单元,${room},80,${'赵钱孙'[i]}测试,19900000${room}`,
  )
  const rows = [head, ...homes].map((line) => line.split(','))
  await page.setInputFiles('input[type=file]', workbookOf('业主名册（2027）.xlsx', rows))
  await press(/^存入 3 户/)
  await press('进入试点小区')
  scope = { type: 'estate', id: (await asClerk('GET', '/estates')).items[0].id }
})

test('a notice is pasted from Word and published', async () => {
  await openPage('/notices/new?estate=' + scope.id)
  await page.getByLabel('标题', { exact: true }).fill('业主委员会选举的通知')
  const html = `<p class=MsoNormal><b>一、时间</b></p><p>详见 https://www.example.cn/a.html?id=1&amp;b=2</p>
    <table><tr><td>楼栋</td><td>时间</td></tr><tr><td>3栋--2单元#301</td><td>9:00-11:00</td></tr></table>`
  await page.getByLabel('正文').click()
  await page.getByLabel('正文').evaluate((editor, content) => {
    const clipboardData = new globalThis.DataTransfer()
    clipboardData.setData('text/html', content)
    editor.dispatchEvent(new globalThis.ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, html)
  await page.getByRole('img', { name: '打印预览，第 1 页' }).waitFor()
  await press('发布')
  await Promise.all([page.waitForEvent('download'), press('确认发布')])
  await page.waitForURL(/notices\/\w{26}$/)
  const notice = await asClerk('GET', '/notices/' + page.url().slice(-26))
  assert.equal(notice.status, 'published')
  assert.match(notice.body, /一、时间[^]*9:00-11:00/)
})

test('one home votes by phone, and another on paper', async (t) => {
  const time = { opens_at: inDays(-0.01), closes_at: inDays(7) }
  const id = await publish('motions', {
    scope,
    kind: 'willingness',
    title: '改造意愿',
    text: '是否同意改造？',
    ...time,
  })
  const owner = await openOwner(t)
  await owner.go('door/index?scene=m:' + id)
  await owner.tap('去投票')
  await owner.tap('1单元')
  await owner.settled()
  await owner.tap('101')
  await owner.button('允许').tap() // WeChat's panel for messages
  await owner.tap('是，并同意条款')
  await owner.tap('允许')
  await owner.tap(/^\s*同意/)
  await owner.tap('提交：同意')
  await owner.sees('投好了')

  await openPage(`/motions/${id}?do=enter_papers`)
  await page.locator('input.code:focus').waitFor()
  await Promise.all([page.waitForResponse('**/ballots/*'), page.keyboard.type('1-1-102\n1\n')])
  await asClerk('POST', `/motions/${id}/close`, { reason: '全部收齐' })
  assert.equal((await asClerk('GET', `/motions/${id}/tally`)).agree.heads, 2)
})

test('an owner pledges', async (t) => {
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 80_000, due_on: dayAhead(30) }
  const id = await publish('collections', { scope, ...terms })
  const owner = await openOwner(t)
  await owner.go('renewal/collection?id=' + id)
  await owner.tap('愿意出800元')
  await owner.sees('请到社区交')
  const { items } = await asClerk('GET', `/pledges?purpose_type=estate&purpose_id=${scope.id}`)
  assert.deepEqual(
    items.map((pledge) => pledge.amount_fen),
    [80_000],
  )
})

test('an owner complains with a photo', async (t) => {
  const owner = await openOwner(t)
  await owner.go('report/say')
  await owner.tap('我来打字')
  await owner.type('院内道路分段开挖，车辆没处停')
  const [camera] = await Promise.all([owner.page.waitForEvent('filechooser'), owner.tap('拍张照片')])
  await camera.setFiles(await drawPhoto(owner.page, { width: 2400, height: 1800 }))
  await owner.sees('传好了')
  await owner.tap(/交上去\s*$/)
  await owner.sees('一步一步')
  const [{ id }] = (await asClerk('GET', '/complaints')).items
  assert.equal((await asClerk('GET', '/complaints/' + id)).files[0].media_type, 'image/jpeg')
})

test('an owner answers a survey', async (t) => {
  const questions = [{ code: 'q1', type: 'text', label: '楼道还有什么问题？' }]
  const time = { opens_at: inDays(-0.01), closes_at: inDays(7) }
  const id = await publish('surveys', { audience: scope, title: '楼道调查', unit: 'household', questions, ...time })
  const owner = await openOwner(t)
  await owner.go('survey/fill?id=' + id)
  await owner.sees('楼道还有什么问题')
  await owner.type('楼道里霉味很重')
  await owner.tap('下一步：核对')
  await owner.tap('交上去')
  await owner.sees('填好了')
  assert.equal((await asClerk('GET', `/surveys/${id}/results`)).responses, 1)
})

test('nothing was refused, and the access log has the true methods', async () => {
  for (const path of ['/manual/zh/deploy.md', '/manual/zh/api.md', '/docs']) {
    assert.ok((await fetch(firewall.address + path, { headers: { 'Accept-Encoding': 'identity' } })).ok, path)
  }
  assert.deepEqual(firewall.readRefusals(), [])
  const folder = join(root, 'access')
  const lines = readdirSync(folder).flatMap((name) => readFileSync(join(folder, name), 'utf8').trim().split('\n'))
  const ballots = lines.map((line) => JSON.parse(line)).filter(({ route }) => route.endsWith('/ballots/:voter_id'))
  const stored = ballots.filter(({ status }) => status === 200)
  assert.deepEqual(
    stored.map(({ method }) => method),
    ['PUT', 'PUT'],
  )
})
