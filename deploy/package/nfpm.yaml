# Read by deploy/release, which sets the variables.
name: gongdi
version: ${VERSION}
arch: ${ARCH}
platform: linux
section: web
maintainer: Gongdi
description: Votes and results of old housing estates' renewal, for a street office
depends: [ca-certificates]
contents:
  - { src: "${STAGE}/gongdi", dst: /usr/bin/gongdi, expand: true }
  - { src: "${STAGE}/gongdi.service", dst: /usr/lib/systemd/system/gongdi.service, expand: true }
  # postinstall copies the settings once. As a conffile, dpkg would offer to replace them at an upgrade.
  - { src: deploy/package/gongdi.env, dst: /usr/share/gongdi/gongdi.env, file_info: { mode: 0644 } }
  # Without this line, rpm would move the file of a release up to 0.3.0 away.
  - { dst: /etc/gongdi/gongdi.env, type: ghost, packager: rpm, file_info: { mode: 0640, group: gongdi } }
  - { src: .env.example, dst: /usr/share/doc/gongdi/settings.env, file_info: { mode: 0644 } }
  - { dst: /etc/gongdi/tls, type: dir, file_info: { mode: 0750, group: gongdi } }
  - { src: "${STAGE}/doc/docs", dst: /usr/share/doc/gongdi/docs, type: tree, expand: true }
  - { src: "${STAGE}/doc/*.{md,txt}", dst: /usr/share/doc/gongdi/, expand: true }
  - { src: deploy/nginx-site.conf, dst: /usr/share/doc/gongdi/nginx.conf, file_info: { mode: 0644 } }
  - { src: deploy/modsecurity.conf, dst: /usr/share/doc/gongdi/modsecurity.conf, file_info: { mode: 0644 } }
scripts:
  preinstall: deploy/package/preinstall
  postinstall: deploy/package/postinstall
  preremove: deploy/package/preremove
