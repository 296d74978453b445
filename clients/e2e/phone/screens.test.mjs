// Every screen, measured on a small phone, on a usual one, and in large type, and heard.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { tooManyCalls } from '../calls.mjs'
import { savePicture } from '../pictures.mjs'
import { assemblyScreens } from './assembly-screens.mjs'
import { brokenDoors, brokenNumbers, coveredAnswers, hiddenAnswers, hiddenButtons, hiddenQuestion } from './measure.mjs'
import { measure, misread, setWechatType, typeSizes } from './measure.mjs'
import { renewalScreens } from './renewal-screens.mjs'
import { allScreens } from './screens.mjs'
import { allPages, findBarriers } from './unsighted.mjs'
import { voteNewsScreens } from './vote-news.mjs'
import { phone } from './world.mjs'

const [small, usual] = [{ width: 360, height: 640 }, { width: 390, height: 844 }]
const inWechat = { width: 360, height: 568 } // what WeChat's browser leaves of the small phone
const common = { width: 360, height: 720 } // here all answers to a question are in sight together
const sizes = [
  { name: 'usual', size: usual, large: false },
  { name: 'large', size: usual, large: true },
  { name: 'common-large', size: common, large: true },
  { name: 'small', size: small, large: false },
  { name: 'small-large', size: small, large: true },
  { name: 'wechat', size: inWechat, large: false },
  { name: 'wechat-140', size: inWechat, large: true, android: true }, // last, because its test chooses answers
]
const only = process.env.SCREENS // the beginnings of names, such as 08|17, while one works on a screen
const checked = new Set() // the pages that axe has seen

/** filling are the calls that fill a screen: not its pictures, and not what it reads again after a write. */
const filling = (calls) =>
  calls.filter((c, i) => !c.includes('key=') && calls.slice(calls.indexOf(c), i).every((o) => o.startsWith('GET')))

for (const [openid, list] of Object.entries({ ...(await allScreens()), ...(await renewalScreens()), ...(await assemblyScreens()), ...(await voteNewsScreens()) }))
  test(`can be read, pressed and heard: ${list.map(([name]) => name).join(', ')}`, async (t) => {
    const p = await phone(t, openid, { voice: true, isMobile: true })
    const faults = []
    for (const [screen, route, ...steps] of list.filter(([name]) => new RegExp(`^(${only ?? ''})`).test(name))) {
      await p.page.setViewportSize(usual)
      const before = p.seen.calls.length
      await p.go(route)
      await p.settled()
      const most = route.startsWith('lift/steps') ? 4 : 3 // an owner's row about the organiser follows the page
      faults.push(...tooManyCalls(filling(p.seen.calls.slice(before)), most).map((f) => `${screen}: ${f}`))
      for (const step of steps) {
        await (typeof step === 'function' ? step(p) : p.tap(step))
        if (screen !== '16b-slow') await p.settled()
      }
      faults.push(...(await findBarriers(p.page)).map((f) => `${screen}, without sight: ${f}`))
      checked.add(/#\/pages\/([^?]+)/.exec(p.page.url())?.[1] ?? 'home/index')
      faults.push(...(await p.page.evaluate(misread)).map((f) => `${screen}, aloud: ${f}`))
      let largeType
      for (const { name, size, large, android } of sizes) {
        await p.page.setViewportSize(size)
        await p.page.evaluate(setWechatType, { percent: large ? 140 : 100, android })
        const found = await p.page.evaluate(measure, { large })
        const hidden = await p.page.evaluate(hiddenQuestion, { cramped: large && size !== usual })
        if (size !== usual || large) hidden.push(...(await p.page.evaluate(hiddenAnswers)))
        if (size === common) hidden.push(...(await p.page.evaluate(coveredAnswers)))
        found.push(...(await p.page.evaluate(brokenNumbers)).map((number) => 'broken: ' + number))
        found.push(...(await p.page.evaluate(brokenDoors)).map((door) => 'broken: ' + door))
        found.push(...hidden.map((words) => 'hidden: ' + words))
        if (size === small && large) largeType = new Map(await p.page.evaluate(typeSizes))
        if (android)
          for (const [words, px] of new Map(await p.page.evaluate(typeSizes)))
            if (px > largeType.get(words)) found.push(`enlarged twice: ${words}`)
        const style = size === usual ? '.foot { position: static !important }' : ''
        if (size !== small) await savePicture(p.page, `${screen}-${name}`, { fullPage: size === usual, style })
        found.push(...(await p.page.evaluate(hiddenButtons, { choosing: android })))
        faults.push(...found.map((f) => `${screen}, ${name}: ${f}`))
      }
    }
    faults.push(...p.seen.errors.filter((e) => !e.startsWith('error: Failed to load resource')), ...p.seen.outside)
    assert.deepEqual(faults, [])
  })

test('no page of pages.json is left out', { skip: only && 'SCREENS names some screens' }, () => {
  assert.deepEqual(allPages.filter((page) => !checked.has(page)), [])
})
