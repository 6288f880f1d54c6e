ARG BASE_IMAGE=debian:bookworm-slim
FROM ${BASE_IMAGE}
# The package also makes the cookie that all nodes of a cluster share.
RUN apt-get update && apt-get install -y --no-install-recommends "rabbitmq-server=3.10.8-*" && rm -rf /var/lib/apt/lists/* /var/lib/rabbitmq/*
COPY rabbitmq.conf definitions.json /etc/rabbitmq/
COPY start-rabbitmq /usr/local/bin/
USER rabbitmq
