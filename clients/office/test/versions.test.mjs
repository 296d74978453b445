import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { applyEdits, compareEdits, findMaskedConflicts, listEdits } = await loadTypeScript('../src/drafts/edits.ts')

// Typing by door, a checklist's tick and the password have their own rules.
const EXCEPTIONS = [
  'assemblies/{id}/ballots/{voter_id}',
  'checklists/{id}/{code}',
  'lift-plans/{id}/compensation/{property_id}',
  'motions/{id}/ballots/{voter_id}',
  'motions/{id}/ballots/{voter_id}/reading',
  'motions/{id}/calls/{call_id}/outcome',
  'noted-declines',
  'password',
  'surveys/{id}/responses/{property_id}',
  'units/{unit_id}/lift-intents/{property_id}',
]
// The client itself sends a draft's version.
const DRAFT = /^(motions|assemblies|notices|surveys|schemes|lift-plans|collections)\/\{id\}(\/files)?$/
// Rows that a PUT creates.
const CREATED = ['departments/{code}', 'scheme-catalogue/classes/{code}', 'scheme-catalogue/contents/{code}']
// A home in a list has no ETag, so this form sends the row's `version` in the body.
const VERSION_IN_BODY = 'registry/AreaField.vue'

const source = new URL('../src/', import.meta.url)
const files = readdirSync(source, { recursive: true }).filter((file) => /(?<!\.d)\.(ts|vue)$/.test(file))
const read = (file) => readFileSync(new URL(file, source), 'utf8')

function listWrites(client) {
  const call = new RegExp(`\\b${client}\\s*\\.(?:PUT|PATCH)\\b(?:\\(\\s*'/api/v1/staff/([^']*)')?`, 'g')
  return files.flatMap((file) => Array.from(read(file).matchAll(call), ([, path = '']) => ({ file, path })))
}

test('every PUT and PATCH sends a version, or is a listed exception', () => {
  const plain = listWrites('api').filter(({ path }) => !DRAFT.test(path))
  assert.deepEqual(
    plain.filter(({ path }) => !EXCEPTIONS.includes(path)),
    [],
    'write through useEdit or writeTo',
  )
  assert.deepEqual([...new Set(plain.map(({ path }) => path))].sort(), EXCEPTIONS)
  assert.deepEqual(
    listWrites('writeNew').filter(({ file, path }) => !CREATED.includes(path) && file !== VERSION_IN_BODY),
    [],
  )
})

function merge(opened, typed, latest) {
  const { theirs, conflicts } = compareEdits(opened, typed, latest)
  applyEdits(typed, theirs)
  return { form: typed, conflicts }
}

test('changes of different fields both stand', () => {
  const opened = { name: '甲', days: { begun: '', done: '' }, note: '旧' }
  const typed = { name: '乙', days: { begun: '2027-01-02', done: '' }, note: '旧' }
  const latest = { name: '甲', days: { begun: '', done: '2027-01-05' }, note: '' }
  assert.deepEqual(merge(opened, typed, latest), {
    form: { name: '乙', days: { begun: '2027-01-02', done: '2027-01-05' }, note: '' },
    conflicts: [],
  })
})

test('the same field is a conflict only if the values differ', () => {
  assert.deepEqual(merge({ a: 1, b: 1 }, { a: 2, b: 2 }, { a: 2, b: 3 }), {
    form: { a: 2, b: 2 },
    conflicts: [{ path: ['b'], from: 3, to: 2 }],
  })
})

test('a list that one has lengthened and the other has edited is one conflict', () => {
  const opened = () => ({ rows: [{ id: 'x', n: 1, m: 1 }] })
  const longer = () => ({ rows: [...opened().rows, { id: 'y' }] })
  const edited = () => ({ rows: [{ id: 'x', n: 2, m: 2 }] })
  assert.deepEqual(merge(opened(), longer(), edited()).conflicts, [
    { path: ['rows'], from: edited().rows, to: longer().rows },
  ])
  assert.deepEqual(merge(opened(), edited(), longer()).conflicts, [
    { path: ['rows'], from: longer().rows, to: edited().rows },
  ])
})

test('a masked field is a conflict only if both have changed it', () => {
  const rows = (a, b) => ({
    people: [
      { id: 'a', phone: a },
      { id: 'b', phone: b },
    ],
  })
  const masked = listEdits(rows('199****0001', '199****0002'), rows('199****0003', '199****0004'))
  const typed = rows('', '19900000005')
  assert.deepEqual(findMaskedConflicts(rows('', ''), typed, rows('', ''), masked), [
    { path: ['people', 'b', 'phone'], from: '199****0004', to: '19900000005' },
  ])
  const shown = rows('', '19900000004') // a field that the form shows is compared as usual
  assert.deepEqual(findMaskedConflicts(rows('', ''), typed, shown, masked), [])
})
