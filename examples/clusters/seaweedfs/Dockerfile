# SeaweedFS from conda-forge.
ARG MICROMAMBA_IMAGE=mambaorg/micromamba:latest
FROM ${MICROMAMBA_IMAGE}
USER root
RUN micromamba create -y -q -p /opt/seaweedfs -c conda-forge seaweedfs=4.18 && micromamba clean -y -q -f
WORKDIR /data
ENTRYPOINT ["/opt/seaweedfs/bin/weed", "-logtostderr"]
