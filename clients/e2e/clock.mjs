// A clock that a journey moves, for a program that the journey starts itself.
import assert from 'node:assert/strict'
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { dayAhead } from './dates.mjs'

const DAY = 86_400_000
const STEP = 25 * 60_000 // the server takes a gap of 30 minutes for an outage
const STEPS_OF_A_SESSION = 15

/** Returns the clock; `env` belongs in the program's environment. */
export function makeClock() {
  const folder = mkdtempSync(join(tmpdir(), 'gongdi-clock-'))
  const file = join(folder, 'ahead')
  let passed = 0
  writeFileSync(file, '0h')
  const now = () => Date.now() + passed * DAY
  async function passDays(days, ...pages) {
    passed += days
    writeFileSync(file + '.new', `${Math.round(passed * DAY)}ms`)
    renameSync(file + '.new', file)
    for (const page of pages) await page.clock.setSystemTime(now())
  }
  return {
    env: { GONGDI_ENV: 'development', GONGDI_TEST_CLOCK: file, GONGDI_STAFF_IDLE: '12h' },
    /** Moves the program's clock and that of some pages ahead. Sessions end as they would. */
    passDays,
    /**
     * Moves the clock past the close of a vote, as on a server that ran all the time: a leap over the last day would
     * be an outage. After each short step, a request to resume the vote is refused and makes the server note that it
     * runs. logIn returns a token of the street.
     */
    async passClose(base, vote, logIn, ...pages) {
      const closesAt = Date.parse(vote.closes_at)
      await passDays((closesAt - now() - DAY - STEP) / DAY)
      let token
      for (let steps = 0; now() <= closesAt; steps++) {
        if (steps > 0) await passDays(STEP / DAY)
        if (steps % STEPS_OF_A_SESSION === 0) token = await logIn()
        const headers = { 'Content-Type': 'application/json', Authorization: 'Bearer ' + token }
        const request = { method: 'POST', headers, body: JSON.stringify({ reason: '测试' }) }
        const answer = await fetch(new URL(`/api/v1/staff/motions/${vote.id}/resume`, base), request)
        assert.equal((await answer.json()).code, 'motion_not_held')
      }
      await passDays(0, ...pages)
    },
    /** Returns how many days, with their fraction, lie between the clock and an instant. */
    daysUntil: (instant) => (Date.parse(instant) - now()) / DAY,
    /** Returns the date so many days from the clock's today. */
    day: (days = 0) => dayAhead(passed + days),
    remove: () => rmSync(folder, { recursive: true }),
  }
}
