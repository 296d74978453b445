// The residents' share from a scheme's form to an owner's phone, and the result's sheet on the way.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bind, makePerson, phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'
import { deskOf } from './desk.mjs'
import { choose } from './menus.mjs'
import { call, logIn } from './staff.mjs'
import { download, fill, inspect, makeEstate, postResult, today } from './tasks.mjs'

const at = deskOf('street')
const squeeze = (text) => text.replace(/\s/g, '')
const OWN_PART = '平均每户约4,000元，由居民出资（按12户算）'

test('owners read their share, vote, and are asked for that share', async (t) => {
  const token = await logIn('street')
  const estate = await makeEstate(token, '出资')
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)

  const { page, dialog, click, send } = await at('street', '/schemes/new?estate=' + estate.id)
  const work = page.getByRole('checkbox').first()
  const name = await work.evaluate((box) => box.parentElement.textContent.trim())
  await work.check()
  await fill(page, { [name + '的概算，元']: '660000' })
  await click('增加财政资金')
  await page.getByLabel('金额').fill('612000')
  await page.getByLabel('财政出资依据').selectOption('public_infrastructure')
  await click('增加居民出资') // it proposes what is missing
  await inspect(page, 'financing-draft')
  await click('公布并公示')
  await dialog.getByText(OWN_PART).waitFor()
  await dialog.getByText('24:00').waitFor()
  await inspect(page, 'financing-publish')
  await send('确认发布')
  assert.ok(squeeze(await download(page, '打印公示')).includes(squeeze(OWN_PART)))
  await inspect(page, 'financing-scheme')

  const scheme = page.url().split('/').pop()
  const time = { opens_at: new Date(Date.now() - 60_000), closes_at: new Date(Date.now() + 86_400_000) }
  const vote = await call(token, 'POST', `/schemes/${scheme}/motion`, { kind: 'ordinary', door_list: true, ...time })
  await call(token, 'POST', `/motions/${vote.id}/publish`)
  await at('street', '/motions/' + vote.id)
  await choose(page, '打印', '打印表决票')
  await dialog.getByText('共 14 张 A4 纸').waitFor() // twelve homes in two stairwells
  await inspect(page, 'financing-print')
  const ballots = await download(page, '生成 PDF')
  assert.equal(ballots.match(/第1页\/共1页/g).length, 14)
  assert.equal(squeeze(ballots).match(/660,000|66万/g).length, 12)
  const resident = await phone(t, openid, { size: { width: 375, height: 667 } })
  await resident.go('home/index')
  await resident.tap('去投票')
  for (const words of [name, '约4,000元', '66万元', '政府出61.2万元']) await resident.sees(words)
  await savePicture(resident.page, 'scheme-ballot')
  await resident.tap('弃权')
  await resident.sees('算投了票，不算同意')
  await resident.tap('大字')
  await resident.tap(/^\s*同意/)
  await savePicture(resident.page, 'scheme-ballot-large')
  for (const part of await resident.page.locator('#who .whole').all()) {
    assert.ok((await part.boundingBox()).height < 40, 'the grey line breaks between estate and door only')
  }
  await resident.tap('小字')
  await resident.tap('看完整方案')
  await resident.sees(OWN_PART)
  await resident.sees('财政资金612,000元')

  const colleague = await logIn('community')
  const { items } = await call(token, 'GET', `/motions/${vote.id}/voters`)
  for (const [i, { voter_id }] of items.slice(1, 11).entries()) {
    const path = `/motions/${vote.id}/ballots/${voter_id}`
    await call(token, 'PUT', path, { channel: 'paper', choice: i ? 'agree' : 'oppose', signed_on: today })
    if (vote.paper_check === 'double') await call(colleague, 'POST', path + '/confirm', {})
  }
  await call(token, 'POST', `/motions/${vote.id}/close`, { reason: '演练' })
  await at('street', '/motions/' + vote.id)
  const shares = squeeze(await page.getByRole('group', { name: '同意比例' }).innerText())
  assert.match(shares, /户数.*90\.00%9\/10户.*面积90\.00%720\.00\/800\.00㎡/)
  await inspect(page, 'financing-result')
  await postResult(page)
  await inspect(page, 'financing-result-notice')
  assert.match(squeeze(await download(page, '打印结果公示')), /同意990\.00%.*不同意110\.00%.*公示期到.*参与情况表/)
  await page.getByRole('link', { name: '查看结果公示' }).click()
  await page.getByText('同意：9 户，占参与户数的 90.00%').waitFor()

  await resident.revisit('notice/detail?id=' + page.url().split('/').pop()) // it leads to the result's one page
  await resident.sees('结果公示到')
  assert.doesNotMatch(await resident.page.locator('body').innerText(), /您有意见吗|指纹/)
  await resident.page.getByText('结果公示到').scrollIntoViewIfNeeded()
  await savePicture(resident.page, 'scheme-result')
  await resident.tap('查查票数对不对')
  await resident.sees('名册指纹')
  await resident.tap('我有意见')
  await resident.page.locator('textarea').fill('我家的票没有人来收')
  await resident.tap('交给社区')
  await resident.sees('您的意见，社区收到了')

  await at('street', `/estates/${estate.id}?do=new_collection&scheme=${scheme}`)
  await dialog.getByText('共 12 户').waitFor()
  await inspect(page, 'financing-collection')
  await send('发布筹资')
  await page.getByRole('form', { name: '登记交款' }).waitFor()
  await resident.revisit('home/index')
  await resident.sees('您家愿意出4,000元吗')
  await resident.tap('去回话')
  await resident.sees(name + '改造居民出资')
  await resident.tap('愿意出4,000元')
  await resident.sees('到社区交')
})
