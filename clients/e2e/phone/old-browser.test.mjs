// The pages need Chromium 73 or iOS 12.2. Whoever cannot open them reads how to vote on paper.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { savePicture } from '../pictures.mjs'
import { makePerson, openMotion, phone } from './world.mjs'

const onPaper = '用纸质票也能投'
const door = 'door/index?scene=m:' + (await openMotion()).id
const scripts = '**/assets/*.js'
const troubles = {
  'scripts are off': () => undefined,
  'scripts do not arrive': (page) => page.route(scripts, (r) => r.abort()),
  'scripts never finish loading': (page) => page.route(scripts, () => undefined),
  'their syntax is unknown': (page) =>
    page.route(scripts, (r) => r.fulfill({ contentType: 'text/javascript', body: '@' })),
  'the browser is too old': (page) => page.addInitScript(() => delete Object.fromEntries),
}

test('the way on paper is shown', { concurrency: true }, async (t) => {
  const cases = Object.entries(troubles).map(([name, prepare]) =>
    t.test('when ' + name, async (t) => {
      const p = await phone(t, makePerson(), { javaScriptEnabled: name !== 'scripts are off' })
      await prepare(p.page)
      await p.go(door)
      await p.sees(onPaper)
      assert.equal(await p.page.locator('.phone').count(), 0)
    }),
  )
  await Promise.all(cases)
})

test('a later page that fails to load says so; going back and opening it again both work', async (t) => {
  const p = await phone(t, makePerson(), { size: { width: 360, height: 568 } })
  const gone = () => p.page.getByText(onPaper).waitFor({ state: 'hidden' })
  await p.page.route('**/pages-text-*.js', (r) => r.abort())
  await p.go(door)
  await p.settled()
  await p.tap('看方案全文')
  await p.sees(onPaper)
  await savePicture(p.page, '16f-unopened')
  await p.page.goBack()
  await gone()
  await p.tap('看方案全文')
  await p.sees(onPaper)
  await p.page.unrouteAll()
  await p.page.getByRole('button', { name: '重新打开' }).tap()
  await p.sees('看完了')
  await gone()
})

// The build lowers syntax. It does nothing about these.
const tooNew = {
  js: [
    /\.(at|replaceAll|matchAll|findLast|findLastIndex|toSorted|toReversed|toSpliced|replaceChildren|randomUUID)\(/g,
    /Promise\.(allSettled|any|withResolvers)|Object\.(hasOwn|groupBy)\b|AbortSignal\.\w+/g,
    /\b(structuredClone|BigInt|WeakRef|OffscreenCanvas|createImageBitmap)\(|Intl\.(Segmenter|ListFormat|Relative)/g,
    /\(\?<[=!]|\w\?\?|\w\?\.[a-z([]|\|\|=|&&=/gi,
  ],
  css: [
    /[{;](inset|aspect-ratio|translate|rotate|scale|(margin|padding)-(inline|block)):/g,
    /:(is|where|has|focus-visible)\b|\b(min|max|clamp|color-mix)\(|\d[dsl]vh|@(layer|container)/g,
    /\{(?=[^{}]*(display:(inline-)?flex|flex-wrap))[^{}]*gap:/g,
    /(?<!-webkit-sticky;)position:sticky/g,
  ],
}

test('the build uses none of the common features that those browsers lack', () => {
  const folder = new URL('../../resident/dist/assets/', import.meta.url)
  for (const [ending, patterns] of Object.entries(tooNew)) {
    const files = readdirSync(folder).filter((name) => name.endsWith('.' + ending))
    assert.ok(files.length, 'no file ends in ' + ending)
    const found = files.flatMap((name) => {
      const text = readFileSync(new URL(name, folder), 'utf8')
      return patterns.flatMap((pattern) => text.match(pattern) ?? []).map((feature) => `${name}: ${feature}`)
    })
    assert.deepEqual(found, [])
  }
})
