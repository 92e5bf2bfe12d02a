# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: dbfs
driver: csi.dbfs.io
deletionPolicy: Delete
