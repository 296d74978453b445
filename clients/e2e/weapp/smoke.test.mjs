import { execFileSync } from 'node:child_process'
import { test } from 'node:test'

const resident = new URL('../../resident/', import.meta.url)

test('WeChat’s compilers take the package, and every page and button works without a server', () => {
  const args = ['test/weapp-smoke.cjs', process.env.WEAPP ?? 'weapp']
  execFileSync(process.execPath, args, { cwd: resident, stdio: 'inherit' })
})
