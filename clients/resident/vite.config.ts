import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import uni from '@dcloudio/vite-plugin-uni'
import { defineConfig, type Plugin } from 'vite'
import { keepDoorsWhole } from './doors'
import { addCursorSpacing } from './fields'
import { addRoles } from './roles'

// No page may ask an outside host: uni-h5 takes the shadow under a page's head from one,
// and the mini-program's runtime asks DCloud for a counting picture three seconds after each start.
function nothingOutside(): Plugin {
  return {
    name: 'nothing-outside',
    enforce: 'post',
    transform(code, id) {
      if (!id.endsWith('/uni-mp-weixin/dist/uni.mp.esm.js')) return
      if (!code.includes('preloadAsset();')) this.error('uni-app has changed: find out what it now asks of DCloud')
      return code.replace('preloadAsset();', '')
    },
    generateBundle(_, bundle) {
      for (const f of Object.values(bundle)) {
        if (f.type === 'asset' && /\.(wxss|css)$/.test(f.fileName)) {
          f.source = String(f.source).replace(/url\(["']?https:\/\/cdn\.dcloud\.net\.cn\/[^)]*\)/g, 'none')
        }
      }
    },
  }
}

// VITE_SPEECH is the version of WeChat's speech plugin, where the office has added it to its mini-program.
function speechPlugin(): Plugin {
  return {
    name: 'speech-plugin',
    enforce: 'post',
    generateBundle(_, bundle) {
      const app = bundle['app.json']
      if (!process.env.VITE_SPEECH || app?.type !== 'asset') return
      const plugins = { WechatSI: { version: process.env.VITE_SPEECH, provider: 'wx069ba97219f66d99' } }
      app.source = JSON.stringify({ ...JSON.parse(String(app.source)), plugins }, null, 2)
    },
  }
}

// sm-crypto seeds a random generator as it loads, and throws in WeChat, which has no crypto.getRandomValues.
// The phone only verifies, which takes no random numbers.
function noRandomNumbers(): Plugin {
  const refusing = "module.exports = { SecureRandom: class { nextBytes() { throw new Error('verifying only') } } }"
  return {
    name: 'no-random-numbers',
    enforce: 'pre',
    load: (id) => (id.endsWith('/sm-crypto/src/sm2/rng.js') && !id.startsWith('\0') ? refusing : undefined),
  }
}

// In a browser, the pages from a scanned code to the ballot are part of the first script.
// Loaded one by one, they cost several more round trips (docs/operate/speed.md).
function ballotInFirstScript(): Plugin {
  const imports = ['door/index', 'motion/detail'].map((page) => `\nimport './pages/${page}.vue'`).join('')
  return {
    name: 'ballot-in-first-script',
    transform: (code, id) =>
      process.env.UNI_PLATFORM === 'h5' && id.endsWith('/src/main.ts')
        ? { code: code + imports, moduleSideEffects: 'no-treeshake' }
        : undefined,
  }
}

// uni-app derives a mini-program component's id from its absolute path, so two checkouts would build differently.
function useRelativeId(_: unknown, context: { filename: string; hashId?: string }) {
  if (!context.hashId) return // the browser build has none
  const name = context.filename.replace(/^.*\/src\//, '')
  context.hashId = createHash('sha256').update(name).digest('hex').slice(0, 8)
}
const vueOptions = { template: { compilerOptions: { nodeTransforms: [useRelativeId, addRoles, keepDoorsWhole, addCursorSpacing] } } }

// Identifies a build by its sources, so that every checkout builds the same files. Generated types are left out.
function hashSources(): string {
  const folder = fileURLToPath(new URL('src/', import.meta.url))
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'))
  const hash = createHash('sha256')
  for (const name of names.sort()) {
    if (/\.(ts|vue)$/.test(name) && !name.endsWith('.d.ts')) hash.update(readFileSync(folder + name))
  }
  return hash.digest('hex').slice(0, 8)
}

// GONGDI_API: where `npm run dev` finds a running `gongdi demo`.
const api = process.env.GONGDI_API ?? 'http://127.0.0.1:8080'

export default defineConfig({
  base: '/phone/',
  define: { __BUILD__: JSON.stringify(hashSources()) },
  plugins: [((uni as any).default ?? uni)({ vueOptions }), nothingOutside(), speechPlugin(), noRandomNumbers(), ballotInFirstScript()],
  // What phones of some years ago read: WeChat's own tools change the rest, if at all.
  build: { sourcemap: false, target: 'es2018' },
  server: { host: '127.0.0.1', proxy: { '/api': api, '/_demo': api, '/_standin': process.env.GONGDI_STANDIN ?? api } },
})
