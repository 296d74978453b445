// Every route that a resident may call is used by a page, or docs/develop/clients.md says why not.
// It needs no server.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'

const root = new URL('../../../', import.meta.url).pathname
const source = root + 'clients/resident/src/'
const read = (path) => readFileSync(path, 'utf8')
const files = readdirSync(source, { recursive: true }).filter((f) => /\.(vue|ts)$/.test(f) && !f.endsWith('.d.ts'))
const code = files.map((file) => read(source + file)).join('\n')
const manual = read(root + 'docs/develop/clients.md').split('## Routes without a page')[1]

const nameRoute = (verb, path) => `${verb.toUpperCase()} ${path.replace('/api/v1', '').replace(/\$?\{[^}]*\}/g, '{}')}`

const routes = Object.entries(JSON.parse(read(root + 'docs/openapi.json')).paths)
  .filter(([path]) => path.startsWith('/api/v1/') && !path.startsWith('/api/v1/staff/'))
  .flatMap(([path, verbs]) => Object.keys(verbs).map((verb) => nameRoute(verb, path)))

// A typed call names its verb and one path, or two to choose from; the address of a file is a template.
const calls = code.matchAll(/'(get|post|put|delete)',\s*(?:[\w.]+\s+\?\s+)?'(\/api[^']+)'(?:\s+:\s+'(\/api[^']+)')?/g)
const used = new Set([
  ...[...calls].flatMap(([, verb, ...paths]) => paths.filter(Boolean).map((path) => nameRoute(verb, path))),
  ...[...code.matchAll(/`(\/api\/v1\/[^`]+)`/g)].map(([, address]) => nameRoute('get', address).replace(/\?.*/, '')),
])

test('the routes without a page are exactly those that the manual explains', () => {
  const explained = [...manual.matchAll(/^\| `(GET|POST|PUT|DELETE) (\S+)` \| .{10,} \|$/gm)]
  assert.ok(routes.length > 90)
  assert.deepEqual(
    routes.filter((route) => !used.has(route)).sort(),
    explained.map(([, verb, path]) => nameRoute(verb, path)).sort(),
  )
})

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
  assert.ok(declared.length <= 64, `${declared.length} pages: merge one before adding another`)
  const folders = [...new Set(declared.map((page) => page.split('/')[0]))].join('|')
  const namedIn = (file) =>
    [...read(source + file).matchAll(new RegExp(`'((?:${folders})/\\w+)'`, 'g'))].map((m) => m[1])
  const leading = files.filter((file) => file !== 'platform/moved.ts') // it names pages that are gone
  const reached = new Set(leading.flatMap((file) => namedIn(file).filter((page) => file !== `pages/${page}.vue`)))
  assert.deepEqual([...reached].sort(), declared.sort())
})
