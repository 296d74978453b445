// Writes client-notices.txt: the licences of the libraries that the built clients may contain.
// Run it after `npm ci` in both clients whenever their dependencies change.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const here = fileURLToPath(new URL('.', import.meta.url))
const byText = new Map() // many libraries share one text
const buildTools = /compiler|cli-shared|vite|babel|rollup|^@types\// // they leave no code in a client

function addLibrary(modules, name, seen) {
  const folder = join(modules, name)
  if (seen.has(name) || buildTools.test(name) || !existsSync(folder)) return
  seen.add(name)
  const { license, dependencies = {} } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)(\.\w+|-\w+)?$/i.test(file))
  const texts = files.map((file) => readFileSync(join(folder, file), 'utf8').replaceAll('\r', '').trim())
  const text = texts.join('\n\n') || `Licence: ${license}`
  byText.set(text, new Set(byText.get(text)).add(name))
  for (const dependency of Object.keys(dependencies)) addLibrary(modules, dependency, seen)
}

for (const client of ['office', 'resident']) {
  const folder = join(here, '../../clients', client)
  const { dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const seen = new Set()
  for (const name of Object.keys(dependencies)) addLibrary(join(folder, 'node_modules'), name, seen)
}
const sections = [...byText].map(([text, names]) => `\n\n======== ${[...names].sort().join(', ')} ========\n\n${text}\n`)
writeFileSync(join(here, 'client-notices.txt'), sections.sort().join(''))
