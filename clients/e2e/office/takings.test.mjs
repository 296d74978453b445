// 已收 is the same yuan on every page, with 已退, 多交 and 折价 beside it.
import { test } from 'node:test'
import { openOwner } from '../install/owner.mjs'
import { dayAhead } from '../phone/renewal-world.mjs'
import { bind, makePerson } from '../phone/world.mjs'
import { deskOf } from './desk.mjs'
import { call, logIn } from './staff.mjs'
import { inspect, makeEstate } from './tasks.mjs'

const at = deskOf('street')

test('money, labour, an overpayment and a refund keep their words on the console and the phone', async (t) => {
  const [token, colleague] = [await logIn('street'), await logIn('community')]
  const estate = await makeEstate(token, '已收')
  const openid = makePerson()
  await bind(openid, estate.homes[0].id)
  const terms = { title: '屋面防水', basis: 'per_home', amount_fen: 1000_00, due_on: '2099-01-31' }
  const { id } = await call(token, 'POST', '/collections', { scope: { type: 'estate', id: estate.id }, ...terms })
  await call(token, 'POST', `/collections/${id}/publish`)
  async function book(path, source, yuan) {
    const paper = { source, amount_fen: yuan * 100, received_on: dayAhead(0), reference: `收据${yuan}` }
    const voucher = await call(token, 'POST', path, paper)
    return call(colleague, 'POST', `/receipts/${voucher.id}/check`)
  }
  const receiptsOf = (home) => `/collections/${id}/homes/${estate.homes[home].id}/receipts`
  await book(receiptsOf(0), 'cash', 400)
  await book(receiptsOf(0), 'in_kind', 600)
  const overpaid = await book(receiptsOf(1), 'cash', 1500)
  await book(`/pledges/${overpaid.pledge_id}/refunds`, 'cash', 200)

  const pages = {
    collection: ['/funds/collections/' + id, /已收 1,900 \/ 12,000 元/],
    ledger: ['/funds/estate/' + estate.id, '已收 1,900 元，已退 200 元，多交 300 元，另有折价 600 元'],
    estate: ['/estates/' + estate.id, '已退 200 元，多交 300 元，另有折价 600 元'],
    board: ['/estates', '另有折价 600 元'],
    overview: ['/overview', /到账 [\d,.]+ 元，已退 [\d,.]+ 元/],
  }
  for (const [name, [path, words]] of Object.entries(pages)) {
    const { page } = await at('street', path)
    await page.getByText(words).first().waitFor()
    await inspect(page, 'takings-' + name)
  }

  const owner = await openOwner(t, openid, 'takings')
  await owner.go('renewal/collection?id=' + id)
  await owner.reads('已收1,900元，已退200元，另有折价600元', 'collection')
})
