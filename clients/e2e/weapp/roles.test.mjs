// What the mini-program tells a screen reader, and what the build refuses.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { openMotion, ownerBound } from '../phone/world.mjs'
import { weapp } from './phone.mjs'

const require = createRequire(new URL('../../resident/', import.meta.url))

test('a ballot has roles, names and states', async (t) => {
  const motion = await openMotion()
  const p = weapp(t, (await ownerBound(motion.id)).openid)
  p.go('door/index?scene=m:' + motion.id)
  await p.sees('弃权')
  for (const words of p.buttons())
    assert.equal(p.button(words).attrs.ariaRole, /^(不?同意|弃权)/.test(words) ? 'radio' : 'button', words)
  assert.equal(p.button('看完整方案').attrs.ariaLabel, '看完整方案')
  assert.equal(p.button('先选一个').attrs.ariaDisabled, true)
  assert.equal(p.button('弃权').attrs.ariaChecked, false)
  await p.tap('弃权')
  await p.until('checked answer', () => p.button('弃权').attrs.ariaChecked && p.button('提交'))
  assert.equal(p.button('提交').attrs.ariaDisabled, false)
})

test('the build refuses a control without a role or a name', () => {
  const source = readFileSync(require.resolve('./roles.ts'), 'utf8')
  const script = require('typescript').transpile(source, { module: 'commonjs', target: 'es2020' })
  const roles = {}
  new Function('require', 'exports', script)(require, roles)
  for (const [template, fault] of [
    ['<view><text @click="go">去</text></view>', /a.vue:1: <text> takes taps/],
    ['<view v-on:tap.stop="go">去</view>', /takes taps/],
    ['<view @touchend="go">去</view>', /takes taps/],
    ['<Screen><template #foot><input aria-label="" /></template></Screen>', /needs an aria-label/],
    ['<button @click="add">＋</button>', /needs an aria-label/],
    ['<button :class="{ off }">去</button>', /one string or array/],
    ['<image src="a" />', /role="img"/],
    ['<picker />', /keyboard/],
  ])
    assert.throws(() => roles.addRoles(require('@vue/compiler-core').baseParse(template), { filename: 'a.vue' }), fault)
})
