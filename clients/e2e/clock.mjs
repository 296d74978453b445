// A clock that a journey moves, for a program that the journey starts itself.
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { dayAhead } from './dates.mjs'

/** Returns the clock; `env` belongs in the program's environment. */
export function makeClock() {
  const folder = mkdtempSync(join(tmpdir(), 'gongdi-clock-'))
  const file = join(folder, 'ahead')
  let passed = 0
  writeFileSync(file, '0h')
  return {
    env: { GONGDI_ENV: 'development', GONGDI_TEST_CLOCK: file },
    /** Moves the program's clock and that of some pages ahead. Sessions end as they would. */
    async passDays(days, ...pages) {
      passed += days
      writeFileSync(file + '.new', `${24 * passed}h`)
      renameSync(file + '.new', file)
      for (const page of pages) await page.clock.setSystemTime(Date.now() + passed * 86_400_000)
    },
    /** Returns the date so many days from the clock's today. */
    day: (days = 0) => dayAhead(passed + days),
    remove: () => rmSync(folder, { recursive: true }),
  }
}
