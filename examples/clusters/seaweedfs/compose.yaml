# An S3 store: a master assigns space on two volume servers, a filer keeps the names, and two gateways speak S3.
x-weed: &weed
  build:
    context: .
    args: [MICROMAMBA_IMAGE]
  restart: unless-stopped

services:
  master:
    <<: *weed
    command: master -ip=master -peers=none -mdir=/data -defaultReplication=001 -volumeSizeLimitMB=64 -telemetry=false
    volumes: [master:/data]
  volume1:
    <<: *weed
    command: volume -ip=volume1 -master=master:9333 -dir=/data -max=40
    volumes: [volume1:/data]
    depends_on: [master]
  volume2:
    <<: *weed
    command: volume -ip=volume2 -master=master:9333 -dir=/data -max=40
    volumes: [volume2:/data]
    depends_on: [master]
  filer:
    <<: *weed
    command: filer -ip=filer -master=master:9333 -defaultStoreDir=/data
    volumes: [filer:/data]
    depends_on: [volume1, volume2]
  gateway:
    <<: *weed
    command: s3 -ip.bind=0.0.0.0 -iam=false -filer=filer:8888
    deploy: {replicas: 2}
    ports: ["127.0.0.1::8333"]
    depends_on: [filer]

volumes:
  master:
  volume1:
  volume2:
  filer:
