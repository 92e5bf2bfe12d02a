# DBFS on Debian, from the package that scripts/packaging/package-deb makes:
#
#   docker build -t dbfs:0.4.0 -f deploy/container/Dockerfile --build-arg PACKAGE=dbfs_0.4.0_amd64.deb target
#
# The container is the command dbfs: give it what follows, such as: supernode -c /etc/dbfs/supernode.yaml
ARG BASE=debian:13-slim
FROM ${BASE}
ARG PACKAGE
COPY ${PACKAGE} /tmp/dbfs.deb
# The Helm chart calls the Kubernetes API with curl.
RUN apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
    /tmp/dbfs.deb openjdk-25-jre-headless curl restic openssh-client \
  && apt-get clean \
  && rm -rf /tmp/dbfs.deb /var/lib/apt/lists/*
# Everything that it writes: configuration and certificates, data. /tmp can be a tmpfs, and all else read-only.
VOLUME ["/etc/dbfs", "/var/lib/dbfs"]
ENTRYPOINT ["dbfs"]
