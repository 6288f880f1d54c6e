# One image with Debian's PostgreSQL, Patroni, etcd and HAProxy.
ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
# Patroni creates the database, so the package must not.
RUN mkdir -p /etc/postgresql-common \
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        -o Dpkg::Options::=--force-confold -o Dpkg::Options::=--force-unsafe-io \
        postgresql-15 patroni python3-etcd etcd-server haproxy curl \
    && rm -rf /var/lib/apt/lists/* \
    && install -d -o postgres /data
USER postgres
