# Two replicas on MariaDB and Redis. Put the settings into .env (see
# .env.example) and the data key into ./data/data.key (mode 0600, owner 65532):
#   docker compose run --rm --no-deps --entrypoint /gongdi -e GONGDI_ENV=development api migrate
# makes one on the first run.
services:
  api:
    build: .
    env_file: .env
    environment:
      GONGDI_DATABASE: mysql:gongdi:${MARIADB_PASSWORD:?set it in .env}@tcp(db:3306)/gongdi
      GONGDI_REDIS: redis://cache:6379/0
      GONGDI_METRICS_LISTEN: 0.0.0.0:9465
    volumes: ["./data:/data"]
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
volumes:
  db: {}
