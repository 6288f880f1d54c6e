ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
# The next release of Debian has this version.
RUN grep -rl bookworm /etc/apt/sources.list* | xargs sed -i s/bookworm/trixie/g && apt-get update \
    && apt-get install -y --no-install-recommends "etcd-server=3.5.16-*" && rm -rf /var/lib/apt/lists/*
ENTRYPOINT ["etcd"]
