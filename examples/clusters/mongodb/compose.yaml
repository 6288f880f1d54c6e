# A replica set of three. After the first start, run: python3 /initiate.py mongo1,mongo2,mongo3
x-mongo: &mongo
  build:
    context: .
    args: [MICROMAMBA_IMAGE]
  command: --replSet shop --bind_ip_all --wiredTigerCacheSizeGB 0.25
  restart: unless-stopped

services:
  mongo1:
    <<: *mongo
    volumes: [mongo1:/data/db]
  mongo2:
    <<: *mongo
    volumes: [mongo2:/data/db]
  mongo3:
    <<: *mongo
    volumes: [mongo3:/data/db]

volumes:
  mongo1:
  mongo2:
  mongo3:
