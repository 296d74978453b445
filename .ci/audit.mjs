// Reads the output of `npm audit --json` for one folder of clients/ on standard input. Fails if it is no report, or
// has an advisory that advisories.txt does not accept for that package.
import { readFileSync } from 'node:fs'
import { text } from 'node:stream/consumers'

const client = process.argv[2]

// Only the phone client is built with uni-app.
function readAccepted() {
  if (client !== 'resident') return new Set()
  const lines = readFileSync(new URL('advisories.txt', import.meta.url), 'utf8').split('\n')
  const rows = lines.filter((line) => !line.startsWith('#')).map((line) => line.trim().split(/\s+/))
  return new Set(rows.flatMap(([name, ...ids]) => ids.map((id) => `${name} ${id}`)))
}

const report = JSON.parse(await text(process.stdin))
if (report.auditReportVersion !== 2) {
  console.error(`clients/${client}: npm has no report: ${report.message ?? JSON.stringify(report)}`)
  process.exit(1)
}

// A string in `via` only names a vulnerable dependency, which has its own entry.
const advisories = Object.values(report.vulnerabilities).flatMap(({ via }) => via.filter((v) => typeof v !== 'string'))
const accepted = readAccepted()
const refused = advisories.filter(({ name, url }) => !accepted.has(`${name} ${url.split('/').at(-1)}`))
for (const { name, severity, title, url } of refused) console.error(`${name} (${severity}): ${title} ${url}`)
console.log(`clients/${client}: ${advisories.length - refused.length} advisories accepted, ${refused.length} not`)
process.exitCode = refused.length > 0 ? 1 : 0
