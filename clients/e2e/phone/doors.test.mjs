// The list of doors, from the seal's dialog through its printed code to a newcomer's own entry.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { dayAhead } from '../dates.mjs'
import { scan } from '../install/camera.mjs'
import { choose } from '../office/menus.mjs'
import { savePicture } from '../pictures.mjs'
import { asClerk } from './renewal-world.mjs'
import { api, BASE, makePerson, newNumber, office, phone } from './world.mjs'

/** Imports two stairwells of six floors; only the first home has a telephone. */
async function importEstate(number) {
  const name = `门牌${Date.now() % 1000}苑`
  const rows = ['社区,小区,楼栋,单元,楼层,房号,建筑面积,产权人,联系电话']
  for (const [i, owner] of [...'赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许何吕施张'].entries()) {
    const floor = (Math.floor(i / 2) % 6) + 1
    const door = `${i < 12 ? 1 : 2}单元,${floor},${floor}0${(i % 2) + 1}`
    rows.push(`临江社区,${name},1栋,${door},80,${owner}测试,${i ? '' : number}`)
  }
  const body = new FormData()
  body.set('file', new Blob([rows.join('\n')]), '名册.csv')
  const headers = { Authorization: 'Bearer ' + (await office()) }
  const answer = await fetch(api + '/staff/roster-imports', { method: 'POST', headers, body })
  return (await answer.json()).estates[0].id
}

test('the printed list leads a newcomer to the paper that was entered for her', async (t) => {
  const number = newNumber()
  const estate = await importEstate(number)
  const p = await phone(t, makePerson(), { number })
  const desk = await p.context.newPage()
  await desk.setViewportSize({ width: 1366, height: 650 })
  await desk.goto(`${BASE}/office/?demo=street#/motions/new?estate=${estate}`)
  assert.ok(await desk.getByLabel('结果附参与情况表').isChecked())

  const { id } = await asClerk('POST', '/motions', {
    scope: { type: 'estate', id: estate },
    kind: 'ordinary',
    title: '关于更换单元门的表决',
    text: '是否同意更换单元门？',
    opens_at: new Date(),
    closes_at: new Date(Date.now() + 3_600_000),
    paper_check: 'single',
    door_list: true,
  })
  await asClerk('POST', `/motions/${id}/publish`)
  const paper = { channel: 'paper', choice: 'agree', signed_on: dayAhead(0) }
  for (const voter of (await asClerk('GET', `/motions/${id}/voters?page_size=20`)).items)
    await asClerk('PUT', `/motions/${id}/ballots/${voter.voter_id}`, paper)

  await desk.goto(`${BASE}/office/?demo=street&sealing#/motions/${id}`)
  await choose(desk, '更多', '登记抽查')
  const untold = desk.locator('dialog p', { hasText: '没有收到过录入的消息' })
  await untold.getByRole('button', { name: '显示全部' }).click()
  await untold.getByText('1栋2单元402').waitFor()
  await desk.keyboard.press('Escape')
  await choose(desk, '更多', '提前出结果')
  await desk.getByLabel('提前出结果原因').fill('结果已经确定')
  await savePicture(desk, 'office-seal-warnings')
  await desk.getByRole('dialog').getByRole('button', { name: '出结果' }).click()
  const download = desk.waitForEvent('download')
  await desk.getByRole('heading', { name: '已出结果', exact: true }).waitFor()
  await choose(desk, '更多', '下载参与情况表')
  const code = scan(readFileSync(await (await download).path()), '-r 150 -x 800 -W 400')

  await p.go('door/index?scene=' + code.split('scene=')[1])
  await p.tap('找到您家')
  await p.settled()
  await p.choose('1单元')
  await p.settled()
  for (const words of ['101', '允许', '是，并同意条款', '允许']) await p.tap(words)
  await p.sees('您家在纸上投了票')
  await savePicture(p.page, 'doors-own')
  await p.tap('1栋')
  await p.sees('1栋2单元602')
  await savePicture(p.page, 'doors-building')
})
