# A stand-in for csi-provisioner, for scripts/system-tests/kubernetes-test.
ARG BASE
FROM ${BASE}
RUN apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends libprotobuf-dev protobuf-compiler python3-grpcio python3-protobuf \
  && apt-get clean
COPY volumes.proto provisioner.py /
RUN protoc -I / -I /usr/include --python_out=/ /volumes.proto
ENTRYPOINT ["python3", "/provisioner.py"]
