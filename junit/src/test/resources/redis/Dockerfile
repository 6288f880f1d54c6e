ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
RUN apt-get update && apt-get install -y --no-install-recommends "redis-server=5:7.0.*" redis-sentinel && rm -rf /var/lib/apt/lists/*
COPY with-sentinel /usr/local/bin/
WORKDIR /var/lib/redis
