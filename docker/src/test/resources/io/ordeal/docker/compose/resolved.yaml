name: "shop"
services:
  db:
    build:
      context: "./db"
      dockerfile_inline: "FROM scratch"
      args:
        V: "1"
      target: "last"
      network: "host"
    command: ["serve", "$$HOME"]
    entrypoint: ["/start", "--now"]
    environment:
      MODE: "no"
    user: "7:8"
    group_add: ["disk"]
    working_dir: "/work"
    stop_signal: "SIGINT"
    tty: "true"
    read_only: "true"
    cap_add: ["cap_ipc_lock"]
    cap_drop: ["ALL"]
    security_opt: ["seccomp=unconfined"]
    mem_limit: "1.5g"
    shm_size: "64m"
    ulimits:
      memlock: "-1"
      nofile:
        soft: "10"
        hard: "32"
    sysctls:
      net.core.somaxconn: "512"
    restart: "on-failure:3"
    container_name: "shop-db"
    hostname: "database"
    networks:
      back:
        aliases: ["sql"]
        ipv4_address: "172.30.1.5"
    extra_hosts: ["mail:10.0.0.1"]
    expose: ["5432", "8008"]
    volumes:
    - type: "volume"
      source: "data"
      target: "/data"
      volume:
        nocopy: "true"
    - type: "bind"
      source: "./conf"
      target: "/etc/db"
      read_only: "true"
    - type: "tmpfs"
      target: "/run/db"
      tmpfs:
        size: "1k"
        mode: !!int '0700'
    - source: "./key.txt"
      target: "/run/secrets/key"
      type: "bind"
      read_only: "true"
    tmpfs: ["/tmp:exec"]
    configs:
    - source: "configs.motd"
      mode: "0440"
      uid: "7"
      target: "/motd"
    healthcheck:
      test: ["CMD-SHELL", "check"]
      interval: "2s"
      timeout: "1m30s"
      retries: "5"
      start_period: "500ms"
  web:
    image: "web:1"
    deploy:
      replicas: "2"
      resources:
        limits:
          cpus: "0.5"
          pids: "9"
    networks:
      default: {}
    depends_on:
      db:
        condition: "service_healthy"
networks:
  back:
    ipam:
      config:
      - subnet: "172.30.0.0/16"
  default: {}
volumes:
  data: {}
configs:
  configs.motd:
    content: "hello"
