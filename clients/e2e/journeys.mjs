// The files of journeys, and about how many processor seconds each takes.
import { readdirSync } from 'node:fs'

export const here = new URL('.', import.meta.url).pathname

/** All scripts of this package, as paths below it. */
export const scripts = readdirSync(here, { withFileTypes: true })
  .filter(({ name }) => name !== 'node_modules')
  .flatMap((entry) =>
    entry.isDirectory() ? readdirSync(here + entry.name).map((name) => `${entry.name}/${name}`) : entry.name,
  )
  .filter((path) => path.endsWith('.mjs'))
  .sort()

export const journeys = scripts.filter((path) => path.endsWith('.test.mjs'))

/** Returns the file of a journey such as office/vote, and throws if there is none. */
export function fileOf(name) {
  const file = `${name}.test.mjs`
  if (!journeys.includes(file)) throw new Error(`there is no journey ${file}`)
  return file
}

// Only those far above the usual are listed. A wrong figure costs time and nothing else.
const SLOW = {
  'office/screens': 120,
  'office/forms': 120,
  'phone/screens': 185,
  'install/package': 150, // it compiles nfpm on a new machine
  'install/manual': 150,
  'phone/cut': 95,
  'install/lift-both-sides': 140,
  'install/estate-both-sides': 140,
  'county/cases': 90,
  'install/eleven-polls': 70,
  'install/six-surveys': 70,
  'install/late-clerk': 45,
  'install/names-only': 70,
  'street/many-estates': 70,
  'street/begun-on-paper': 70,
  'office/waiting-answers': 90,
  'office/counting': 75,
  'phone/send-first': 60,
  'office/money-both-sides': 60,
  'office/assembly': 45,
  'office/tasks-others': 45,
  'phone/renewal': 40,
  'reference/browse': 40,
  'office/kept-dialogs': 35,
  'office/daily': 35,
  'office/paperwork': 35,
  'office/tasks-lifts': 35,
}
const slow = new Map(Object.entries(SLOW).map(([name, seconds]) => [fileOf(name), seconds]))

export const costOf = (file) => slow.get(file) ?? (file.startsWith('weapp/') ? 7 : 15)
export const totalCostOf = (files) => files.reduce((sum, file) => sum + costOf(file), 0)
