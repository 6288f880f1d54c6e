ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
RUN apt-get update && apt-get install -y --no-install-recommends "etcd-server=3.4.23-*" && rm -rf /var/lib/apt/lists/*
ENTRYPOINT ["etcd"]
