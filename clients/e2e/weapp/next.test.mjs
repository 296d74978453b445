// The home screen's icons, and the green button after an act.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openMotion, ownerBound } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

const openAsOwner = async (t) => weapp(t, (await ownerBound((await openMotion()).id)).openid)

test('each icon is a whole SVG, in an address that needs no quotes', async (t) => {
  const p = await openAsOwner(t)
  p.go('home/index')
  await p.until('icons', () => p.icons().filter(Boolean).length >= 4)
  for (const style of p.icons())
    assert.match(style, /^-webkit-mask-image: ?url\(data:image\/svg\+xml,[\w%.!-]+%3C%2Fsvg%3E(%0A)?\);?$/)
})

test('after a request for a correction the green button opens the vote', async (t) => {
  const p = await openAsOwner(t)
  p.go('me/correct')
  await p.sees('哪里不对')
  p.type('面积不对')
  await p.tap('交给社区')
  await p.tap('下一件：去投票')
  await p.until('the vote', () => p.calls.some((call) => call.url?.startsWith('/pages/motion/detail?id=')))
})
