// Debian's nginx with ModSecurity and the default OWASP rules, as a county's firewall.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

async function findFreePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

/** Returns Debian's settings and rules. They are switched from logging to blocking, and write only into the folder. */
function readRules(folder, exceptions) {
  const settings = readFileSync('/etc/nginx/modsecurity.conf', 'utf8')
    .replace(/^SecRuleEngine .*/m, 'SecRuleEngine On')
    .replace(/^SecStatusEngine .*/m, '')
    .replace(/^SecAuditLog .*/m, `SecAuditLog ${join(folder, 'audit.log')}`)
    .replace(/^SecUnicodeMapFile /m, '$&/etc/nginx/')
  const files = ['/etc/modsecurity/crs/crs-setup.conf', ...exceptions, '/usr/share/modsecurity-crs/rules/*.conf']
  return [settings, ...files.map((file) => `Include ${file}`)].join('\n')
}

const makeConfiguration = (folder, port, upstream) => `
load_module /usr/lib/nginx/modules/ngx_http_modsecurity_module.so;
daemon off;
pid nginx.pid;
error_log error.log info;
events {}
http {
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path tmp;`).join(' ')}
  access_log access.log;
  client_max_body_size 21m;
  server {
    listen 127.0.0.1:${port};
    modsecurity on;
    modsecurity_rules_file ${join(folder, 'rules.conf')};
    location / {
      proxy_set_header Host $http_host;
      proxy_pass ${upstream};
    }
  }
}`

/**
 * Starts the firewall before a server, until the test ends. `exceptions` are rule files that come before the rules.
 * Returns its address, and functions that return the error log's lines about refused requests, and the audit log.
 */
export async function startFirewall(t, upstream, exceptions = []) {
  const folder = mkdtempSync(join(tmpdir(), 'gongdi-firewall-'))
  chmodSync(folder, 0o755) // as root, nginx works as another user
  const port = await findFreePort()
  writeFileSync(join(folder, 'rules.conf'), readRules(folder, exceptions))
  writeFileSync(join(folder, 'nginx.conf'), makeConfiguration(folder, port, upstream))
  const nginx = spawn('/usr/sbin/nginx', ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], { stdio: 'inherit' })
  t.after(async () => {
    if (nginx.kill()) await once(nginx, 'exit')
    rmSync(folder, { recursive: true })
  })
  const address = `http://localhost:${port}` // the rules mistrust a numeric host
  while (!(await fetch(address + '/healthz').catch(() => false))) {
    if (nginx.exitCode !== null) throw new Error('nginx did not start')
    await sleep(100)
  }
  const readLog = () => readFileSync(join(folder, 'error.log'), 'utf8').split('\n')
  return {
    address,
    readRefusals: () => readLog().filter((line) => /ModSecurity: (Access denied|Warning)/.test(line)),
    readAuditLog: () => readFileSync(join(folder, 'audit.log'), 'utf8'),
  }
}
