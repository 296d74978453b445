// Every screen that is measured in a browser opens on WeChat's simulator too, with the same data.
// The two differ: a mini-program evaluates every v-else-if, even after a branch that was taken.
import { test } from 'node:test'
import { assemblyScreens } from '../phone/assembly-screens.mjs'
import { renewalScreens } from '../phone/renewal-screens.mjs'
import { allScreens } from '../phone/screens.mjs'
import { voteNewsScreens } from '../phone/vote-news.mjs'
import { weapp } from './phone.mjs'

for (const [openid, list] of Object.entries({
  ...(await allScreens()),
  ...(await renewalScreens()),
  ...(await assemblyScreens()),
  ...(await voteNewsScreens()),
}))
  test(`opens: ${list.map(([name]) => name).join(', ')}`, async (t) => {
    const p = weapp(t, openid)
    for (const route of new Set(list.map(([, route]) => route))) {
      p.go(route)
      await p.settled()
      p.share()
    }
  })
