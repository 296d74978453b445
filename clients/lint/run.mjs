// Runs Prettier and ESLint on the client files added after the release below. --fix rewrites them.
import { execFileSync, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const exemptUntil = 'c8b6ff9'
const cwd = fileURLToPath(new URL('..', import.meta.url))
const fix = process.argv.includes('--fix')

const git = (...args) => execFileSync('git', args, { cwd, encoding: 'utf8' }).split('\0')
const files = [
  ...git('diff', '-z', '--name-only', '--relative', '--find-renames', '--diff-filter=A', exemptUntil),
  ...git('ls-files', '-z', '--others', '--exclude-standard'),
].filter((file) => /\.(ts|vue|[cm]?js|css)$/.test(file) && !file.includes('/dist/'))
const scripts = files.filter((file) => !file.endsWith('.css'))

const passes = (tool, ...args) =>
  spawnSync(`lint/node_modules/.bin/${tool}`, args, { cwd, stdio: 'inherit' }).status === 0
const results = [
  passes('prettier', '--config', 'lint/prettier.json', '--log-level', 'warn', fix ? '--write' : '--check', ...files),
  passes('eslint', '--config', 'lint/eslint.config.mjs', '--max-warnings', '0', ...(fix ? ['--fix'] : []), ...scripts),
]
console.log(`${files.length} files checked`)
process.exit(results.every(Boolean) ? 0 : 1)
