import compat from 'core-js-compat'
import type { Plugin } from 'vite'

/** The oldest Chromium that the console supports. */
export const CHROMIUM = '86'

const POLYFILLS = 'virtual:polyfills'
// What later browsers added to CSS, and the build cannot rewrite.
const LATER_CSS =
  /:(has|is|where)\(|@(container|layer)|color-mix\(|\d[dsl]v[hw]\b|[{;](aspect-ratio|inset|rotate|scale|translate|(margin|padding|inset)-(inline|block)):/

/** Provides `virtual:polyfills`, which the page and each worker import first, and refuses CSS that is too new. */
export function supportOldBrowser(): Plugin {
  return {
    name: 'old-browser',
    enforce: 'post',
    resolveId: (id) => (id === POLYFILLS ? id : undefined),
    load(id) {
      if (id !== POLYFILLS) return undefined
      const { list } = compat({ targets: { chrome: CHROMIUM }, modules: ['core-js/stable'] })
      return list.map((name) => `import 'core-js/modules/${name}.js'`).join('\n')
    },
    generateBundle(_, bundle) {
      for (const file of Object.values(bundle)) {
        const found = file.type === 'asset' && file.fileName.endsWith('.css') && LATER_CSS.exec(String(file.source))
        if (found) this.error(`${file.fileName} uses ${found[0]}, which Chromium ${CHROMIUM} lacks`)
      }
    },
  }
}
