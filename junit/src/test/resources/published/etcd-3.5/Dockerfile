ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
RUN echo 'deb http://deb.debian.org/debian trixie main' >/etc/apt/sources.list.d/trixie.list && apt-get update \
    && apt-get install -y --no-install-recommends -t trixie "etcd-server=3.5.16-*" && rm -rf /var/lib/apt/lists/*
ENTRYPOINT ["etcd"]
