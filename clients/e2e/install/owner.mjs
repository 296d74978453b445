// An owner in a journey of both sides. Every act starts on the home screen's top card.
import assert from 'node:assert/strict'
import { findBarriers } from '../phone/unsighted.mjs'
import { phone } from '../phone/world.mjs'
import { savePicture } from '../pictures.mjs'

/**
 * Returns an owner's phone.
 *
 * @param {import('node:test').TestContext} t
 * @param {string} openid
 * @param {string} name for the pictures
 * @param {object} [options] of the phone
 */
export async function openOwner(t, openid, name, options) {
  const p = await phone(t, openid, options)
  const card = p.page.locator('.top-card:visible')
  await p.go('home/index')

  async function goHome() {
    await p.revisit('home/index')
    await card.waitFor()
    await p.settled()
  }

  /** Waits for some words, and checks their screen with axe. */
  async function reads(words, picture) {
    await p.sees(words)
    await p.settled()
    await p.closePanel()
    assert.deepEqual(await findBarriers(p.page), [], picture)
    await savePicture(p.page, `${name}-${picture}`)
  }

  return Object.assign(p, {
    reads,
    /** Presses the top card's green button, which must say these words. Taps are counted from here. */
    async begin(words, picture) {
      await goHome()
      assert.match(await card.innerText(), new RegExp(words))
      await reads(words, 'card-' + picture)
      await card.locator('.do', { hasText: words }).tap()
      p.taps = 1
    },
    async hasNothingToDo() {
      await goHome()
      assert.match(await card.innerText(), /^(您家核实好了\s+)?今天没有要办的事$/)
    },
    /** Opens a row of the home screen, which informs and asks for nothing. */
    async opensRow(words) {
      await goHome()
      assert.doesNotMatch(await card.innerText(), new RegExp(words))
      await p.tap(words)
    },
    /** Opens the lift's page by its row on the home screen. That is for reading: every act starts with `begin`. */
    async looksAtLift(stage) {
      await goHome()
      await p.tap('我们单元的电梯')
      await reads('现在：' + stage, 'stage-' + stage)
    },
  })
}
