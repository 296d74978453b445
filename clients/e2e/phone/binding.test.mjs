// An owner whom the list has without a number: what the import, the phone and the community are told.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { printedCode } from '../weapp/phone.mjs'
import { asClerk } from './renewal-world.mjs'
import { BASE, makePerson, phone } from './world.mjs'

test('every mismatch gets the same words and reaches the community, and a slip can be corrected', async (t) => {
  const name = `无号${Date.now() % 1_000_000}小区`
  const homes = ['101,赵测试,11010519491231002X', '102,钱测试,'].map((home) => `临江社区,${name},1栋,1单元,86,${home}`)
  const buffer = Buffer.from(['社区,小区,楼栋,单元,建筑面积,房号,产权人,身份证号', ...homes].join('\n'))
  const p = await phone(t, makePerson(), { size: { width: 360, height: 568 } })
  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 650 })
  await desk.goto(`${BASE}/office/?demo=street#/estates/import`)
  await desk.locator('input[type=file]').setInputFiles({ name: '名册.csv', mimeType: 'text/csv', buffer })
  await desk.getByText('1 位产权人无证件号码').waitFor()
  await savePicture(desk, 'office-import-no-number')
  await desk.getByRole('button', { name: '存入 2 户' }).click()
  await desk.getByText('已保存 2 户').waitFor()
  const estate = (await asClerk('GET', '/estates?page_size=200')).items.find((e) => e.name === name)
  const [unit] = (await asClerk('GET', `/estates/${estate.id}/units`)).items
  const { scene } = await printedCode('unit', unit.id)

  async function claim(someone, owner, digits) {
    await someone.page.locator('input:visible').first().fill(owner)
    await someone.page.locator('.digits:visible').tap()
    await someone.page.locator('.shield').waitFor({ state: 'detached' })
    for (const key of digits) await someone.page.locator('.keypad:visible').getByText(key).tap()
    await savePicture(someone.page, '02c-keypad')
    await someone.tap('同意条款，核对')
  }
  const answers = new Set()
  for (const [someone, room, owner, digits] of [
    [await phone(t, makePerson()), '102', '钱测试', '010014'],
    [await phone(t, makePerson()), '101', '孙测试', '31002X'],
    [p, '101', '赵测试', '310029'],
  ]) {
    await someone.go('door/index?scene=' + scene)
    await someone.choose('找到您家')
    await someone.settled()
    for (const words of [room, '拒绝', '是，并同意条款', '拒绝']) await someone.tap(words)
    await claim(someone, owner, digits)
    await someone.sees('请留个电话')
    await someone.tap('先不填')
    await someone.sees('申请收到了，还没有核实')
    const shown = await someone.page.locator('.phone:visible').textContent()
    answers.add(
      shown
        .replace(owner, '')
        .replace(digits, '')
        .replace('单元' + room, ''),
    )
  }
  assert.equal(answers.size, 1, [...answers].join('\n'))

  for (const words of ['好了', '看怎么核实']) await p.tap(words)
  await p.sees('填错了')
  await p.page.reload() // the phone forgets what was typed
  await p.tap('填身份证后6位')
  await claim(p, '赵测试', '31002X')
  await p.sees('往期')
  const { items } = await asClerk('GET', `/bindings?status=pending&estate_id=${estate.id}`)
  assert.deepEqual(
    items.map((c) => [c.name, !!c.owners[0].no_document]),
    [
      ['钱*试', true],
      ['孙*试', false],
    ],
  )
  await p.go('home/index?strip=' + encodeURIComponent('链接里的话'))
  await p.sees('往期')
  assert.equal(await p.page.getByText('链接里的话').count(), 0, 'an address puts no words on the screen')
  await desk.goto(`${BASE}/office/#/bindings?estate=${estate.id}`)
  await desk.getByText('名册无号码').last().scrollIntoViewIfNeeded()
  await savePicture(desk, 'office-binding-no-number')
})

test('below the keypad, neither a late click nor a second tap reaches another button', async (t) => {
  const p = await phone(t, makePerson(), { size: { width: 360, height: 568 } })
  await p.go('bind/name?label=101')
  for (const words of ['是，并同意条款', '拒绝']) await p.tap(words)
  await p.page.locator('.digits:visible').tap()
  await p.page.locator('.crowded').waitFor()
  await p.page.locator('.shield').waitFor({ state: 'detached' })
  await p.settled()
  const button = p.button('同意条款，核对')
  const box = await button.boundingBox()

  await button.dispatchEvent('touchend')
  await p.settled()
  assert.deepEqual(await button.boundingBox(), box, 'the button stays until the click arrives')

  await p.page.clock.setFixedTime(Date.now()) // the tap stays recent, however slow the machine
  await p.page.evaluate(() => {
    const noteShield = () => (window.wasShielded ||= !!document.querySelector('.shield'))
    new MutationObserver(noteShield).observe(document.body, { childList: true, subtree: true })
  })
  await p.page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2)
  await p.page.waitForFunction(() => window.wasShielded)
})
