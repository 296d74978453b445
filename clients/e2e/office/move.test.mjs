// An estate is renamed and moved, its project is stopped, and both are taken back.
import { test } from 'node:test'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { choose, findWorks } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { fill, inspect, makeEstate, today } from './tasks.mjs'

const at = deskOf('street')

/** Fills the form behind a button, reads the consequences and confirms them. */
async function record({ page, dialog, click, send }, button, values, consequence, picture) {
  if (button === '撤回') await click(button)
  else await choose(page, '更多', button, button === '终止项目' ? findWorks(page) : undefined)
  await fill(dialog, { ...values, 理由: '街道办事处会议决定' })
  await click('查看影响')
  await dialog.getByText(consequence).waitFor()
  await inspect(page, picture)
  await send('确认')
}

test('the street moves an estate, stops its project, and takes both back', async (t) => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '划转')
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const { id } = await call(token, 'POST', '/projects', { estate_id: estate.id, batch_year: 2021 })
  await call(token, 'POST', `/projects/${id}/problems`, { text: '沟未回填', owner: '施工队', due_on: today })
  await call(token, 'POST', `/projects/${id}/days`, { on: today, text: '楼道粉刷' })

  let desk = await at('street', '/estates/' + estate.id)
  await record(desk, '更名或调整社区', { 小区名称: '新' + estate.name, 所属社区: '石岭社区' }, '改造项目 1 项', 'move')
  await desk.page.getByRole('heading', { name: '新' + estate.name }).waitFor()
  await inspect(desk.page, 'moved')
  await record(desk, '撤回', {}, '划归临江社区', 'move-back')
  await desk.page.getByRole('heading', { name: estate.name, exact: true }).waitFor()

  desk = await at('street', '/projects/' + id)
  await record(desk, '终止项目', { 事由: '资金', 终止日期: today }, '1 个问题未销号', 'stop')
  await desk.page.getByText('本项目已于').waitFor()
  await desk.page.getByText('楼道粉刷').waitFor({ state: 'detached' })
  await inspect(desk.page, 'stopped')
  const resident = await phone(t, openid)
  await resident.go('inbox/index')
  await resident.page.getByText('现在归临江社区管').waitFor()
  await resident.tap('小区的改造项目停止了')
  await resident.page.getByText('起不再施工').waitFor()
  await record(desk, '撤回', {}, '项目恢复办理', 'stop-back')
  await desk.page.getByText('楼道粉刷').waitFor()
})
