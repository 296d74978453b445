// A server with the package installed. It is a mount namespace in which every change to the system is thrown away,
// so it needs root. A script plays systemctl from the installed unit.
import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'

/** Returns the path of a .deb: that of GONGDI_DEB, or one that is built into a folder. */
export function buildPackage(folder) {
  if (process.env.GONGDI_DEB) return process.env.GONGDI_DEB
  const release = new URL('../../../deploy/release', import.meta.url).pathname
  const dist = join(folder, 'dist')
  const target = `linux/${execFileSync('go', ['env', 'GOARCH'], { encoding: 'utf8' }).trim()}`
  execFileSync(release, [target], { env: { ...process.env, DIST: dist, CHECKS: 'off' }, stdio: 'inherit' })
  return join(
    dist,
    readdirSync(dist).find((name) => name.endsWith('.deb')),
  )
}

export const canIsolate = spawnSync('unshare', ['--mount', 'true']).status === 0

const BOOT = `set -e
mount -t tmpfs -o mode=755 run /run
for folder in etc usr var; do
  mkdir -p /run/layers/$folder/upper /run/layers/$folder/work
  mount -t overlay -o lowerdir=/$folder,upperdir=/run/layers/$folder/upper,workdir=/run/layers/$folder/work none /$folder
done
rm -rf /etc/gongdi /var/lib/gongdi
mount -t tmpfs -o mode=755 mnt /mnt
mkdir /mnt/backup /run/home
mount --bind "$DISK" /mnt/backup
cp "$DEB" /run/home/
cp "$DEB" "/run/home/$(basename "$DEB" | sed 's/_[a-z0-9]*.deb$/_amd64.deb/')"
mount -t tmpfs tmp /tmp
cat >/usr/local/sbin/systemctl <<'END'
#!/bin/sh
unit() { sed -n "s/^$1=//p" /usr/lib/systemd/system/gongdi.service; }
case $1 in
  stop) if [ -e /run/pid ]; then kill $(cat /run/pid); rm /run/pid; flock /run/serving true; fi ;;
  start | enable)
    [ ! -e /run/pid ] || exit 0
    set -f && export $(grep ^GONGDI $(unit EnvironmentFile)) && cd $(unit WorkingDirectory)
    exec 9>/run/serving && flock 9
    trap '' HUP
    setsid setpriv --reuid $(unit User) --regid $(unit Group) --clear-groups $(unit ExecStart) </dev/null >/run/journal 2>&1 &
    echo $! >/run/pid
    sleep 0.5
    until grep -q '"serving"' /run/journal; do ! grep '^gongdi:' /run/journal || exit 1; sleep 0.2; done ;;
esac
END
chmod +x /usr/local/sbin/systemctl
echo ready
read -r _ || systemctl stop`

const env = { PATH: '/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C.UTF-8', SHELL: '/bin/sh' }

/** Boots a machine with a folder as its disk for backups, and installs the package. */
export async function bootMachine(deb, disk) {
  const holder = spawn('unshare', ['--mount', 'sh', '-c', BOOT], {
    env: { ...env, DEB: deb, DISK: disk },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const ended = once(holder, 'exit')
  assert.equal(String(await Promise.race([once(holder.stdout, 'data'), ended])), 'ready\n')

  /** Runs a line on root's terminal, and returns the screen. Each answer is typed when its prompt shows. */
  async function type(line, answers = {}, status = 0) {
    const terminal = spawn(
      'nsenter',
      ['--mount', `--target=${holder.pid}`, 'script', '-qec', `cd /run/home && ${line}`, '/dev/null'],
      { env },
    )
    const waiting = new Map(Object.entries(answers))
    let screen = ''
    terminal.stdout.setEncoding('utf8').on('data', (text) => {
      screen += text
      for (const [prompt, answer] of waiting) {
        if (screen.includes(prompt) && waiting.delete(prompt))
          setTimeout(() => terminal.stdin.write(`${answer}\r`), 500)
      }
    })
    assert.equal((await once(terminal, 'close'))[0], status, `${line}\n${screen}`)
    if (process.env.GONGDI_TRANSCRIPT) console.log(`$ ${line}\n${screen}`)
    return screen
  }
  async function powerOff() {
    holder.stdin.end()
    await ended
  }
  await type('dpkg --no-triggers -i ./*_amd64.deb').catch(async (error) => {
    await powerOff()
    throw error
  })
  return { type, powerOff }
}
