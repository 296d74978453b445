// Checks of the phone's source, which need no server.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'

const root = new URL('../../../', import.meta.url).pathname
const source = root + 'clients/resident/src/'
const read = (path) => readFileSync(path, 'utf8')
const files = readdirSync(source, { recursive: true }).filter((f) => /\.(vue|ts)$/.test(f) && !f.endsWith('.d.ts'))

test('one file requests the home screen', () => {
  assert.deepEqual(
    files.filter((file) => read(source + file).includes('/api/v1/me/home')),
    ['use/home.ts'],
  )
})

test('every page has a way to it, and every way leads to a page', () => {
  const { pages, subPackages } = JSON.parse(read(source + 'pages.json'))
  const declared = [
    ...pages.map((page) => page.path),
    ...subPackages.flatMap((part) => part.pages.map((page) => `${part.root}/${page.path}`)),
  ].map((path) => path.replace('pages/', ''))
  assert.ok(declared.length <= 66, `${declared.length} pages: merge one before adding another`)
  const folders = [...new Set(declared.map((page) => page.split('/')[0]))].join('|')
  const namedIn = (file) =>
    [...read(source + file).matchAll(new RegExp(`'((?:${folders})/\\w+)'`, 'g'))].map((m) => m[1])
  const reached = new Set(files.flatMap((file) => namedIn(file).filter((page) => file !== `pages/${page}.vue`)))
  assert.deepEqual([...reached].sort(), declared.sort())
})
