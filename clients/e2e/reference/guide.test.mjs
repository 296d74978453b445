// Runs the code of the integration guide as it is printed. It seals the open vote, so it sorts after browse.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { BASE } from '../browser.mjs'
import { readFileSync } from 'node:fs'

test('the guide leads from wx.login to a survey answer, and prints what its comments say', () => {
  const guide = readFileSync(new URL('../../../docs/zh/api.md', import.meta.url), 'utf8')
  const program = [...guide.matchAll(/^```js\n(.*?)^```/gms)].map(([, code]) => code).join('\n')
  const promised = [...program.matchAll(/^console\.log\('(.*?)'.* \/\/ (.*)$/gm)].map(
    ([, label, value]) => `${label} ${value}`,
  )
  const printed = execFileSync(process.execPath, ['--input-type=module'], {
    input: program,
    cwd: new URL('../../resident', import.meta.url), // which has sm-crypto
    env: { BASE },
    encoding: 'utf8',
  })
  assert.ok(promised.includes('已计入结果 true'))
  assert.deepEqual(printed.trim().split('\n'), promised)
})
