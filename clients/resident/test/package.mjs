// Runs the journeys on WeChat's simulator, with the zip that `gongdi miniprogram` gives a county.
import { spawnSync } from 'node:child_process'

const run = new URL('../../e2e/run.mjs', import.meta.url).pathname
const env = { ...process.env, WEAPP: undefined }
process.exitCode = spawnSync(process.execPath, [run, 'weapp'], { env, stdio: 'inherit' }).status ?? 1
