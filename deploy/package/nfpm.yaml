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
  - { src: .env.example, dst: /etc/gongdi/gongdi.env, type: config|noreplace, file_info: { mode: 0640, group: gongdi } }
  - { dst: /etc/gongdi/tls, type: dir, file_info: { mode: 0750, group: gongdi } }
  - { src: "${STAGE}/doc/docs", dst: /usr/share/doc/gongdi/docs, type: tree, expand: true }
  - { src: "${STAGE}/doc/*.{md,txt}", dst: /usr/share/doc/gongdi/, expand: true }
  - { src: deploy/nginx-site.conf, dst: /usr/share/doc/gongdi/nginx.conf, file_info: { mode: 0644 } }
scripts:
  preinstall: deploy/package/preinstall
  postinstall: deploy/package/postinstall
  preremove: deploy/package/preremove
