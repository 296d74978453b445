import { readFileSync } from 'node:fs'
import ts from 'typescript'

/** Imports a TypeScript file that imports no values itself. The path is relative to this folder. */
export function loadTypeScript(path) {
  const source = readFileSync(new URL(path, import.meta.url), 'utf8')
  const script = ts.transpile(source, { module: 'es2022', target: 'es2022' })
  return import('data:text/javascript,' + encodeURIComponent(script))
}
