// The ground floor refuses its compensation, and is asked about the community's answer.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeEstate } from '../office/tasks.mjs'
import { savePicture } from '../pictures.mjs'
import { asClerk, residentOf, uploadPicture } from './renewal-world.mjs'
import { office, phone } from './world.mjs'

const { units, homes } = await makeEstate(await office(), '一楼')
const ground = await residentOf(homes[0].id)
const plan = await asClerk('POST', '/lift-plans', {
  unit_id: units[0].id,
  title: '均摊',
  cost_fen: 58_000_000,
  compensation_fen: 1_000_000,
  sharing: { mode: 'equal' },
  works: { place: '单元门北侧，离101的窗户3米' },
  drawing_ids: [await uploadPicture()],
  households: [
    { property_id: homes[0].id, coefficient: 0, compensation_fen: 1_000_000 },
    { property_id: homes[1].id, coefficient: 0 },
  ],
})
const readPage = () => asClerk('GET', `/lift-plans/${plan.id}/page`)

async function openHome(t, resident) {
  const p = await phone(t, resident.openid, { size: { width: 360, height: 720 } })
  await p.go('home/index')
  return p
}

test('she refuses, reads the answer, and accepts the sum after all', async (t) => {
  const p = await openHome(t, ground)
  await p.tap('去回话')
  await p.sees('这个补偿，您接受吗？')
  await savePicture(p.page, 'lift-compensation')
  await p.tap('不接受，想再商量')
  await p.sees('社区会找您商量')
  await p.page.locator('.sheet input').fill('离窗户太近')
  await savePicture(p.page, 'lift-compensation-sheet')
  await p.tap('告诉社区：不接受')
  await p.sees('记下了，您家不接受补偿')
  await savePicture(p.page, 'lift-compensation-refused')
  const [concern] = (await readPage()).concerns
  assert.match(concern.text, /离窗户太近/)

  await asClerk('POST', `/complaints/${concern.case_id}/answer`, { text: '井道改用玻璃。', direct: true })
  await p.go('report/case?id=' + concern.case_id)
  await p.sees('这个答复您接受吗？')
  await savePicture(p.page, 'lift-concern-answered')
  await p.tap('接受，但不太满意')
  await p.tap('提交：接受，但不太满意')
  await p.sees('您说：接受，但不太满意')

  await p.go('lift/steps?id=' + plan.id)
  await p.tap('您家说了不接受补偿，想改')
  await p.tap('想改一改')
  await p.tap('接受')
  await p.sees('记下了，您家接受补偿')
  assert.equal((await readPage()).homes[0].compensation.answer, 'accepted')
})

test('an owner who pays nothing and binds late finds the plan on her home screen', async (t) => {
  const p = await openHome(t, await residentOf(homes[1].id))
  await p.sees('装电梯有方案了')
  await savePicture(p.page, 'lift-plan-news')
  await p.tap('去看方案')
  await p.sees('怎么算的')
  await p.go('home/index')
  await p.sees('我们单元的电梯')
  await p.settled()
  assert.equal(await p.page.getByText('装电梯有方案了').count(), 0)
})
