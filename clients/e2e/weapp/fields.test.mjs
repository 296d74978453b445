// The simulator has no keyboard, so this reads the built templates.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { built } from './phone.mjs'

test('every field keeps its distance from the keyboard', () => {
  const fields = readdirSync(built, { recursive: true })
    .filter((name) => name.endsWith('.wxml'))
    .flatMap((name) => readFileSync(join(built, name), 'utf8').match(/<(input|textarea)\b("[^"]*"|[^">])*>/g) ?? [])
  assert.ok(fields.length >= 20, `${fields.length} fields`)
  for (const field of fields) {
    assert.ok(Number(/cursor-spacing="\{*(\d+)/.exec(field)?.[1]) >= 24, field)
    assert.doesNotMatch(field, /adjust-position/)
  }
})
