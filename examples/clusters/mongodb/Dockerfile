# MongoDB from conda-forge, which has no shell for it. Python's driver takes the shell's place.
ARG MICROMAMBA_IMAGE=mambaorg/micromamba:latest
FROM ${MICROMAMBA_IMAGE}
USER root
RUN micromamba create -y -q -p /opt/mongodb -c conda-forge mongodb=8.3 pymongo \
    && micromamba clean -y -q -f && rm /opt/mongodb/bin/mongos
ENV PATH=/opt/mongodb/bin:$PATH
COPY initiate.py /
ENTRYPOINT ["mongod"]
