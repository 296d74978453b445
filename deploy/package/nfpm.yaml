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
  - { src: "${STAGE}/doc", dst: /usr/share/doc/gongdi, type: tree, expand: true }
scripts:
  preinstall: deploy/package/preinstall
  postinstall: deploy/package/postinstall
  preremove: deploy/package/preremove
