ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
RUN apt-get update && apt-get install -y --no-install-recommends "tarantool=2.6.0-*" && rm -rf /var/lib/apt/lists/*
WORKDIR /var/lib/tarantool
COPY store.lua .
