name: shop
services:
  db:
    build: {context: db, dockerfile_inline: FROM scratch, args: [V=1], target: last, network: host}
    container_name: shop-db
    hostname: database
    entrypoint: /start --now
    command: [serve, $$HOME]
    environment: {MODE: no}
    user: "7:8"
    group_add: [disk]
    working_dir: /work
    stop_signal: SIGINT
    tty: true
    read_only: true
    cap_add: [cap_ipc_lock]
    cap_drop: [ALL]
    security_opt: [seccomp=unconfined]
    mem_limit: 1.5g
    shm_size: 64m
    ulimits: {memlock: -1, nofile: {soft: 10, hard: 0x20}}
    sysctls: [net.core.somaxconn=512]
    restart: on-failure:3
    networks: {back: {aliases: [sql], ipv4_address: 172.30.1.5}}
    extra_hosts: {mail: 10.0.0.1}
    ports: ["127.0.0.1:15432:5432", 53/udp, {target: 8008}]
    volumes: [data:/data:nocopy, ./conf:/etc/db/:ro, {type: tmpfs, target: /run/db, tmpfs: {size: 1k, mode: 0700}}]
    tmpfs: /tmp:exec
    configs: [{source: motd, mode: 0440, uid: "7"}]
    secrets: [key]
    healthcheck: {test: check, interval: 2s, timeout: 1m30s, retries: 5, start_period: 500ms}
    labels: {ignored: yes}
  web:
    image: web:1
    deploy: {replicas: 2, resources: {limits: {cpus: 0.5, pids: 9}}}
    depends_on: {db: {condition: service_healthy}}
networks:
  back: {ipam: {config: [subnet: 172.30.0.0/16]}}
volumes:
  data: {external: true}
configs:
  motd: {content: hello}
secrets:
  key: {file: key.txt}
