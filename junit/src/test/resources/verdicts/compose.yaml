x-store: &store
  image: ordeal/base:bookworm
  command: perl /store.pl
  volumes: [./store.pl:/store.pl:ro]

services:
  gateway:
    <<: *store
    ports: ["8080"]
    depends_on: [meta]
  meta: *store
  init:
    image: ordeal/base:bookworm
    command: echo prepared
  dashboard:
    image: ordeal/base:bookworm
    command: "false"
