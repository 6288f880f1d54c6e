# The container next to one of any image: it holds what faults need there, and lends its process 1. It follows
# node.Dockerfile.
FROM native AS process1
COPY init.c processes.h /native/
RUN gcc -O2 -static -s -o /opt/ordeal/init /native/init.c \
    || { echo "init.c needs a C compiler: build this image where packages can be installed"; exit 1; }
FROM node
COPY --from=process1 /opt/ordeal/init /opt/ordeal/
ENTRYPOINT ["sleep", "infinity"]
