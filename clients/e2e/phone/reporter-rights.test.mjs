// What a reporter can do with her case: mark it for the street, add to it after a merge, and say 没办好.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { GAS, inspect, openReporter, takeSteps, typeReport } from './reporter.mjs'
import { answeredCase, ask, office } from './world.mjs'

async function sayUnresolved(p, words) {
  await p.tap('没办好')
  await p.type(words)
  await p.tap('提交：没办好')
}

test('a merged reporter sees one case, adds a danger to it, and reopens it', async (t) => {
  const neighbour = await openReporter(t)
  const p = await openReporter(t)
  const shared = await ask('POST', '/complaints', { text: '201屋顶漏水' }, neighbour.token)
  const own = await ask('POST', '/complaints', { text: '302屋顶漏水' }, p.token)
  await ask('POST', `/staff/complaints/${own.id}/merge`, { text: '同一处', into: shared.id }, await office())
  await takeSteps(shared.id, 'accept', 'assign', 'take')

  await p.go('home/index')
  await p.tap('1件正在办')
  await p.sees('302屋顶漏水')
  assert.equal(await p.page.locator('.row:visible').count(), 1)
  await p.go('report/case?id=' + shared.id) // as a message does
  await p.sees('您说：302屋顶漏水')
  await inspect(p, 'merged')
  await p.tap('补充情况')
  await p.type('漏到电线上冒火花了')
  await p.tap('交上去')
  await p.sees('已经报给社区和街道')
  await p.tap('看办到哪一步')
  await p.sees('按急事办，最晚')
  await neighbour.go('report/case?id=' + shared.id)
  await neighbour.sees('按急事办，最晚')
  await neighbour.lacks(/冒火花|302屋顶/)

  await takeSteps(shared.id, 'answer')
  await p.revisit('home/index')
  await p.sees('办好了吗？')
  assert.equal(await p.page.getByText('办好了吗？').count(), 1)
  await p.tap('去说一声')
  await p.sees('已经修好')
  await inspect(p, 'merged-answer')
  await Promise.all([p.page.waitForResponse('**/reopen'), sayUnresolved(p, '我家还在漏')])
  const { status, stars, resolved } = await p.read(own.id)
  assert.deepEqual([status, stars, resolved], ['reopened', 1, false])
})

test('somebody who was satisfied still finds 没办好, which sends a danger first', async (t) => {
  const p = await openReporter(t)
  await p.go('report/case?id=' + (await answeredCase(p.token)).id)
  await p.tap('办好了，满意')
  await p.tap('提交：办好了')
  await p.sees('一步一步')
  await p.sees('您说：办好了，满意')
  await inspect(p, 'rated')
  await sayUnresolved(p, GAS)
  await p.sees('已经报给社区和街道')
  await p.sees('先到楼外')
  await p.tap('看办到哪一步')
  await p.sees('您说没办好，重新办')
  await p.sees('您说：没办好。' + GAS)
  await p.sees('5星，已解决')
  const { danger, stars } = await p.onlyCase()
  assert.deepEqual([danger, stars], ['gas', 1])
})

test('a returned case is with the street, and her 没办好 stays on it', async (t) => {
  const p = await openReporter(t)
  const { id } = await ask('POST', '/complaints', { text: '下水道堵了', secret: true }, p.token)
  await p.go('report/case?id=' + id)
  await p.sees('街道很快就看')
  await takeSteps(id, 'accept', 'assign', 'return')
  const department = new RegExp((await p.read(id)).department.name)
  for (const page of ['report/list', 'report/case?id=' + id]) {
    await p.revisit(page)
    await p.sees('街道正在安排人办')
    await p.lacks(department)
  }
  await p.sees('街道收到了')
  await inspect(p, 'returned')

  await takeSteps(id, 'assign', 'take', 'answer')
  await p.revisit('report/case?id=' + id)
  await sayUnresolved(p, '还是堵')
  await p.sees('您说：没办好。还是堵')
  await inspect(p, 'reopened')
})

test('a 没办好 that cannot reopen promises nothing, and its danger can be reported', async (t) => {
  const neighbour = await openReporter(t)
  const p = await openReporter(t)
  const { id } = await ask('POST', '/complaints', { text: '楼道的灯坏了' }, neighbour.token)
  await ask('POST', `/complaints/${id}/me-too`, {}, p.token)
  await takeSteps(id, 'accept', 'assign', 'take', 'answer')
  await p.go('report/case?id=' + id)
  await p.sees('办好了吗？')
  await p.lacks(/重新办/)
  await sayUnresolved(p, GAS)
  await p.sees('只记了评价，不会派人来')
  await inspect(p, 'only-rated')
  await p.tap('另外反映')
  await p.tap('交上去')
  await p.sees('已经报给社区和街道')
})

test('a report can be marked as being about the community', async (t) => {
  const p = await openReporter(t)
  await typeReport(p, '办事窗口总是没有人')
  await p.button('对社区的意见').dblclick()
  await p.tap('交上去')
  await p.sees('一步一步')
  const filed = await ask('GET', '/staff/complaints/' + (await p.onlyCase()).id, undefined, await office())
  assert.equal(filed.about_community, true)
})
