# Two replicas on MariaDB and Redis, behind a proxy that ends TLS. Put the
# settings into .env (see .env.example), the certificate into ./tls/cert.pem and
# ./tls/key.pem; the log then shows the link to the setup:
#   mkdir -p data && sudo chown 65532:65532 data
#   docker compose up -d && docker compose logs -f api
# To upgrade, back up and update the source (docs/operate/operations.md), then:
#   docker compose build && docker compose stop api && docker compose up -d
# In mainland China, Docker needs a mirror (registry-mirrors) for the images.
services:
  proxy:
    image: nginx:1.28-alpine
    volumes: ["./deploy/nginx.conf:/etc/nginx/nginx.conf:ro", "./tls:/etc/nginx/tls:ro"]
    ports: ["80:80", "443:443"]
    networks: { default: { ipv4_address: 172.30.0.10 } }
    restart: unless-stopped
    depends_on: [api]
  api:
    build:
      context: .
      args: [GOPROXY] # a mirror of the Go modules, from .env or the shell
    env_file: .env
    environment:
      GONGDI_LISTEN: 0.0.0.0:8080
      GONGDI_TLS_CERT: "" # the proxy ends TLS
      GONGDI_TLS_KEY: ""
      GONGDI_TLS_ACME: ""
      GONGDI_DATABASE: mysql:gongdi:${MARIADB_PASSWORD:?set it in .env}@tcp(db:3306)/gongdi
      GONGDI_REDIS: redis://cache:6379/0
      GONGDI_METRICS_LISTEN: 0.0.0.0:9465
      GONGDI_METRICS_UNPUBLISHED: "true"
      GONGDI_TRUSTED_PROXIES: 172.30.0.10
    # Settings may name either path. Mount another disk too, such as /mnt/backup/gongdi:/backup, for the backups.
    volumes: ["./data:/var/lib/gongdi", "./data:/data", "log:/var/log/gongdi"]
    tmpfs: ["/tmp:mode=1777"]
    stop_grace_period: 40s # requests under way get 30 s
    deploy: { replicas: 2 }
    expose: ["8080", "9465"]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    depends_on:
      db: { condition: service_healthy }
      cache: { condition: service_started }
  db:
    image: mariadb:10.11
    environment:
      MARIADB_DATABASE: gongdi
      MARIADB_USER: gongdi
      MARIADB_PASSWORD: ${MARIADB_PASSWORD:?set it in .env}
      MARIADB_RANDOM_ROOT_PASSWORD: "yes"
    command: ["--innodb-flush-log-at-trx-commit=1", "--sync-binlog=1", "--character-set-server=utf8mb4"]
    volumes: ["db:/var/lib/mysql"]
    healthcheck:
      test: ["CMD", "healthcheck.sh", "--connect", "--innodb_initialized"]
      interval: 5s
      retries: 20
    restart: unless-stopped
  cache:
    image: redis:7
    command: ["redis-server", "--save", "", "--appendonly", "no"]
    restart: unless-stopped
networks:
  default:
    ipam:
      config:
        - subnet: 172.30.0.0/24
          ip_range: 172.30.0.128/25 # the proxy's own address lies outside it
volumes:
  db: {}
  log: {} # for GONGDI_ACCESS_LOG=/var/log/gongdi
